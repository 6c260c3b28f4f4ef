using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Games;

/// <summary>Compares the plants that grow in a world with those that its game servers know.</summary>
internal static class PlantCensus
{
    /// <summary>The plants that grow or that one of these processes knows, by number.</summary>
    public static async Task<List<PlantState>> ReadAsync(
        NpgsqlConnection connection, IReadOnlyList<(string Name, Guid Incarnation)> servers, CancellationToken cancellation)
    {
        if (!await SchemaStep.Plants.IsAppliedAsync(connection, cancellation))
            return [];

        var growing = await WorldPlants.ReadAsync(connection, cancellation);
        var recorded = await connection.ReadRowsAsync(
            WorldSettingsSql.PlantNames, [], row => (Number: row.GetInt32(0), Name: row.GetString(1)), cancellation);
        var rows = await connection.ReadRowsAsync(
            WorldSettingsSql.ServerPlants, [],
            row => (Incarnation: row.GetGuid(0), Plants: row.GetFieldValue<int[]>(1).Zip(row.GetFieldValue<string[]>(2))), cancellation);
        var known = rows.SelectMany(row => row.Plants, (row, plant) => (row.Incarnation, plant))
            .ToLookup(entry => entry.Incarnation, entry => (Number: entry.plant.First, Name: entry.plant.Second));

        return
        [
            .. from plant in recorded.Where(plant => WorldPlants.Contains(growing, plant.Number))
                   .Union(servers.SelectMany(server => known[server.Incarnation]))
               orderby plant.Number
               let lacking = servers.Where(server => !known[server.Incarnation].Contains(plant)).Select(server => server.Name)
               let grows = WorldPlants.Contains(growing, plant.Number)
               select new PlantState(plant.Number, plant.Name, grows, grows ? [] : [.. lacking]),
        ];
    }
}

/// <summary>A kind of plant of the game.</summary>
/// <param name="Number">Its number.</param>
/// <param name="Name">Its name.</param>
/// <param name="Grows">False while it waits for an operator.</param>
/// <param name="MissingFrom">The servers that do not know it yet, or are still starting. It cannot be added while there are any.</param>
internal sealed record PlantState(int Number, string Name, bool Grows, IReadOnlyList<string> MissingFrom);
