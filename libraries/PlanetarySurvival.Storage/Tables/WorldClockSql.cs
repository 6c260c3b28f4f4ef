namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>world_clock</c>, whose <c>settled_at</c> is the running time, and on <c>running_periods</c>.</summary>
public static class WorldClockSql
{
    public const string Read = "SELECT world_at, settled_at, saved_at, now() FROM world_clock WHERE id = 1";

    public const string Save =
        """
        INSERT INTO world_clock (id, world_at, settled_at, saved_at) VALUES (1, $1, $2, now())
        ON CONFLICT (id) DO UPDATE SET world_at = excluded.world_at, settled_at = excluded.settled_at, saved_at = excluded.saved_at
        """;

    // A stop or a jump of a clock shifts the dates against the running time. Rows are dated by the mesh's clock or the database's.
    public const string BeginPeriodIfShifted =
        """
        INSERT INTO running_periods (running_at, dated_at)
        SELECT $1::TIMESTAMPTZ, least($2::TIMESTAMPTZ, now())
        WHERE NOT EXISTS (
            SELECT 1 FROM (SELECT running_at, dated_at FROM running_periods ORDER BY running_at DESC LIMIT 1) AS newest
            WHERE (least($2::TIMESTAMPTZ, now()) - dated_at) - ($1::TIMESTAMPTZ - running_at)
                BETWEEN INTERVAL '-10 seconds' AND INTERVAL '1 minute')
        ON CONFLICT (running_at) DO UPDATE SET dated_at = excluded.dated_at
        """;

    public const string DeleteEarliestPeriods =
        """
        DELETE FROM running_periods
        WHERE running_at < (SELECT running_at FROM running_periods ORDER BY running_at DESC LIMIT 1 OFFSET 10000)
        """;

    /// <summary>The period that contains a running time, and the earliest date of those after it.</summary>
    public const string ReadPeriodAt =
        """
        SELECT running_at, dated_at, (SELECT min(dated_at) FROM running_periods WHERE running_at > $1)
        FROM running_periods WHERE running_at <= $1 ORDER BY running_at DESC LIMIT 1
        """;
}
