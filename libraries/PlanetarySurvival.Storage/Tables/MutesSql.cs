namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>mutes</c>.</summary>
public static class MutesSql
{
    public const string MutedAmong = "SELECT player FROM mutes WHERE player = ANY($1) AND until > now()";
    public const string Latest = "SELECT until, reason FROM mutes WHERE player = $1";
    public const string Lift = "DELETE FROM mutes WHERE player = $1 AND until > now()";

    /// <summary>The name is null for a deleted player.</summary>
    public const string All =
        """
        SELECT name, until, reason, m.player FROM mutes AS m LEFT JOIN accounts AS a ON a.player = m.player
        WHERE until > now() ORDER BY 1
        """;

    /// <summary>Those of deleted players that ended before $1, and not before $2.</summary>
    public const string DeleteOfDeleted =
        "DELETE FROM mutes WHERE until < $1 AND until >= $2 AND NOT EXISTS (SELECT 1 FROM accounts AS a WHERE a.player = mutes.player)";

    /// <summary>Writes nothing if the account does not exist.</summary>
    public const string Save =
        """
        INSERT INTO mutes (player, until, reason) SELECT player, $2::TIMESTAMPTZ, $3::TEXT FROM accounts WHERE player = $1
        ON CONFLICT (player) DO UPDATE SET until = excluded.until, reason = excluded.reason
        """;
}
