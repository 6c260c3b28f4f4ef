using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>The question of rule L3 to <c>region_fences</c>: may this incarnation go on?</summary>
internal sealed class FenceTable(NpgsqlDataSource database, Guid incarnation)
{
    /// <summary>
    /// Answers for each region and epoch: granted if its row names exactly that epoch and this incarnation; refused if the row is beyond that; not yet if there
    /// is none, or a lower one. Throws what the database throws.
    /// </summary>
    public Task<IReadOnlyList<LeaseAnswer>> AskAsync(IReadOnlyList<(RegionId Region, ulong Epoch)> pairs, CancellationToken cancellation) =>
        database.RunSerializableAsync(async (connection, token) => await AskAsync(connection, pairs, token), cancellation);

    private async Task<IReadOnlyList<LeaseAnswer>> AskAsync(
        NpgsqlConnection connection, IReadOnlyList<(RegionId Region, ulong Epoch)> pairs, CancellationToken cancellation)
    {
        await using var command = connection.Command(FencesSql.Read, pairs.Select(pair => (long)pair.Region.Packed).ToArray());
        var rows = new Dictionary<ulong, (ulong Epoch, Guid Incarnation)>();
        await using var reader = await command.ExecuteReaderAsync(cancellation);
        while (await reader.ReadAsync(cancellation))
            rows[(ulong)reader.GetInt64(0)] = ((ulong)reader.GetInt64(1), reader.GetGuid(2));
        return [.. pairs.Select(pair => Judge(pair.Epoch, rows.GetValueOrDefault(pair.Region.Packed)))];
    }

    // Epochs begin at 1, so that a missing row is a lower one.
    private LeaseAnswer Judge(ulong asked, (ulong Epoch, Guid Incarnation) row) =>
        row.Epoch < asked ? LeaseAnswer.NotYet
        : row == (asked, incarnation) ? LeaseAnswer.Granted
        : LeaseAnswer.Refused;
}
