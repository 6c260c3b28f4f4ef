using System.Security.Cryptography;
using System.Text;
using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>
/// The names and identities that a banned or muted player has given up, each as a hash, so that the sanction stays with them. All methods
/// work in the connection's transaction, and throw what the database throws.
/// </summary>
public static class SanctionKeys
{
    /// <summary>Deletes the keys whose sanctions had ended by a time.</summary>
    public const string DeleteEnded =
        """
        DELETE FROM sanction_keys WHERE NOT EXISTS (SELECT 1 FROM bans AS b WHERE b.player = sanction_keys.player AND until >= $1)
            AND NOT EXISTS (SELECT 1 FROM mutes AS m WHERE m.player = sanction_keys.player AND until >= $1)
        """;

    private const string InForce =
        """
        SELECT player FROM bans WHERE player = ANY($1) AND until > now()
        UNION SELECT player FROM mutes WHERE player = ANY($1) AND until > now()
        """;

    private const string Find = "SELECT player FROM sanction_keys WHERE hash = $1";
    private const string Delete = "DELETE FROM sanction_keys WHERE hash = $1";

    private const string Insert =
        "INSERT INTO sanction_keys (hash, player) SELECT unnest($1::BYTEA[]), $2::INT8 ON CONFLICT (hash, player) DO NOTHING";

    private const string InheritMute =
        """
        INSERT INTO mutes (player, until, reason)
        SELECT $2::INT8, until, reason FROM mutes WHERE player = ANY($1) AND until > now() ORDER BY until DESC LIMIT 1
        ON CONFLICT (player) DO UPDATE SET until = excluded.until, reason = excluded.reason WHERE mutes.until < excluded.until
        """;

    public static byte[] OfName(string nameKey) => Hash($"name\n{nameKey}");

    public static byte[] OfIdentity(string provider, string issuer, string subject) => Hash($"identity\n{provider}\n{issuer}\n{subject}");

    /// <summary>Remembers what a player is giving up, if a sanction of it is in force.</summary>
    public static async Task KeepAsync(
        NpgsqlConnection connection, long player, IEnumerable<PlayerIdentity> identities, string? nameKey, CancellationToken cancellation)
    {
        if (await connection.ReadRowsAsync(InForce, [new[] { player }], _ => true, cancellation) is [])
            return;

        var keys = identities.Select(one => OfIdentity(one.Provider, one.Issuer, one.Subject));
        await using var insert = connection.Command(Insert, (nameKey is null ? keys : keys.Append(OfName(nameKey))).ToArray(), player);
        await insert.ExecuteNonQueryAsync(cancellation);
    }

    /// <summary>The players who have had a key, and whose ban or mute is in force.</summary>
    public static async Task<long[]> HoldersAsync(NpgsqlConnection connection, byte[] key, CancellationToken cancellation) =>
        await connection.ReadRowsAsync(Find, [key], row => row.GetInt64(0), cancellation) is [_, ..] players
            ? [.. await connection.ReadRowsAsync(InForce, [players.ToArray()], row => row.GetInt64(0), cancellation)]
            : [];

    /// <summary>Gives a player the longest mute of a key's holders. The player carries the key from then on.</summary>
    public static async Task InheritMuteAsync(
        NpgsqlConnection connection, byte[] key, long[] holders, long player, CancellationToken cancellation)
    {
        await using var batch = new NpgsqlBatch(connection);
        batch.BatchCommands.Add(Commands.ForBatch(InheritMute, holders, player));
        batch.BatchCommands.Add(Commands.ForBatch(Delete, [key]));
        await batch.ExecuteNonQueryAsync(cancellation);
    }

    private static byte[] Hash(string text) => SHA256.HashData(Encoding.UTF8.GetBytes(text))[..16];
}
