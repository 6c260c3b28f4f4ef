namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>mutes</c>.</summary>
public static class MutesSql
{
    public const string MutedAmong = "SELECT player FROM mutes WHERE player = ANY($1) AND until > now()";
    public const string Latest = "SELECT until, reason FROM mutes WHERE player = $1";
    public const string Lift = "DELETE FROM mutes WHERE player = $1 AND until > now()";
    public const string All = "SELECT name, until, reason, m.player FROM mutes AS m JOIN accounts AS a ON a.player = m.player WHERE until > now() ORDER BY 1";

    /// <summary>Writes nothing if the account does not exist.</summary>
    public const string Save =
        """
        INSERT INTO mutes (player, until, reason) SELECT player, $2::TIMESTAMPTZ, $3::TEXT FROM accounts WHERE player = $1
        ON CONFLICT (player) DO UPDATE SET until = excluded.until, reason = excluded.reason
        """;
}
