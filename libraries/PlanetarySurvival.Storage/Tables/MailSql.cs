namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>player_mail</c>. A mail is delivered once <c>players.mail_number</c> has reached its number.</summary>
public static class MailSql
{
    /// <summary>The lateral join seeks from each player's cursor, so delivered mail is not read.</summary>
    public const string PendingAmong =
        """
        SELECT p.player, m.number, p.saved, m.items, m.mail_key, m.sent_at
        FROM (SELECT player, coalesce(mail_number, 0) AS saved FROM players WHERE player = ANY($1)) AS p,
        LATERAL (
            SELECT number, items, mail_key, sent_at FROM player_mail WHERE player = p.player AND number > p.saved ORDER BY number LIMIT 32
        ) AS m ORDER BY p.player, m.number
        """;

    /// <summary>The items that wait for some players, who need never have logged in.</summary>
    public const string PendingItems =
        """
        SELECT m.items FROM (
            SELECT a.player, coalesce(s.mail_number, 0) AS saved FROM accounts AS a LEFT JOIN players AS s ON s.player = a.player
            WHERE a.player = ANY($1)
        ) AS p, LATERAL (SELECT items FROM player_mail WHERE player = p.player AND number > p.saved ORDER BY number LIMIT 100000) AS m
        """;

    /// <summary>The mail of some players from a number on, with the columns of <see cref="Import"/>.</summary>
    public const string Export = "SELECT player, number, mail_key, items, sent_at FROM player_mail WHERE player = ANY($1) AND number >= $2";

    /// <summary>Writes a row back that the database may have lost. It writes nothing if the account does not exist.</summary>
    public const string Import =
        """
        INSERT INTO player_mail (player, number, mail_key, items, sent_at)
        SELECT player, $2::INT8, $3::TEXT, $4::BYTEA, $5::TIMESTAMPTZ FROM accounts WHERE player = $1 ON CONFLICT DO NOTHING
        """;

    public const string DeleteDelivered =
        "DELETE FROM player_mail WHERE player = $1 AND number < $2 AND number <= (SELECT mail_number FROM players WHERE player = $1)";

    public const string Any = "SELECT player FROM player_mail LIMIT 1";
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

    /// <summary>No mail that is sent from a time on has a lower number.</summary>
    public static long NumberAt(DateTime time) => (time - DateTime.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;

    private const string Select =
        "SELECT m.mail_key, m.items, m.sent_at, m.number <= coalesce(p.mail_number, 0) FROM player_mail AS m LEFT JOIN players AS p ON p.player = m.player";
}
