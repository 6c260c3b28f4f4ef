using Npgsql;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>Sends a batch with the parameter types of a checkpoint, so that the first real one finds the driver compiled.</summary>
internal sealed class StorageTrial(NpgsqlDataSource database, MigrationGate gate) : IStorageTrial
{
    public async Task<string?> RunAsync(CancellationToken cancellation)
    {
        if (!gate.IsOpen)
            return "the world's database has not been opened and checked";

        try
        {
            await database.RunSerializableAsync(SendAsync, cancellation);
            return null;
        }
        catch (Exception problem) when (problem is NpgsqlException or TimeoutException or IOException)
        {
            return $"a transaction failed ({problem.Message})";
        }
    }

    private static async Task<int> SendAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        await using var batch = new NpgsqlBatch(connection);
        batch.BatchCommands.Add(Commands.ForBatch(
            "SELECT $1::INT8, $2::INT8[], $3::BYTEA, $4::UUID, $5::TEXT", 0L, new long[1], new byte[1], Guid.Empty, ""));
        return await batch.ExecuteNonQueryAsync(cancellation);
    }
}
