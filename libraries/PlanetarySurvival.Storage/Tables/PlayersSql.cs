namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>players</c>.</summary>
public static class PlayersSql
{
    public const string TakeOver = "UPDATE players SET region = $3, online_incarnation = $4 WHERE player = $1 AND epoch <= $2";
    public const string Insert = "INSERT INTO players (player, epoch, session, inventory, online_incarnation, updated_at) VALUES ($1, 1, $2, $3, $4, now())";
    public const string BeginSession = "UPDATE players SET session = $2, online_incarnation = $3, updated_at = now() WHERE player = $1";
    public const string Region = "SELECT region FROM players WHERE player = $1 AND region IS NOT NULL";
    public const string Extension = "SELECT extension FROM players WHERE player = $1 AND extension IS NOT NULL";
    public const string Load =
        "SELECT epoch, session, x, y, z, inventory, region, experience, technologies, extension, flight FROM players WHERE player = $1";

    public const string Save =
        """
        UPDATE players SET epoch = $2, session = $3, x = $4, y = $5, z = $6, region = $7, inventory = $8, online_incarnation = $9,
            experience = $10, technologies = $11, extension = $12, mail_number = $13, flight = $14, updated_at = now()
        WHERE player = $1 AND epoch <= $2
        """;

    /// <summary>Those of some players who have played since a time, or have a friend who has.</summary>
    public const string ActiveAmong =
        """
        SELECT player FROM players WHERE player = ANY($1) AND updated_at >= $2
        UNION SELECT f.player FROM friends AS f JOIN players AS p ON p.player = f.friend WHERE f.player = ANY($1) AND p.updated_at >= $2
        """;

    public const string ByExperience =
        """
        SELECT p.player, p.experience FROM players AS p JOIN accounts AS a ON a.player = p.player
        WHERE p.experience > 0 ORDER BY p.experience DESC, p.player DESC LIMIT $1
        """;

    public static readonly TableScan Contents = new("players", ["player"], "inventory, technologies");

    public static readonly TableScan Extensions = new("players", ["player"], "extension");
}
