using Npgsql;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>
/// Compares this server's planet, row format and content with <c>world_settings</c> and <c>world_content</c>, and records them if they agree. A world
/// without a record adopts this server's values. A refused start writes nothing.
/// </summary>
internal sealed class WorldCheck(NpgsqlDataSource database, Planet planet, GameContent content) : IWorldCheck
{
    /// <summary>
    /// The version of the binary columns: inventories, chunk deltas, item drops, structures and open transfers. A build that writes bytes that its
    /// predecessor cannot read raises it; the predecessor then refuses to start on that world.
    /// </summary>
    public const int FormatVersion = 1;

    private readonly Dictionary<ContentId, string> _names = ContentId.NamesIn(content);

    /// <inheritdoc/>
    public async Task<IReadOnlyList<string>> FindConflictsAsync(CancellationToken cancellation)
    {
        var world = await database.RunSerializableAsync(ReadAsync, cancellation);
        if (Conflicts(world) is [_, ..] conflicts)
            return conflicts;

        // The scan reads every player and item drop, so it runs only when content may be missing.
        if (world.Settings is null || !world.Content.Keys.All(_names.ContainsKey))
        {
            var used = await new ContentUsage(database, content).ScanAsync(cancellation);
            var missing = used.Where(id => !_names.ContainsKey(id)).OrderBy(id => (id.Kind, id.Number)).ToArray();
            if (missing.Length > 0)
                return [.. missing.Select(id => $"The world still uses {Describe(id)}, which is missing from items.json.")];
        }

        return await database.RunSerializableAsync(RecordAsync, cancellation);

        string Describe(ContentId id) => world.Content.TryGetValue(id, out var name) ? $"{id} '{name}'" : id.ToString();
    }

    private List<string> Conflicts(StoredWorld world)
    {
        var conflicts = new List<string>();
        if (world.Settings is { } stored)
        {
            if (stored.Seed != planet.Seed)
                conflicts.Add($"Planet:Seed is {planet.Seed}, but the world was created with {stored.Seed}.");
            if (stored.RadiusMetres != planet.RadiusMetres)
                conflicts.Add($"Planet:RadiusMetres is {planet.RadiusMetres}, but the world was created with {stored.RadiusMetres}.");
            if (stored.Generator != Planet.GeneratorVersion)
                conflicts.Add($"The terrain generator version is {Planet.GeneratorVersion}, but the world was created with {stored.Generator}.");
            if (stored.Format > FormatVersion)
                conflicts.Add($"The storage format version is {FormatVersion}, but a newer build has raised the world to {stored.Format}.");
        }

        foreach (var (id, name) in world.Content)
        {
            if (_names.TryGetValue(id, out var now) && now != name)
                conflicts.Add($"The world has stored {id} as '{name}', but items.json calls it '{now}'.");
            foreach (var moved in _names.Where(other => other.Value == name && other.Key.Kind == id.Kind && other.Key != id))
                conflicts.Add($"The world has stored '{name}' as {id}, but items.json defines it as {moved.Key}.");
        }

        return conflicts;
    }

    // Compares again: another server may have recorded its values since the first read.
    private async Task<List<string>> RecordAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        var world = await ReadAsync(connection, cancellation);
        if (Conflicts(world) is [_, ..] conflicts)
            return conflicts;

        if (world.Settings?.Format != FormatVersion)
        {
            await using var settings = connection.Command(
                WorldSettingsSql.Save, (decimal)planet.Seed, planet.RadiusMetres, Planet.GeneratorVersion, FormatVersion);
            await settings.ExecuteNonQueryAsync(cancellation);
        }

        if (_names.Where(entry => !world.Content.ContainsKey(entry.Key)).ToArray() is [_, ..] added)
        {
            await using var names = connection.Command(
                "INSERT INTO world_content (kind, number, name) SELECT * FROM ROWS FROM (unnest($1::TEXT[]), unnest($2::INT4[]), unnest($3::TEXT[]))",
                added.Select(entry => entry.Key.Kind).ToArray(), added.Select(entry => entry.Key.Number).ToArray(),
                added.Select(entry => entry.Value).ToArray());
            await names.ExecuteNonQueryAsync(cancellation);
        }

        return [];
    }

    private static async Task<StoredWorld> ReadAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        StoredSettings? settings = null;
        await using (var command = connection.Command(WorldSettingsSql.Read))
        await using (var row = await command.ExecuteReaderAsync(cancellation))
        {
            if (await row.ReadAsync(cancellation))
                settings = new StoredSettings(row.GetDecimal(0), row.GetInt32(1), row.GetInt32(2), row.GetInt32(3));
        }

        var names = new Dictionary<ContentId, string>();
        await using (var command = connection.Command("SELECT kind, number, name FROM world_content ORDER BY kind, number"))
        await using (var row = await command.ExecuteReaderAsync(cancellation))
        {
            while (await row.ReadAsync(cancellation))
                names.Add(new ContentId(row.GetString(0), row.GetInt32(1)), row.GetString(2));
        }

        return new StoredWorld(settings, names);
    }

    private sealed record StoredSettings(decimal Seed, int RadiusMetres, int Generator, int Format);

    private sealed record StoredWorld(StoredSettings? Settings, Dictionary<ContentId, string> Content);
}
