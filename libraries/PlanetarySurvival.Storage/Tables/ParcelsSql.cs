namespace PlanetarySurvival.Storage;

/// <summary>
/// The statements on <c>parcels</c>. A claim takes the recipient from a row and makes it due in the claiming region, so exactly one region
/// can collect it. The limits are hidden from the planner as in <see cref="Retention.DeleteOldest"/>.
/// </summary>
internal static class ParcelsSql
{
    public const int DeletedMax = 1000;

    public const string Deposit =
        """
        INSERT INTO parcels (id, source, recipient, home, cell, due_at, state)
        SELECT * FROM ROWS FROM (unnest($1), unnest($2), unnest($3), unnest($4), unnest($5), unnest($6), unnest($7))
        ON CONFLICT (id) DO UPDATE SET source = excluded.source
        """;

    public const string MarkCollected =
        """
        INSERT INTO parcels (id, source, collected_at) SELECT unnest($1::INT8[]), unnest($2::INT8[]), now()
        ON CONFLICT (id) DO UPDATE SET recipient = NULL, home = NULL, cell = NULL, due_at = NULL, state = NULL, collected_at = now()
        """;

    /// <summary>Those of the recipients $1 that have parcels.</summary>
    public const string Recipients =
        """
        SELECT asked.id FROM unnest($1::INT8[]) AS asked (id)
        WHERE (SELECT min(due_at) FROM parcels WHERE recipient = asked.id) IS NOT NULL
        """;

    /// <summary>Those of the homes $1 with a parcel that is due by $2.</summary>
    public const string DueHomes =
        "SELECT asked.id FROM unnest($1::INT8[]) AS asked (id) WHERE (SELECT min(due_at) FROM parcels WHERE home = asked.id) <= $2";

    /// <summary>Claims the oldest $2 parcels of recipient $1 for home $3 and cell $4, at the time $5.</summary>
    public const string ClaimForRecipient =
        """
        UPDATE parcels SET recipient = NULL, home = $3, cell = $4, due_at = least(due_at, $5) WHERE recipient IS NOT NULL AND id IN (
            SELECT * FROM (SELECT id FROM parcels WHERE recipient = $1 ORDER BY due_at LIMIT (SELECT $2::INT8)) AS oldest LIMIT $2)
        RETURNING id, state
        """;

    /// <summary>Claims the oldest $2 parcels of home $1 that are due in the cells $3 by the time $4.</summary>
    public const string ClaimDue =
        """
        UPDATE parcels SET recipient = NULL WHERE cell = ANY($3) AND id IN (
            SELECT * FROM (
                SELECT id FROM parcels WHERE home = $1 AND due_at <= $4 AND cell = ANY($3) ORDER BY due_at LIMIT (SELECT $2::INT8)
            ) AS oldest LIMIT $2)
        RETURNING id, state
        """;

    public const string Due = "SELECT cell, id, state FROM parcels WHERE due_at <= $1";

    /// <summary>Changes the state of row $1 from $2 to $3, and makes it due by $4. Its cell stays: that region may have read it.</summary>
    public const string Replace = "UPDATE parcels SET state = $3, due_at = least(due_at, $4) WHERE id = $1 AND state = $2";

    /// <summary>Makes the oldest rows that were collected before $1 young again, if their sources could still deposit them.</summary>
    public static readonly string KeepCollected = $"UPDATE parcels SET collected_at = now() WHERE {Oldest} AND {HasSource}";

    public static readonly string DeleteCollected = $"DELETE FROM parcels WHERE {Oldest} AND NOT {HasSource}";

    public static readonly TableScan States = new("parcels", ["id"], "state");

    private const string HasSource = "EXISTS (SELECT 1 FROM region_lumps AS l WHERE l.region = parcels.source AND l.lump = parcels.id)";

    private static string Oldest =>
        $"""
        id IN (
            SELECT * FROM (SELECT id FROM parcels WHERE collected_at < $1 ORDER BY collected_at LIMIT (SELECT {DeletedMax}::INT8)) AS oldest
            LIMIT {DeletedMax})
        """;
}
