namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>accounts</c>.</summary>
public static class AccountsSql
{
    /// <summary>The password column of an account without a password. Every release reads it as an unencrypted hash that matches nothing.</summary>
    public const string NoPassword = "$none";

    public const string Any = "SELECT player FROM accounts LIMIT 1";
    public const string ByName = "SELECT player, name, password FROM accounts WHERE name_key = $1";
    public const string IdByName = "SELECT player FROM accounts WHERE name_key = $1";
    public const string SetPassword = "UPDATE accounts SET password = $2 WHERE player = $1";
    public const string Names = "SELECT player, name FROM accounts WHERE player = ANY($1)";
    public const string Password = "SELECT password FROM accounts WHERE player = $1";
    public const string PageOfIds = "SELECT player FROM accounts WHERE player > $1 ORDER BY player LIMIT 500";
    public const string PageOfPasswords = "SELECT player, password FROM accounts WHERE player > $1 ORDER BY player LIMIT 500";
    public const string ReplacePassword = "UPDATE accounts SET password = $3 WHERE player = $1 AND password = $2";
    public const string KeysInUse = "SELECT substring(password, 4, 8), count(*) FROM accounts WHERE password LIKE 'v1:%' GROUP BY 1 ORDER BY 1";

    public const string NextSession =
        """
        UPDATE accounts SET session = session + 1, ticket_client = $2
        WHERE player = $1 AND (session <= $3 OR ticket_client = $2) RETURNING session
        """;

    public const string Insert =
        """
        INSERT INTO accounts (player, name, name_key, password) VALUES ($1, $2, $3, $4)
        ON CONFLICT (name_key) DO NOTHING RETURNING player
        """;
}
