using System.Buffers.Binary;

namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>region_journals</c>, <c>held_checkpoints</c> with its parts, and <c>region_lumps</c>.</summary>
public static class CheckpointsSql
{
    public const string DeleteBodies = "DELETE FROM region_lumps WHERE region = ANY($1) AND lump = ANY($2)";
    public const string DeleteAllBodies = "DELETE FROM region_lumps WHERE region = ANY($1)";

    public const string ReadBodies =
        "SELECT lump, state, region, coalesce(dropped_by, 0), due_at, expires_at FROM region_lumps WHERE region = ANY($1) ORDER BY lump";

    public const string ReadSomeBodies = "SELECT region, lump, state FROM region_lumps WHERE region = ANY($1) AND lump = ANY($2)";

    /// <summary>The cells after $3 with rows that are due from $5 to $1, or with rows and parcels that expire from $6 to $2.</summary>
    /// <remarks>
    /// The statistics age with the clock, so the planner takes many rows for due, and would scan the table. It walks the index if that
    /// gives the order, and if a subquery hides the limit from it.
    /// </remarks>
    public const string DueCells =
        """
        SELECT DISTINCT region FROM (
            (SELECT region FROM region_lumps WHERE due_at BETWEEN $5 AND $1 ORDER BY due_at LIMIT (SELECT 1000000))
            UNION ALL
            (SELECT region FROM region_lumps WHERE expires_at BETWEEN $6 AND $2 ORDER BY expires_at LIMIT (SELECT 1000000))
            UNION ALL
            (SELECT cell FROM parcels WHERE due_at BETWEEN $6 AND $2 ORDER BY due_at LIMIT (SELECT 1000000))
        ) AS due WHERE region > $3 ORDER BY region LIMIT $4
        """;

    public const string InsertBodiesWithDeadlines =
        $"""
        INSERT INTO region_lumps (region, lump, state, dropped_by, due_at, expires_at, built_by)
        SELECT *, {BuiltBy} FROM ROWS FROM (unnest($1), unnest($2), unnest($3), unnest($4), unnest($5), unnest($6))
            AS saved (region, lump, state, dropped_by, due_at, expires_at)
        """;

    // Who owns the region by now has written nothing yet: it waits, perhaps for several that had its space. Of an open region the owner itself is asked, not an
    // operator; and the fence of one that is divided belongs to nobody. With journal = 1 the region still uses every journal that can be read.
    public const string ForfeitJournals =
        """
        UPDATE region_journals SET journal = 1, forfeited_by = $2, forfeited_at = now()
        WHERE region = ANY($3) AND journal = 2 AND epoch < (SELECT epoch FROM region_fences WHERE region = $1 AND incarnation <> $4)
        RETURNING server
        """;

    // $2 and $3 are the regions of the present map and their epochs, $4 those that have a replica in sync. Any other journal is that of a region that
    // is closed, or will be when it is activated.
    public const string ForfeitAllJournals =
        """
        UPDATE region_journals SET journal = 1, forfeited_by = $1, forfeited_at = now()
        WHERE journal = 2 AND region <> ALL($4) AND (region, epoch) NOT IN (SELECT * FROM ROWS FROM (unnest($2), unnest($3)))
        RETURNING region, server
        """;

    public const string SaveMetadata =
        """
        INSERT INTO region_journals (region, epoch, number, server, journal, transfers, heir_server, heir_incarnation, heir_epoch)
        VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $2)
        ON CONFLICT (region) DO UPDATE SET epoch = excluded.epoch, number = excluded.number, server = excluded.server, journal = excluded.journal,
            transfers = excluded.transfers, heir_server = excluded.heir_server, heir_incarnation = excluded.heir_incarnation, heir_epoch = excluded.heir_epoch
        """;

    public const string MarkGap =
        """
        INSERT INTO checkpoint_gaps (region, neighbour, epoch, number, marked_at) VALUES ($1, $2, $3, $4, now())
        ON CONFLICT (region, neighbour) DO UPDATE SET epoch = excluded.epoch, number = excluded.number, marked_at = excluded.marked_at
        """;

    public const string ReadGaps = "SELECT neighbour, epoch, number, marked_at FROM checkpoint_gaps";

    public const string ReadPositionsWithForfeits =
        "SELECT region, epoch, number, forfeited_at FROM region_journals WHERE region = ANY($1)";

    public const string ReadPositions = "SELECT region, epoch, number FROM region_journals WHERE region = ANY($1)";

    public const string Hold =
        """
        INSERT INTO held_checkpoints (region, epoch, number, server, incarnation, body) VALUES ($1, $2, $3, $4, $5, $6)
        ON CONFLICT (region) DO UPDATE SET epoch = excluded.epoch, number = excluded.number, server = excluded.server,
            incarnation = excluded.incarnation, body = excluded.body
        WHERE held_checkpoints.epoch <> excluded.epoch OR held_checkpoints.number < excluded.number
        """;

    public const string ReadHeld =
        """
        SELECT h.server, h.incarnation, h.body, h.region, h.epoch, h.number FROM held_checkpoints AS h
        JOIN region_fences AS f ON f.region = h.region AND f.epoch = h.epoch AND f.incarnation = h.incarnation
        WHERE h.region = ANY($1) AND f.region = ANY($1) AND (h.epoch > $2 OR (h.epoch = $2 AND h.number >= $3))
        LIMIT 1
        """;

    public const string DeleteHeld = "DELETE FROM held_checkpoints WHERE region = ANY($1) AND (epoch <> $2 OR number <= $3)";

    public const string HoldPart = "INSERT INTO held_checkpoint_parts (region, epoch, number, part, body) VALUES ($1, $2, $3, $4, $5)";

    public const string ReadHeldParts =
        "SELECT body FROM held_checkpoint_parts WHERE region = $1 AND epoch = $2 AND number = $3 ORDER BY part";

    public const string DeleteHeldParts = "DELETE FROM held_checkpoint_parts WHERE region = ANY($1) AND (epoch <> $2 OR number <= $3)";

    public const string ReadMetadata =
        """
        SELECT region, epoch, number, server, journal, coalesce(transfers, ''), CASE WHEN heir_epoch = epoch THEN heir_server END, heir_incarnation
        FROM region_journals WHERE region = ANY($1)
        """;

    /// <summary>What a search for bodies reads of each row, after its key.</summary>
    public const string FoundColumns = "state, coalesce(dropped_by, 0), saved_at";

    /// <summary>The pending messages, and the timers that are due by $1.</summary>
    public const string DueBodies = "SELECT region, lump, state FROM region_lumps WHERE due_at <= $1";

    public const string BodiesInCell = $"{Found} WHERE region = $1";

    /// <summary>What a player has built or dropped. $2 is its <see cref="BuilderKey"/>.</summary>
    public const string BodiesOfOwner = $"{Found} WHERE dropped_by = $1 OR built_by = $2";

    /// <summary>$1 is a <see cref="BuilderKey"/>.</summary>
    public const string StructuresOfOwner = "SELECT lump, state FROM region_lumps WHERE built_by = $1";

    /// <summary>The same for a world without <see cref="SchemaStep.Lookups"/>, such as a restored backup.</summary>
    public const string StructuresOfOwnerByScan = $"SELECT lump, state FROM region_lumps WHERE {BuiltBy} = $1";

    public static readonly TableScan Bodies = new("region_lumps", ["region", "lump"], "state");

    private const string Found = $"SELECT region, lump, {FoundColumns} FROM region_lumps";

    // The bytes are Item and Owner; see EntityFormat. CockroachDB 19.2 has no substring of bytes.
    private const string BuiltBy =
        "CASE WHEN substring(encode(state, 'hex'), 17, 2) >= '20' THEN substring(encode(state, 'hex'), 177, 16) END";

    /// <summary>A player's id as the column <c>built_by</c> has it: little-endian, in hex.</summary>
    public static string BuilderKey(long player) => $"{BinaryPrimitives.ReverseEndianness(player):x16}";
}
