using Npgsql;
using NpgsqlTypes;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>
/// Compares this server's planet, row format, content and game with <c>world_settings</c> and <c>world_content</c>, and records them if they agree. A world
/// without a record adopts this server's values. A refused start writes nothing.
/// </summary>
/// <param name="database">The world.</param>
/// <param name="planet">This server's planet.</param>
/// <param name="content">The content of a world that runs no game.</param>
internal sealed class WorldCheck(NpgsqlDataSource database, Planet planet, GameContent content) : IWorldCheck
{
    /// <summary>The server's game. Each check that passes tells it whether the world runs it.</summary>
    public HostedGame Game { get; init; } = new(definition: null);

    /// <inheritdoc cref="GameOptions.ActivateInNewWorld"/>
    public bool ActivatesNewWorld { get; init; }

    /// <summary>The process to record in <c>server_games</c>; null for none.</summary>
    public (string Name, Guid Incarnation)? Server { get; init; }

    /// <summary>Told of each change to the stored data that the strict checks have let pass.</summary>
    public Action<string>? Warn { get; init; }

    /// <inheritdoc/>
    public async Task<IReadOnlyList<string>> FindConflictsAsync(CancellationToken cancellation)
    {
        var world = await database.RunSerializableAsync(ReadAsync, cancellation);
        if (Conflicts(world) is [_, ..] conflicts)
            return conflicts;

        // During a rolling update, or after a rollback, the previous build keeps what it does not know.
        if (world.Builds is not { KnowsBuild: true } && await world.Content.FindMissingAsync(database, cancellation) is [_, ..] missing)
            return missing;

        (conflicts, var isActive) = await database.RunSerializableAsync(RecordAsync, cancellation);
        if (conflicts.Count > 0)
            return conflicts;

        var hasCanonicalNames = await database.RunSerializableAsync(
            (open, token) => RunAsync(open, WorldSettingsSql.HasCanonicalNames, [], token), cancellation);
        Game.Components = new RecordedComponents(
            await ReadComponentsAsync(WorldSettingsSql.EarlierComponents, cancellation),
            await ReadComponentsAsync(WorldSettingsSql.GivenUpComponents, cancellation),
            HasLiteralNames: hasCanonicalNames is not true);
        Game.AddPlants(await database.RunSerializableAsync(WorldPlants.ReadAsync, cancellation));
        Game.IsActive = isActive;
        foreach (var warning in world.Builds?.Changes ?? [])
            Warn?.Invoke(warning);
        return [];
    }

    /// <summary>Whether an operator has activated a game.</summary>
    public Task<bool> HasGameAsync(CancellationToken cancellation) => database.RunSerializableAsync(
        async (open, token) => await RunAsync(open, WorldSettingsSql.Game, [], token) is string, cancellation);

    /// <summary>Records that components are replaced or retired for good, and returns how many records that has changed.</summary>
    public Task<int> GiveUpAsync(ComponentSet components, CancellationToken cancellation) =>
        database.ChangeRowsAsync(WorldSettingsSql.GiveUp, [components.Numbers.Select(number => (int)number).ToArray()], cancellation);

    private static async Task<object?> RunAsync(NpgsqlConnection connection, string sql, object[] values, CancellationToken cancellation)
    {
        await using var command = connection.Command(sql, values);
        return await command.ExecuteScalarAsync(cancellation);
    }

    private static NpgsqlParameter Text(string? text) => new() { Value = text ?? (object)DBNull.Value, NpgsqlDbType = NpgsqlDbType.Text };

    private async Task<ComponentSet> ReadComponentsAsync(string sql, CancellationToken cancellation) =>
        ComponentSet.Of(await database.ReadRowsAsync(sql, [], row => (byte)row.GetInt32(0), cancellation));

    private List<string> Conflicts(StoredWorld world)
    {
        if (world.Game is { } game && game != Game.Definition?.Name)
            return [$"The world runs the game {game}, but this server was built with {Game.Definition?.Name ?? "none"}."];

        var conflicts = new List<string>();
        if (world is { Settings: null, Game: null } && !planet.IsStandard)
            conflicts.Add($"The game declares a planet, but the world has been played on the standard one. {StoredPlanet.NewWorld}");
        if (world.Settings is { } stored)
        {
            conflicts.AddRange(stored.Planet.Conflicts(planet));
            if (stored.Format > WorldSettingsSql.FormatVersion)
            {
                conflicts.Add(
                    $"The storage format version is {WorldSettingsSql.FormatVersion}, but a later release has raised the world to " +
                    $"{stored.Format}. Run that release, or restore the backup from before the upgrade.");
            }
        }

        return [.. conflicts, .. world.Content.Conflicts(), .. world.Builds?.Refusals ?? []];
    }

    // Compares again: another server may have recorded its values since the first read.
    private async Task<(List<string> Conflicts, bool IsActive)> RecordAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        var world = await ReadAsync(connection, cancellation);
        if (Conflicts(world) is [_, ..] conflicts)
            return (conflicts, false);

        object[] settings = [(decimal)planet.Seed, planet.RadiusMetres, StoredPlanet.GeneratorOf(planet), WorldSettingsSql.FormatVersion];
        if (world.Settings?.Format != WorldSettingsSql.FormatVersion)
            await RunAsync(connection, WorldSettingsSql.Save, settings, cancellation);
        if (world.Settings is null && !planet.IsStandard)
            await StoredPlanet.RecordAsync(connection, planet, cancellation);
        if (world is { Settings: null, Game: { } game })
        {
            await RunAsync(connection, WorldSettingsSql.Activate, [game], cancellation);
            await WorldPlants.AddAsync(connection, Game.Definition!.Content.AllPlants, cancellation);
        }

        await RunAsync(connection, WorldSettingsSql.AdoptCanonicalNames, [], cancellation);
        if (world.Builds is { } builds)
        {
            await builds.RecordAsync(connection, cancellation);
            world = await ReadAsync(connection, cancellation);
        }

        if (world.Content.Added.ToArray() is [_, ..] added)
        {
            var ids = Array.ConvertAll(added, entry => entry.Key);
            object[] columns = [Array.ConvertAll(ids, id => id.Kind), Array.ConvertAll(ids, id => id.Number), Array.ConvertAll(added, entry => entry.Value)];
            await RunAsync(connection, WorldSettingsSql.AddContent, columns, cancellation);
        }

        await RecordServerAsync(connection, cancellation);
        return ([], world.Game is not null);
    }

    // A game that does not fit the world stops only its activation.
    private async Task RecordServerAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        if (Server is not { } server)
            return;

        var game = Game.Definition;
        var conflict = game is null ? null : (await ContentChange.ReadAsync(connection, game.Content, cancellation, game)).Conflicts().FirstOrDefault();
        var plants = game?.Content.Plants ?? [];
        object[] columns =
        [
            server.Name, server.Incarnation, Text(game?.Name), Text(conflict),
            plants.Select(kind => (int)kind.Number).ToArray(), plants.Select(kind => kind.Name).ToArray(),
        ];
        await RunAsync(connection, WorldSettingsSql.SaveServerGame, columns, cancellation);
    }

    private async Task<StoredWorld> ReadAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        StoredSettings? settings = null;
        await using (var command = connection.Command(WorldSettingsSql.Read))
        await using (var row = await command.ExecuteReaderAsync(cancellation))
        {
            if (await row.ReadAsync(cancellation))
            {
                var stored = new StoredPlanet(row.GetDecimal(0), row.GetInt32(1), row.GetInt32(2), row.GetFieldValue<long?>(4));
                settings = new StoredSettings(stored, row.GetInt32(3));
            }
        }

        // A world of release 0.9 has no settings either. A game's planet needs its materials, so that game runs from the start.
        var name = await RunAsync(connection, WorldSettingsSql.Game, [], cancellation) as string;
        if (settings is null && (ActivatesNewWorld || !planet.IsStandard) && Game.Definition is { } first &&
            await RunAsync(connection, WorldSettingsSql.HasPlayed, [], cancellation) is false)
            name = first.Name;

        var game = name is null ? null : Game.Definition;
        var change = await ContentChange.ReadAsync(connection, game?.Content ?? content, cancellation, game);
        var builds = game is null ? null : await BuildHistory.ReadAsync(connection, game, change, cancellation);
        return new StoredWorld(settings, name, change, builds);
    }

    private sealed record StoredSettings(StoredPlanet Planet, int Format);

    private sealed record StoredWorld(StoredSettings? Settings, string? Game, ContentChange Content, BuildHistory? Builds);
}
