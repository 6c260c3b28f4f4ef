using System.Diagnostics.CodeAnalysis;
using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>The keys of operators and programs in the database. All methods throw what the database throws.</summary>
public static class ApiKeyRows
{
    /// <summary>The longest that a key is good for.</summary>
    public static readonly TimeSpan LifetimeMax = TimeSpan.FromDays(365);

    /// <summary>So long before a key expires, the gateway and <c>ops key list</c> warn of it.</summary>
    public static readonly TimeSpan WarningTime = TimeSpan.FromDays(14);

    /// <summary>What <see cref="IsName"/> asks for, for error messages.</summary>
    public const string NameRule = "identify the key's owner in 1 to 64 characters, without control characters";

    private const string Use =
        """
        SELECT name, role, coalesce(used_at < now() - INTERVAL '1 minute', true) FROM api_keys
        WHERE id = $1 AND expires_at > now() AND secret = $2
        """;

    /// <summary>Whether a key may have this name.</summary>
    public static bool IsName([NotNullWhen(true)] string? name) => name is { Length: <= 64 } && !string.IsNullOrWhiteSpace(name) && !name.Any(char.IsControl);

    /// <summary>Makes a key.</summary>
    public static async Task<ApiKey> CreateAsync(
        NpgsqlDataSource database, string name, OperatorRole role, TimeSpan lifetime, CancellationToken cancellation)
    {
        // It expires by the database's clock, so this machine's must not count.
        var now = (await database.ReadRowsAsync("SELECT now()", [], row => row.GetDateTime(0), cancellation))[0];
        var key = ApiKey.Draw();
        await database.ChangeRowsAsync(
            "INSERT INTO api_keys (id, name, role, secret, expires_at) VALUES ($1, $2, $3, $4, $5)",
            [key.Id, name, $"{role}", key.Hash, now + lifetime], cancellation);
        return key;
    }

    /// <summary>Replaces a key's secret at once; null if there is no such key, or it has run out.</summary>
    public static async Task<ApiKey?> RotateAsync(NpgsqlDataSource database, string id, CancellationToken cancellation)
    {
        var key = ApiKey.Draw(id);
        return await database.ChangeRowsAsync(
            "UPDATE api_keys SET former = NULL, secret = $2, made_at = now() WHERE id = $1 AND expires_at > now()", [id, key.Hash],
            cancellation) > 0 ? key : null;
    }

    /// <summary>Takes a key away at once. False if there is none.</summary>
    public static async Task<bool> RemoveAsync(NpgsqlDataSource database, string id, CancellationToken cancellation) =>
        await database.ChangeRowsAsync("DELETE FROM api_keys WHERE id = $1", [id], cancellation) > 0;

    /// <summary>Whose key it is and what it lets do; null if it is not good (any more).</summary>
    public static Task<(string Name, OperatorRole Role)?> UseAsync(NpgsqlDataSource database, ApiKey key, CancellationToken cancellation) =>
        database.RunSerializableAsync<(string, OperatorRole)?>(async (connection, token) =>
        {
            var rows = await connection.ReadRowsAsync(
                Use, [key.Id, key.Hash], row => (row.GetString(0), row.GetString(1), row.GetBoolean(2)), token);
            if (rows is not [var (name, roleName, isStale)] || !Enum.TryParse<OperatorRole>(roleName, out var role))
                return null;

            // Only once a minute, or concurrent calls with one key would all conflict.
            await using var note = connection.Command("UPDATE api_keys SET used_at = now() WHERE id = $1", key.Id);
            if (isStale)
                await note.ExecuteNonQueryAsync(token);
            return (name, role);
        }, cancellation);

    /// <summary>All keys, the oldest first.</summary>
    public static Task<List<ApiKeyRow>> ListAsync(NpgsqlDataSource database, CancellationToken cancellation) =>
        database.RunSerializableAsync(async (connection, token) =>
        {
            await using var command = connection.Command("SELECT id, name, role, made_at, expires_at, used_at FROM api_keys ORDER BY made_at, id");
            await using var reader = await command.ExecuteReaderAsync(token);
            var keys = new List<ApiKeyRow>();
            while (await reader.ReadAsync(token))
            {
                keys.Add(new ApiKeyRow(
                    reader.GetString(0), reader.GetString(1), reader.GetString(2), reader.GetDateTime(3), reader.GetDateTime(4),
                    reader.IsDBNull(5) ? null : reader.GetDateTime(5)));
            }

            return keys;
        }, cancellation);
}

/// <summary>An API key without its secret.</summary>
/// <param name="Id">The key id: the hex digits after <c>psk_</c>.</param>
/// <param name="Name">The key's owner.</param>
/// <param name="Role">The key's role: Shop, Service, Operator or Admin.</param>
/// <param name="MadeAt">When the current secret was created.</param>
/// <param name="ExpiresAt">When the key expires.</param>
/// <param name="UsedAt">When the key was last used, to within a minute; null if never.</param>
public sealed record ApiKeyRow(string Id, string Name, string Role, DateTime MadeAt, DateTime ExpiresAt, DateTime? UsedAt);
