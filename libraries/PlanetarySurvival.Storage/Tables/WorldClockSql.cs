namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>world_clock</c>.</summary>
public static class WorldClockSql
{
    public const string Read = "SELECT world_at, settled_at, saved_at, set_back_at, now() FROM world_clock WHERE id = 1";

    public const string Save =
        """
        INSERT INTO world_clock (id, world_at, settled_at, saved_at) VALUES (1, $1, $2, now())
        ON CONFLICT (id) DO UPDATE SET world_at = excluded.world_at, settled_at = excluded.settled_at, saved_at = excluded.saved_at,
            set_back_at = CASE WHEN excluded.saved_at < world_clock.saved_at - INTERVAL '1 hour' THEN excluded.world_at
                ELSE world_clock.set_back_at END
        """;
}
