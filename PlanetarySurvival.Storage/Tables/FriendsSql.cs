namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>friends</c>.</summary>
public static class FriendsSql
{
    public const string Ids = "SELECT friend FROM friends WHERE player = $1";
    public const string Names = "SELECT name FROM friends JOIN accounts ON accounts.player = friend WHERE friends.player = $1 ORDER BY name_key";
    public const string Insert = "INSERT INTO friends (player, friend) VALUES ($1, $2) ON CONFLICT (player, friend) DO NOTHING";
    public const string Count = "SELECT count(*) FROM friends WHERE player = $1";
    public const string Delete = "DELETE FROM friends WHERE player = $1 AND friend = $2";
    public const string DeleteByName = "DELETE FROM friends WHERE player = $1 AND friend IN (SELECT player FROM accounts WHERE name_key = $2)";
}
