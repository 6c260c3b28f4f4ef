using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.MeshCoordinator.Storage;

/// <summary>The fence rows: which incarnation at which epoch the database takes a region's writes from.</summary>
internal sealed class FenceStore(NpgsqlDataSource database)
{
    /// <summary>The row of no region: a restore writes it, and no region's epoch is raised to less (rule L7).</summary>
    private static readonly RegionId EverySpace = default;

    /// <summary>
    /// Raises the rows of these regions to their epochs and owners where all that shares their space is lower, and returns the rows as they were and as they
    /// stand then. Regions that had the space when it was divided otherwise are closed by that (rule L6). Throws what <see cref="IsUnreachable"/> knows if the
    /// database cannot do it now. Without regions, it only proves that the database takes writes.
    /// </summary>
    public Task<IReadOnlyDictionary<RegionId, FenceRow>> RaiseAsync(IReadOnlyList<RegionRecord> regions, CancellationToken cancellation) =>
        database.RunSerializableAsync((connection, token) => RaiseAsync(connection, regions, token), cancellation);

    /// <summary>Whether an exception says that the database cannot be used now: it is away, too slow, or its tables are not made yet.</summary>
    public static bool IsUnreachable(Exception exception, CancellationToken cancellation) =>
        exception is NpgsqlException or TimeoutException || (exception is OperationCanceledException && !cancellation.IsCancellationRequested);

    private static async Task<IReadOnlyDictionary<RegionId, FenceRow>> RaiseAsync(
        NpgsqlConnection connection, IReadOnlyList<RegionRecord> regions, CancellationToken cancellation)
    {
        var rows = await ReadAsync(connection, regions, cancellation);
        var raised = new Dictionary<RegionId, FenceRow>();
        var toRaise = new List<RegionRecord>();
        await using var batch = new NpgsqlBatch(connection);
        foreach (var region in regions)
        {
            var shared = SharedSpace.Of(region.Id).Where(rows.ContainsKey).ToArray();
            FormerOwner? highest = shared.Length == 0 ? null : shared.Select(id => rows[id]).MaxBy(row => row.Epoch);

            // Says nothing of who had this region: only epochs from before the restore meet it.
            if (rows.TryGetValue(EverySpace, out var floor) && floor.Epoch >= region.Epoch && !(highest?.Epoch >= floor.Epoch))
                highest = floor;
            if (highest?.Epoch >= region.Epoch)
            {
                raised.Add(region.Id, new FenceRow(highest.Value, highest));
                continue;
            }

            if (shared.Any(id => id != region.Id))
                batch.BatchCommands.Add(Close(shared));
            toRaise.Add(region);
            raised.Add(region.Id, new FenceRow(new FormerOwner(region.Epoch, region.Owner.Incarnation), highest));
        }

        if (toRaise.Count > 0)
            batch.BatchCommands.Add(Raise(toRaise));
        if (regions.Count == 0)
            batch.BatchCommands.Add(Commands.ForBatch(FencesSql.Probe));
        if (batch.BatchCommands.Count > 0)
            await batch.ExecuteNonQueryAsync(cancellation);
        return raised;
    }

    private static NpgsqlBatchCommand Close(RegionId[] regions) => Commands.ForBatch(
        FencesSql.Close, regions.Select(id => (long)id.Packed).ToArray(), Guid.Empty);

    private static NpgsqlBatchCommand Raise(List<RegionRecord> regions) => Commands.ForBatch(
        FencesSql.RaiseAll,
        regions.Select(region => (long)region.Id.Packed).ToArray(),
        regions.Select(region => checked((long)region.Epoch)).ToArray(),
        regions.Select(region => region.Owner.Incarnation.Value).ToArray());

    /// <summary>The rows of all regions that share space with these, and that of <see cref="EverySpace"/>.</summary>
    private static async Task<Dictionary<RegionId, FormerOwner>> ReadAsync(
        NpgsqlConnection connection, IReadOnlyList<RegionRecord> regions, CancellationToken cancellation)
    {
        await using var command = connection.Command(
            FencesSql.Read, regions.SelectMany(region => SharedSpace.Of(region.Id)).Append(EverySpace).Select(id => (long)id.Packed).Distinct().ToArray());

        var rows = new Dictionary<RegionId, FormerOwner>();
        await using var reader = await command.ExecuteReaderAsync(cancellation);
        while (await reader.ReadAsync(cancellation))
        {
            if (RegionId.TryUnpack((ulong)reader.GetInt64(0), out var region) || reader.GetInt64(0) == (long)EverySpace.Packed)
                rows[region] = new FormerOwner((ulong)reader.GetInt64(1), new IncarnationId(reader.GetGuid(2)));
        }

        return rows;
    }
}

/// <summary>A fence row.</summary>
/// <param name="Holder">Whom the database takes writes from now.</param>
/// <param name="Before">Who that was before the row was raised; null if there was none.</param>
internal readonly record struct FenceRow(FormerOwner Holder, FormerOwner? Before);
