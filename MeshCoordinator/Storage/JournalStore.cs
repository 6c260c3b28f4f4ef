using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.MeshCoordinator.Storage;

/// <summary>What regions' rows say of the journals that go on from them. Game servers write it; here an operator gives a journal up.</summary>
internal sealed class JournalStore(NpgsqlDataSource database)
{
    /// <summary>
    /// Lets a region open without the journal that it waits for, and returns whose that is; null if it waits for none. Throws what
    /// <see cref="FenceStore.IsUnreachable"/> knows.
    /// </summary>
    public async Task<string?> ForfeitAsync(RegionId region, string by, CancellationToken cancellation)
    {
        object[] values = [(long)region.Packed, by, SharedSpace.Of(region).Select(id => (long)id.Packed).ToArray(), Guid.Empty];
        return (await database.ReadRowsAsync(CheckpointsSql.ForfeitJournals, values, row => row.GetString(0), cancellation)).FirstOrDefault();
    }
}
