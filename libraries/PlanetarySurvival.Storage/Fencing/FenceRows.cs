using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>Carries out <see cref="FenceRule"/> on <c>region_fences</c>, within the caller's serializable transaction.</summary>
public static class FenceRows
{
    /// <summary>Decides claims for regions that share no space, and raises their rows. Throws what the database throws.</summary>
    public static async Task<FenceDecision[]> ClaimAsync(
        NpgsqlConnection connection, IReadOnlyList<FenceClaim> claims, CancellationToken cancellation)
    {
        var rows = await ReadAsync(connection, claims.SelectMany(claim => claim.Space).Append(FenceRule.EverySpace), cancellation);
        var decisions = claims.Select(claim => FenceRule.Decide(claim, rows)).ToArray();
        var raised = claims.Where((_, i) => decisions[i].Raises).ToArray();
        if (raised.Length == 0)
            return decisions;

        await using var batch = new NpgsqlBatch(connection);
        if (Stored(decisions.SelectMany(decision => decision.Closes)) is [_, ..] closed)
            batch.BatchCommands.Add(Commands.ForBatch(FencesSql.Close, closed, Guid.Empty));
        batch.BatchCommands.Add(Commands.ForBatch(
            FencesSql.RaiseAll,
            Stored(raised.Select(one => one.Region)),
            Array.ConvertAll(raised, one => checked((long)one.Fence.Epoch)),
            Array.ConvertAll(raised, one => one.Fence.Incarnation)));
        await batch.ExecuteNonQueryAsync(cancellation);
        return decisions;
    }

    /// <summary>The rows of those regions that have one. Throws what the database throws.</summary>
    public static async Task<Dictionary<ulong, Fence>> ReadAsync(
        NpgsqlConnection connection, IEnumerable<ulong> regions, CancellationToken cancellation)
    {
        var rows = await connection.ReadRowsAsync(
            FencesSql.Read, [Stored(regions.Distinct())],
            row => KeyValuePair.Create((ulong)row.GetInt64(0), new Fence((ulong)row.GetInt64(1), row.GetGuid(2))), cancellation);
        return rows.ToDictionary();
    }

    private static long[] Stored(IEnumerable<ulong> regions) => [.. regions.Select(region => (long)region)];
}
