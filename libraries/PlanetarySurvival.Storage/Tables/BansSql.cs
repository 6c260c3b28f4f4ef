namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>bans</c>.</summary>
public static class BansSql
{
    public const string IsBanned = "SELECT player FROM bans WHERE player = $1 AND until > now()";
    public const string Save = "INSERT INTO bans (player, until, reason) VALUES ($1, $2, $3) ON CONFLICT (player) DO UPDATE SET until = $2, reason = $3";
    public const string Lift = "DELETE FROM bans WHERE player = $1 AND until > now()";
    public const string Current = "SELECT until, reason FROM bans WHERE player = $1 AND until > now()";
    public const string All = "SELECT name, until, reason, bans.player FROM bans JOIN accounts ON accounts.player = bans.player WHERE until > now() ORDER BY 1";
}
