using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>The kinds of plants that grow in a world: bit i is the plant with the number i.</summary>
public static class WorldPlants
{
    /// <summary>Returns 0 for a world that no server of this release has opened.</summary>
    public static async Task<ulong> ReadAsync(NpgsqlConnection connection, CancellationToken cancellation) =>
        await SchemaStep.Plants.IsAppliedAsync(connection, cancellation) &&
        await connection.ReadRowsAsync(WorldSettingsSql.Plants, [], row => row.GetInt64(0), cancellation) is [var kinds]
            ? (ulong)kinds
            : 0;

    /// <summary>Adds kinds for good, in a serializable transaction.</summary>
    public static async Task AddAsync(NpgsqlConnection connection, ulong kinds, CancellationToken cancellation)
    {
        var all = kinds | await ReadAsync(connection, cancellation);
        await using var command = connection.Command(WorldSettingsSql.SetPlants, (long)all);
        await command.ExecuteNonQueryAsync(cancellation);
    }

    public static bool Contains(ulong kinds, int number) => ((kinds >> number) & 1) != 0;
}
