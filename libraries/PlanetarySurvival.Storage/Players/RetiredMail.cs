using System.Security.Cryptography;
using System.Text;
using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>
/// Remembers the keys of a deleted player's grants, each as a hash together with the name. A shop that repeats such a call must not reach
/// whoever has taken the name since. All methods throw what the database throws.
/// </summary>
public static class RetiredMail
{
    internal const string Keys =
        "SELECT a.name_key, m.mail_key FROM player_mail AS m JOIN accounts AS a ON a.player = m.player WHERE m.player = $1";

    private const string Find = "SELECT 1 FROM retired_mail WHERE hash = $1";
    private const string Insert = "INSERT INTO retired_mail (hash) SELECT unnest($1::BYTEA[]) ON CONFLICT (hash) DO NOTHING";

    /// <summary>The hashes of an account's grants. Its id counts as a name too, because anybody can register those digits.</summary>
    public static async Task<byte[][]> HashesOfAsync(NpgsqlConnection connection, long player, CancellationToken cancellation)
    {
        var grants = await connection.ReadRowsAsync(Keys, [player], row => (Name: row.GetString(0), Key: row.GetString(1)), cancellation);
        return [.. grants.SelectMany(grant => new[] { Hash(grant.Name, grant.Key), Hash($"{player:x16}", grant.Key) })];
    }

    public static NpgsqlBatchCommand Add(byte[][] hashes) => Commands.ForBatch(Insert, [hashes]);

    public static async Task<bool> ContainsAsync(NpgsqlConnection connection, string nameKey, string key, CancellationToken cancellation) =>
        await SchemaStep.Aging.IsAppliedAsync(connection, cancellation) &&
        await connection.ReadRowsAsync(Find, [Hash(nameKey, key)], _ => true, cancellation) is [_];

    private static byte[] Hash(string nameKey, string key) => SHA256.HashData(Encoding.UTF8.GetBytes($"{nameKey}/{key}"))[..16];
}
