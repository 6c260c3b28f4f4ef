namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>teleports</c>. All times are the database's, so the clocks of the services do not matter.</summary>
public static class TeleportsSql
{
    public const string DueAmong =
        "SELECT player, id, x, y, z, by_operator FROM teleports WHERE player = ANY($1) AND finished_at IS NULL AND due_at <= now()";
    public const string Finish = "UPDATE teleports SET finished_at = now() WHERE player = $1 AND id = $2 AND finished_at IS NULL";
    public const string Refuse = "DELETE FROM teleports WHERE player = $1 AND id = $2 AND finished_at IS NULL";
    public const string Latest = $"SELECT {Order} FROM teleports WHERE player = $1";

    /// <summary>One row if the account exists: the time, and the state of the latest order, if there is one.</summary>
    public const string State =
        """
        SELECT now(), CASE WHEN finished_at IS NULL THEN due_at END, by_operator, cool_down_until
        FROM accounts AS a LEFT JOIN teleports AS t ON t.player = a.player WHERE a.player = $1
        """;

    public const string SaveByPlayer =
        $"""
        INSERT INTO teleports (player, id, by_operator, due_at, cool_down_until) VALUES ($1, $2, false, $3, $4)
        {Replace}, cool_down_until = excluded.cool_down_until
        """;

    /// <summary>Writes and returns nothing if the account does not exist.</summary>
    public const string SaveByOperator =
        $"""
        INSERT INTO teleports (player, id, x, y, z, by_operator, due_at)
        SELECT player, $2::INT8, $3::FLOAT8, $4::FLOAT8, $5::FLOAT8, true, now() FROM accounts WHERE player = $1
        {Replace} RETURNING {Order}
        """;

    private const string Order = "id, x, y, z, by_operator, due_at, finished_at";

    private const string Replace =
        """
        ON CONFLICT (player) DO UPDATE SET id = excluded.id, x = excluded.x, y = excluded.y, z = excluded.z, by_operator = excluded.by_operator,
            due_at = excluded.due_at, finished_at = NULL
        """;
}
