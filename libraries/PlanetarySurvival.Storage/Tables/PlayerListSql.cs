namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>friends</c> and <c>blocks</c>, in which a player lists other players.</summary>
public sealed class PlayerListSql
{
    public static readonly PlayerListSql Friends = new("friends", "friend");
    public static readonly PlayerListSql Blocks = new("blocks", "blocked");

    /// <summary>The friends of player $1: name, id, and whether that one has the player as a friend too.</summary>
    public const string FriendDetails =
        """
        SELECT name, friend, EXISTS (SELECT 1 FROM friends AS back WHERE back.player = own.friend AND back.friend = own.player)
        FROM friends AS own JOIN accounts ON accounts.player = friend WHERE own.player = $1 ORDER BY name_key
        """;

    private PlayerListSql(string table, string other)
    {
        OfPlayers = $"SELECT player, {other} FROM {table} WHERE player = ANY($1)";
        Names = $"SELECT name FROM {table} JOIN accounts ON accounts.player = {other} WHERE {table}.player = $1 ORDER BY name_key";
        Insert = $"INSERT INTO {table} (player, {other}) VALUES ($1, $2) ON CONFLICT (player, {other}) DO NOTHING";
        Count = $"SELECT count(*) FROM {table} WHERE player = $1";
        Delete = $"DELETE FROM {table} WHERE player = $1 AND {other} = $2";
        DeleteByName = $"DELETE FROM {table} WHERE player = $1 AND {other} IN (SELECT player FROM accounts WHERE name_key = $2)";
    }

    public string OfPlayers { get; }

    public string Names { get; }

    public string Insert { get; }

    public string Count { get; }

    public string Delete { get; }

    public string DeleteByName { get; }
}
