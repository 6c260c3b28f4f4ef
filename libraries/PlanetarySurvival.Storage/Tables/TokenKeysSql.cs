namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>token_keys</c>.</summary>
public static class TokenKeysSql
{
    public const string NewestFirst = "SELECT id, private_key, made_at FROM token_keys ORDER BY made_at DESC";
    public const string Insert = "INSERT INTO token_keys (id, private_key, made_at) VALUES ($1, $2, $3)";
    public const string DeleteOlder = "DELETE FROM token_keys WHERE made_at < $1";
    public const string DeleteAll = "DELETE FROM token_keys WHERE true";
}
