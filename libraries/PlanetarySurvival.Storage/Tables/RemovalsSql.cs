namespace PlanetarySurvival.Storage;

/// <summary>
/// The statements on <c>removal_orders</c>. An order is finished once its body has left the cell in which it was stored. A body moves only
/// in an active region, whose server follows it by <see cref="InRegions"/>.
/// </summary>
public static class RemovalsSql
{
    public const string NewestTime = "SELECT max(ordered_at) FROM removal_orders";

    public const string InRegions =
        "SELECT l.lump FROM region_lumps AS l JOIN removal_orders AS o ON o.lump = l.lump WHERE l.region = ANY($1)";

    public const string Waiting = $"SELECT lump FROM removal_orders WHERE lump = ANY($1) AND {IsStored}";

    public const string Save =
        """
        INSERT INTO removal_orders (lump, region, ordered_at) SELECT unnest($1::INT8[]), unnest($2::INT8[]), now()
        ON CONFLICT (lump) DO UPDATE SET region = excluded.region, ordered_at = excluded.ordered_at
        """;

    public const string DeleteFinished = $"DELETE FROM removal_orders WHERE ordered_at < $1 AND NOT {IsStored}";

    private const string IsStored =
        "EXISTS (SELECT 1 FROM region_lumps AS l WHERE l.region = removal_orders.region AND l.lump = removal_orders.lump)";
}
