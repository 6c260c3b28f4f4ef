using Npgsql;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Storage;

/// <summary>Carries out <see cref="FenceRule"/> on <c>region_fences</c>, within the caller's serializable transaction.</summary>
public static class FenceRows
{
    /// <summary>Decides claims for regions that share no space, and raises their rows. Throws what the database throws.</summary>
    public static async Task<FenceDecision[]> ClaimAsync(
        NpgsqlConnection connection, IReadOnlyList<(RegionId Region, Fence Claim)> claims, CancellationToken cancellation)
    {
        var rows = await ReadAsync(connection, claims.SelectMany(one => FenceRule.RowsOf(one.Region)), cancellation);
        var decisions = claims.Select(one => FenceRule.Decide(one.Region, one.Claim, rows)).ToArray();
        var raised = claims.Where((_, i) => decisions[i].Raises).ToArray();
        if (raised.Length == 0)
            return decisions;

        await using var batch = new NpgsqlBatch(connection);
        if (Packed(decisions.SelectMany(decision => decision.Closes)) is [_, ..] closed)
            batch.BatchCommands.Add(Commands.ForBatch(FencesSql.Close, closed, Guid.Empty));
        batch.BatchCommands.Add(Commands.ForBatch(
            FencesSql.RaiseAll,
            Packed(raised.Select(one => one.Region)),
            Array.ConvertAll(raised, one => checked((long)one.Claim.Epoch)),
            Array.ConvertAll(raised, one => one.Claim.Incarnation)));
        await batch.ExecuteNonQueryAsync(cancellation);
        return decisions;
    }

    /// <summary>The rows of those regions that have one. Throws what the database throws.</summary>
    public static async Task<Dictionary<RegionId, Fence>> ReadAsync(
        NpgsqlConnection connection, IEnumerable<RegionId> regions, CancellationToken cancellation)
    {
        var asked = regions.Distinct().ToDictionary(region => (long)region.Packed);
        var rows = await connection.ReadRowsAsync(
            FencesSql.Read, [asked.Keys.ToArray()],
            row => KeyValuePair.Create(asked[row.GetInt64(0)], new Fence((ulong)row.GetInt64(1), row.GetGuid(2))), cancellation);
        return rows.ToDictionary();
    }

    private static long[] Packed(IEnumerable<RegionId> regions) => [.. regions.Select(region => (long)region.Packed)];
}
