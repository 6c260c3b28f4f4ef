using System.Security.Cryptography;
using System.Text;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Storage;

/// <summary>
/// Seals what would let others in: the hashes of passwords, and the keys that sign tokens. Whoever reads the database or a backup of it can do nothing with
/// them. The first of several keys seals, all of them open. Each secret opens only in the row that it was sealed for.
/// </summary>
/// <remarks>
/// In the column stands <c>v1:KEY:BODY</c>. KEY are 8 hex digits that follow from the key. BODY is in Base64:
/// <code>
/// offset  size  field
///      0    12  Nonce   random
///     12    16  Tag     of AES-256-GCM; covers the column and the row, too
///     28     n  the secret, sealed
/// </code></remarks>
public sealed class AccountSeal
{
    private const int KeyLengthMin = 32;
    private const int NonceSize = 12;
    private const int TagSize = 16;
    private const string Version = "v1";
    private volatile (string Id, byte[] Key)[] _keys = [];

    private AccountSeal()
    {
    }

    /// <summary>What is asked of keys, for who gave others.</summary>
    public const string Rule = "one or more keys of at least 32 characters each, newest first, separated by commas or line breaks";

    /// <summary>The ids of the keys, the newest first. They are no secret.</summary>
    public string KeyIds => string.Join(", ", Ids);

    /// <summary>The same as a list.</summary>
    public IEnumerable<string> Ids => _keys.Select(key => key.Id);

    /// <summary>Takes keys as they are configured; null if they break the <see cref="Rule"/>.</summary>
    public static AccountSeal? Of(string? keys) => new AccountSeal() is var seal && seal.TryReplaceKeys(keys) ? seal : null;

    /// <summary>Goes on with other keys, also while it is in use. False, and nothing changes, if they break the <see cref="Rule"/>.</summary>
    public bool TryReplaceKeys(string? keys)
    {
        // Release 0.9 split at commas only, so it read several lines as one key. That key still opens what it sealed, and is the only reading of
        // wrapped Base64.
        string[] all = [.. Checked(Split(keys)).Union(Checked((keys ?? "").Split(',', StringSplitOptions.TrimEntries)))];
        if (all.Length == 0)
            return false;

        _keys = [.. all.Select(key => (Derive(key, "id", 4), Convert.FromHexString(Derive(key, "key", 32))))];
        return true;
    }

    /// <summary>Whether the newest key has sealed it.</summary>
    public bool IsNewest(string stored) => stored.StartsWith($"{Version}:{_keys[0].Id}:", StringComparison.Ordinal);

    /// <summary>Whether one of the keys has sealed it.</summary>
    public bool IsKnown(string stored) => stored.Split(':') is [Version, var id, _] && _keys.Any(key => key.Id == id);

    /// <summary>Seals the hash of a player's password with the newest key.</summary>
    public string Seal(long player, string hash) => Seal(Row(player), hash);

    /// <summary>Seals the private half of a key that signs tokens.</summary>
    public string Seal(Guid tokenKey, string pem) => Seal(Row(tokenKey), pem);

    /// <summary>
    /// The hash in a player's row. One from before they were sealed is returned as it is. Throws <see cref="CryptographicException"/>, which names the player
    /// and the reason, if it does not open.
    /// </summary>
    public string Open(long player, string stored) => stored.StartsWith('$') ? stored : Open(Row(player), $"The password of player {player:x16}", stored);

    /// <summary>The private half of a key that signs tokens. Throws <see cref="CryptographicException"/> with the reason if it does not open.</summary>
    public string Open(Guid tokenKey, string stored) => Open(Row(tokenKey), $"The token key {tokenKey:n}", stored);

    private static string[] Split(string? keys)
    {
        const StringSplitOptions tidy = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;
        var lines = SecretText.Trim(keys).Split(['\r', '\n'], tidy).Where(line => !line.StartsWith('#'));

        // A comma may end a line, but an empty entry is refused: it may be a variable that was not set.
        return string.Join('\n', lines).Replace(",\n", ",", StringComparison.Ordinal).Split([',', '\n'], StringSplitOptions.TrimEntries);
    }

    private static string[] Checked(string[] keys) => keys.All(key => key.Length >= KeyLengthMin) ? keys : [];

    private string Seal(byte[] row, string secret)
    {
        var plain = Encoding.UTF8.GetBytes(secret);
        var body = new byte[NonceSize + TagSize + plain.Length];
        RandomNumberGenerator.Fill(body.AsSpan(0, NonceSize));
        var (id, key) = _keys[0];
        using var aes = new AesGcm(key, TagSize);
        aes.Encrypt(body.AsSpan(0, NonceSize), plain, body.AsSpan(NonceSize + TagSize), body.AsSpan(NonceSize, TagSize), row);
        return $"{Version}:{id}:{Convert.ToBase64String(body)}";
    }

    private string Open(byte[] row, string name, string stored)
    {
        var body = new byte[stored.Length];
        if (stored.Split(':') is not [Version, var id, var text] || !Convert.TryFromBase64String(text, body, out var length) || length < NonceSize + TagSize)
            throw new CryptographicException($"{name} is not in the encrypted format.");
        if (Array.Find(_keys, known => known.Id == id).Key is not { } key)
            throw new CryptographicException($"{name} is encrypted with the key {id}, which is not among the configured keys.");

        var plain = new byte[length - NonceSize - TagSize];
        using var aes = new AesGcm(key, TagSize);
        try
        {
            aes.Decrypt(body.AsSpan(0, NonceSize), body.AsSpan(NonceSize + TagSize, plain.Length), body.AsSpan(NonceSize, TagSize), plain, row);
        }
        catch (AuthenticationTagMismatchException problem)
        {
            throw new CryptographicException($"{name} cannot be decrypted: it was modified, or copied from another row.", problem);
        }

        return Encoding.UTF8.GetString(plain);
    }

    private static byte[] Row(long player) => Encoding.UTF8.GetBytes($"accounts.password {player:x16}");

    private static byte[] Row(Guid tokenKey) => Encoding.UTF8.GetBytes($"token_keys.private_key {tokenKey:n}");

    private static string Derive(string key, string purpose, int length) => Convert.ToHexStringLower(HKDF.DeriveKey(
        HashAlgorithmName.SHA256, Encoding.UTF8.GetBytes(key), length, info: Encoding.UTF8.GetBytes($"planetary-survival passwords 1 {purpose}")));
}
