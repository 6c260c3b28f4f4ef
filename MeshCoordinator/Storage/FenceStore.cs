using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Voting;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.MeshCoordinator.Storage;

/// <summary>The fence rows: which incarnation at which epoch the database takes a region's writes from.</summary>
internal sealed class FenceStore(NpgsqlDataSource database)
{
    /// <summary>
    /// Raises the rows of these regions to their epochs and owners where all that shares their space is lower, and returns the rows as they were and as they
    /// stand then. Regions that had the space when it was divided otherwise are closed by that (rule L6). Throws what <see cref="IsUnreachable"/> knows if the
    /// database cannot do it now. Without regions, it only proves that the database takes writes.
    /// Null, with nothing written, if another mesh has replaced this one (rule L9).
    /// </summary>
    public Task<IReadOnlyDictionary<RegionId, FenceRow>?> RaiseAsync(
        MeshGroup mesh, IReadOnlyList<RegionRecord> regions, CancellationToken cancellation) =>
        database.RunSerializableAsync((connection, token) => RaiseAsync(connection, mesh, regions, token), cancellation);

    /// <summary>Whether an exception says that the database cannot be used now: it is away, too slow, or its tables are not made yet.</summary>
    public static bool IsUnreachable(Exception exception, CancellationToken cancellation) =>
        exception is NpgsqlException or TimeoutException || (exception is OperationCanceledException && !cancellation.IsCancellationRequested);

    private static async Task<IReadOnlyDictionary<RegionId, FenceRow>?> RaiseAsync(
        NpgsqlConnection connection, MeshGroup mesh, IReadOnlyList<RegionRecord> regions, CancellationToken cancellation)
    {
        await using var keepAlive = connection.Command(FencesSql.KeepAlive, (long)mesh.Generation, mesh.Id);
        if (await keepAlive.ExecuteNonQueryAsync(cancellation) == 0)
            return null;
        if (regions.Count == 0)
            return new Dictionary<RegionId, FenceRow>();

        var claims = regions.Select(region => new FenceClaim(
            region.Id.Packed, SharedSpace.Of(region.Id).Select(id => id.Packed), new Fence(region.Epoch, region.Owner.Incarnation.Value)));
        var decisions = await FenceRows.ClaimAsync(connection, [.. claims], cancellation);
        return regions.Zip(decisions).ToDictionary(pair => pair.First.Id, pair => FenceRow.Of(pair.First, pair.Second));
    }
}

/// <summary>A fence row.</summary>
/// <param name="Holder">Whom the database takes writes from now.</param>
/// <param name="Before">Who that was before the row was raised; null if there was none.</param>
internal readonly record struct FenceRow(FormerOwner Holder, FormerOwner? Before)
{
    public static FenceRow Of(RegionRecord region, FenceDecision decision)
    {
        FormerOwner? before = decision.Before is var (epoch, incarnation) ? new FormerOwner(epoch, new IncarnationId(incarnation)) : null;
        return new FenceRow(decision.Raises ? new FormerOwner(region.Epoch, region.Owner.Incarnation) : before!.Value, before);
    }
}
