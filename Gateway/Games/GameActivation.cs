using System.Text.Json.Serialization;
using Npgsql;
using PlanetarySurvival.Contracts.Mesh;
using PlanetarySurvival.Gateway.Map;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Games;

/// <summary>
/// Activates a game in a world and adds its plants. Neither can be undone, so every server that the coordinators list must have said that
/// it can run the game, and that it knows the plants.
/// </summary>
internal sealed class GameActivation(NpgsqlDataSource database, MeshBoard mesh)
{
    /// <summary>The world's activation, and what the servers could run.</summary>
    public Task<GameState> ReadAsync(CancellationToken cancellation) => database.RunSerializableAsync(ReadAsync, cancellation);

    /// <summary>What players' clients may know of the game.</summary>
    public Task<GameReply> DescribeAsync(bool withContent, CancellationToken cancellation) =>
        database.RunSerializableAsync(async (connection, token) =>
        {
            var game = await ReadGameAsync(connection, token);
            if (game is null || !withContent)
                return new GameReply(game);

            var content = await connection.ReadRowsAsync(
                WorldSettingsSql.Content, [], row => new ContentReply(row.GetString(0), row.GetInt32(1), row.GetString(2)), token);
            return new GameReply(game, content.FindAll(entry => !entry.Kind.StartsWith("message", StringComparison.Ordinal)));
        }, cancellation);

    /// <summary>Returns why the game cannot be activated, or null.</summary>
    public Task<string?> ActivateAsync(string game, CancellationToken cancellation) =>
        database.RunSerializableAsync(async (connection, token) =>
        {
            if (Refusal(await ReadAsync(connection, token), game) is { } refusal)
                return refusal;

            await using var command = connection.Command(WorldSettingsSql.Activate, game);
            await command.ExecuteNonQueryAsync(token);
            return null;
        }, cancellation);

    /// <summary>Adds all plants that wait and returns their names, or returns why none is added.</summary>
    public Task<(string[] Added, string? Refusal)> AddPlantsAsync(CancellationToken cancellation) =>
        database.RunSerializableAsync<(string[], string?)>(async (connection, token) =>
        {
            var state = await ReadAsync(connection, token);
            if (RefusalOfPlants(state) is { } refusal)
                return ([], refusal);

            var waiting = state.Plants.Where(plant => !plant.Grows).ToArray();
            await WorldPlants.AddAsync(connection, waiting.Aggregate(0UL, (kinds, plant) => kinds | 1UL << plant.Number), token);
            return (Array.ConvertAll(waiting, plant => plant.Name), null);
        }, cancellation);

    private static string? RefusalOfPlants(GameState state)
    {
        if (state.Game is null)
            return "The world runs no game. Activate it first.";
        if (Obstacles(state, state.Game) is { } obstacles)
            return obstacles;

        var missing = state.Plants.Where(plant => plant.MissingFrom.Count > 0)
            .Select(plant => $"The plant '{plant.Name}' is missing from the build of {string.Join(", ", plant.MissingFrom)}.").ToArray();
        return missing.Length == 0 ? null : $"{string.Join(' ', missing)} Finish the update first.";
    }

    private static async Task<string?> ReadGameAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        if (!await SchemaStep.Game.IsAppliedAsync(connection, cancellation))
            return null;

        await using var command = connection.Command(WorldSettingsSql.Game);
        return await command.ExecuteScalarAsync(cancellation) as string;
    }

    private static string? Refusal(GameState state, string game)
    {
        if (game == state.Game)
            return null;

        return state.Game is null ? Obstacles(state, game) : $"The world runs the game {state.Game}, and cannot change to another.";
    }

    private static string? Obstacles(GameState state, string game)
    {
        if (state.Servers.Count == 0)
            return "No game server is running.";

        var obstacles = state.Servers.Select(server => !server.HasStarted ? $"{server.Name} is still starting."
            : server.Game != game ? $"{server.Name} was built with {(server.Game is null ? "no game" : $"the game {server.Game}")}."
            : server.Conflict is null ? null
            : $"{server.Name}: {server.Conflict}").OfType<string>().ToArray();
        return obstacles.Length == 0 ? null : string.Join(' ', obstacles);
    }

    private async Task<GameState> ReadAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        var game = await ReadGameAsync(connection, cancellation);
        var rows = new Dictionary<Guid, (string? Game, string? Conflict)>();
        if (await SchemaStep.Game.IsAppliedAsync(connection, cancellation))
        {
            await using var command = connection.Command(WorldSettingsSql.ServerGames);
            await using var row = await command.ExecuteReaderAsync(cancellation);
            while (await row.ReadAsync(cancellation))
                rows[row.GetGuid(0)] = (row.IsDBNull(1) ? null : row.GetString(1), row.IsDBNull(2) ? null : row.GetString(2));
        }

        var running = mesh.Current.Servers.Where(server => server.State != ServerState.Dead)
            .Select(server => (server.Name, server.Incarnation)).ToArray();
        var servers = running
            .Select(server => new ServerGame(server.Name, rows.TryGetValue(server.Incarnation, out var row), row.Game, row.Conflict));
        return new GameState(game, [.. servers], await PlantCensus.ReadAsync(connection, running, cancellation));
    }
}

/// <summary>The reply of <c>/v1/admin/game</c>.</summary>
/// <param name="Game">The game that the world runs; null if none.</param>
/// <param name="Servers">The game servers that may be running.</param>
/// <param name="Plants">The plants that grow, and those that wait for an operator.</param>
internal sealed record GameState(string? Game, IReadOnlyList<ServerGame> Servers, IReadOnlyList<PlantState> Plants);

/// <summary>The reply of <c>/v1/admin/game/plants</c>.</summary>
/// <param name="Added">The plants that this request has added; empty if none was waiting.</param>
/// <param name="Plants">All plants of the world.</param>
internal sealed record PlantsReply(IReadOnlyList<string> Added, IReadOnlyList<PlantState> Plants);

/// <summary>What one game server could run.</summary>
/// <param name="Name">The server.</param>
/// <param name="HasStarted">Whether it has checked the world, and so has recorded its game.</param>
/// <param name="Game">The game that it was built with; null if none.</param>
/// <param name="Conflict">Why that game does not fit the world; null if it does.</param>
internal sealed record ServerGame(string Name, bool HasStarted, string? Game, string? Conflict);

/// <summary>The reply of <c>/v1/game</c>.</summary>
/// <param name="Game">The game that the world runs; null if none.</param>
/// <param name="Content">What the world has recorded of it, if that was asked for.</param>
internal sealed record GameReply(
    string? Game, [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyList<ContentReply>? Content = null);

/// <summary>An entry of the content, an entity type, component or action, a field of one, or a member of an enum.</summary>
internal sealed record ContentReply(string Kind, int Number, string Name);
