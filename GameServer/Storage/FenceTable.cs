using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>The question of rule L3 to <c>region_fences</c>: may this incarnation go on?</summary>
internal sealed class FenceTable(NpgsqlDataSource database, Guid incarnation)
{
    /// <summary>Answers for each region and epoch. Throws what the database throws.</summary>
    public async Task<IReadOnlyList<LeaseAnswer>> AskAsync(
        IReadOnlyList<(RegionId Region, ulong Epoch)> pairs, CancellationToken cancellation)
    {
        var rows = await database.RunSerializableAsync(
            (connection, token) => FenceRows.ReadAsync(connection, pairs.Select(pair => pair.Region.Packed), token), cancellation);
        return [.. pairs.Select(pair => Judge(new Fence(pair.Epoch, incarnation), rows.GetValueOrDefault(pair.Region.Packed)))];
    }

    /// <summary>Epochs begin at 1, so a missing row is a lower one.</summary>
    public static LeaseAnswer Judge(Fence asked, Fence row) =>
        row.Epoch < asked.Epoch ? LeaseAnswer.NotYet
        : row == asked ? LeaseAnswer.Granted
        : LeaseAnswer.Refused;
}
