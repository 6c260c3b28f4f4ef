namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>logins</c>.</summary>
public static class LoginsSql
{
    public const string DeleteOfPlayer = "DELETE FROM logins WHERE player = $1";
    public const string Insert = "INSERT INTO logins (id, player, secret, expires_at) VALUES ($1, $2, $3, now() + INTERVAL '30 days')";
    public const string Revoke = "DELETE FROM logins WHERE id = $1 AND expires_at > now() RETURNING player";
    public const string Delete = "DELETE FROM logins WHERE id = $1";

    public const string DeleteExpired = "DELETE FROM logins WHERE id IN (SELECT id FROM logins WHERE expires_at < $1 LIMIT 1000)";

    public const string CleanUp =
        "DELETE FROM logins WHERE player = $1 AND id NOT IN (SELECT id FROM logins WHERE player = $1 ORDER BY renewed_at DESC LIMIT $2)";

    // The half minute is counted from the first time, however often it is asked again.
    public const string Renew =
        """
        UPDATE logins SET secret = $3, former = $2, renewed_at = CASE WHEN secret = $2 THEN now() ELSE renewed_at END
        FROM accounts WHERE accounts.player = logins.player AND id = $1 AND expires_at > now()
            AND (secret = $2 OR (former = $2 AND renewed_at > now() - INTERVAL '30 seconds'))
        RETURNING logins.player, name
        """;
}
