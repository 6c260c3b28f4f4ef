namespace PlanetarySurvival.Storage;

/// <summary>
/// The statements on <c>region_chunks</c>. A search for scenery returns region, chunk and delta, which is null if it has only terrain
/// edits. Those rows count towards a page, so that no query of a much-dug world runs into the command time-out.
/// </summary>
internal static class ChunksSql
{
    public const string Save =
        """
        INSERT INTO region_chunks (region, chunk, stamp, delta) VALUES ($1, $2, $3, $4)
        ON CONFLICT (region, chunk) DO UPDATE SET stamp = excluded.stamp, delta = excluded.delta
        """;

    public const string Delete = "DELETE FROM region_chunks WHERE region = $1 AND chunk = $2";

    public const string Ids = "SELECT chunk FROM region_chunks WHERE region = $1";

    public const string Read = "SELECT chunk, stamp, delta FROM region_chunks WHERE region = $1 AND chunk = ANY($2)";

    /// <summary>A page of region $1, from chunk $2 to chunk $3.</summary>
    public static readonly string SceneryBetween =
        $"{Found} WHERE region = $1 AND chunk BETWEEN $2 AND $3 ORDER BY chunk LIMIT {TableScan.PageRows}";

    public const string SceneryAmong = $"{Found} WHERE region = $1 AND chunk = ANY($2)";

    public static readonly TableScan Scenery = new("region_chunks", ["region", "chunk"], Delta);

    // The first byte is the format; see ChunkDelta. CockroachDB 19.2 has no substring of bytes.
    private const string Delta = "CASE WHEN delta >= decode('02', 'hex') THEN delta END";

    private const string Found = $"SELECT region, chunk, {Delta} FROM region_chunks";
}
