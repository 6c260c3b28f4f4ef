namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>bans</c>.</summary>
public static class BansSql
{
    public const string IsBanned = "SELECT player FROM bans WHERE player = $1 AND until > now()";
    public const string Save = "INSERT INTO bans (player, until, reason) VALUES ($1, $2, $3) ON CONFLICT (player) DO UPDATE SET until = $2, reason = $3";
    public const string Lift = "DELETE FROM bans WHERE player = $1 AND until > now()";
    public const string Among = "SELECT player, until, reason FROM bans WHERE player = ANY($1) AND until > now()";

    /// <summary>The name is null for a deleted player.</summary>
    public const string All =
        "SELECT name, until, reason, b.player FROM bans AS b LEFT JOIN accounts AS a ON a.player = b.player WHERE until > now() ORDER BY 1";

    /// <summary>Those of deleted players that ended before $1, and not before $2.</summary>
    public const string DeleteOfDeleted =
        "DELETE FROM bans WHERE until < $1 AND until >= $2 AND NOT EXISTS (SELECT 1 FROM accounts AS a WHERE a.player = bans.player)";
}
