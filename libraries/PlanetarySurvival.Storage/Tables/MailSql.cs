namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>player_mail</c>. A mail is delivered once <c>players.mail_number</c> has reached its number.</summary>
public static class MailSql
{
    public const string PendingAmong =
        """
        SELECT player, number, saved, items FROM (
            SELECT m.player, m.number, coalesce(p.mail_number, 0) AS saved, m.items, row_number() OVER (PARTITION BY m.player ORDER BY m.number) AS place
            FROM player_mail AS m JOIN players AS p ON p.player = m.player
            WHERE m.player = ANY($1) AND m.number > coalesce(p.mail_number, 0)
        ) AS pending WHERE place <= 32 ORDER BY player, number
        """;

    public const string OfPlayer = $"{Select} WHERE m.player = $1 ORDER BY m.number";

    public const string Find = $"{Select} WHERE m.player = $1 AND m.mail_key = $2";

    /// <summary>One row if the account exists: the time, the highest number that the player has had, and how much mail is pending.</summary>
    public const string State =
        """
        SELECT now(), greatest(coalesce((SELECT max(number) FROM player_mail WHERE player = $1), 0), coalesce(p.mail_number, 0)),
            (SELECT count(*) FROM player_mail WHERE player = $1 AND number > coalesce(p.mail_number, 0))
        FROM accounts AS a LEFT JOIN players AS p ON p.player = a.player WHERE a.player = $1
        """;

    public const string Add = "INSERT INTO player_mail (player, number, mail_key, items, sent_at) VALUES ($1, $2, $3, $4, now())";

    public const string DeleteOfPlayer = "DELETE FROM player_mail WHERE player = $1";

    private const string Select =
        "SELECT m.mail_key, m.items, m.sent_at, m.number <= coalesce(p.mail_number, 0) FROM player_mail AS m LEFT JOIN players AS p ON p.player = m.player";
}
