namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>logins</c>.</summary>
public static class LoginsSql
{
    public const string DeleteOfPlayer = "DELETE FROM logins WHERE player = $1";
    public const string DeleteOthersOfPlayer = "DELETE FROM logins WHERE player = $1 AND id <> $2";
    public const string Insert = "INSERT INTO logins (id, player, secret, expires_at) VALUES ($1, $2, $3, now() + INTERVAL '30 days')";
    public const string Delete = "DELETE FROM logins WHERE id = $1";
    public const string DeleteAll = "DELETE FROM logins WHERE true";
    public const string LiveAmong = $"SELECT id, player FROM logins WHERE id = ANY($1) AND {IsLive}";

    public static readonly string DeleteExpired = Retention.DeleteOldest("logins", "id", "expires_at", "1000");

    public const string CleanUp =
        "DELETE FROM logins WHERE player = $1 AND id NOT IN (SELECT id FROM logins WHERE player = $1 ORDER BY renewed_at DESC LIMIT $2)";

    /// <summary>The last column says whether the first exchange of the former secret was within the last 30 s.</summary>
    public const string Read =
        $"""
        SELECT logins.player, name, secret, former, successors, retry,
            renewed_at > now() - INTERVAL '30 seconds' AND renewed_at < now() + INTERVAL '30 seconds'
        FROM logins JOIN accounts ON accounts.player = logins.player WHERE id = $1 AND {IsLive}
        """;

    public const string Renew = "UPDATE logins SET secret = $2, former = $3, successors = $4, retry = $5, renewed_at = now() WHERE id = $1";
    public const string Repeat = "UPDATE logins SET secret = $2, successors = $3 WHERE id = $1";

    private const string IsLive = "expires_at > now()";
}
