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

    /// <inheritdoc/>
    public async Task<IReadOnlyList<string>> FindConflictsAsync(CancellationToken cancellation)
    {
        var world = await database.RunSerializableAsync(ReadAsync, cancellation);
        if (Conflicts(world) is [_, ..] conflicts)
            return conflicts;

        if (await world.Content.FindMissingAsync(database, cancellation) is [_, ..] missing)
            return missing;

        return await database.RunSerializableAsync(RecordAsync, cancellation);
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

        return [.. conflicts, .. world.Content.Conflicts()];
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

        if (world.Content.Added.ToArray() is [_, ..] added)
        {
            await using var names = connection.Command(
                WorldSettingsSql.AddContent, added.Select(entry => entry.Key.Kind).ToArray(), added.Select(entry => entry.Key.Number).ToArray(),
                added.Select(entry => entry.Value).ToArray());
            await names.ExecuteNonQueryAsync(cancellation);
        }

        return [];
    }

    private async Task<StoredWorld> ReadAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        StoredSettings? settings = null;
        await using (var command = connection.Command(WorldSettingsSql.Read))
        await using (var row = await command.ExecuteReaderAsync(cancellation))
        {
            if (await row.ReadAsync(cancellation))
                settings = new StoredSettings(row.GetDecimal(0), row.GetInt32(1), row.GetInt32(2), row.GetInt32(3));
        }

        return new StoredWorld(settings, await ContentChange.ReadAsync(connection, content, cancellation));
    }

    private sealed record StoredSettings(decimal Seed, int RadiusMetres, int Generator, int Format);

    private sealed record StoredWorld(StoredSettings? Settings, ContentChange Content);
}
