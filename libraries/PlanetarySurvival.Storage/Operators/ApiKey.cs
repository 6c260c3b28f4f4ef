using System.Buffers;
using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace PlanetarySurvival.Storage;

/// <summary>
/// What an operator or a program shows to the gateway: <c>psk_</c>, twelve hex digits that name the key, and 256 random bits. Whoever finds one in a text knows
/// by its beginning what it is. Never logged; the database has a hash.
/// </summary>
/// <param name="Id">Names the key; no secret.</param>
/// <param name="Secret">32 random bytes.</param>
public sealed record ApiKey(string Id, byte[] Secret)
{
    /// <summary>How each begins.</summary>
    public const string Prefix = "psk_";

    private const int IdBytes = 6;
    private const int SecretBytes = 32;

    /// <summary>As its holder has it.</summary>
    public string Text => $"{Prefix}{Id}_{Base64Url.EncodeToString(Secret)}";

    /// <summary>As the database has it. The secret is random, so nobody can guess it from there.</summary>
    public byte[] Hash => SHA256.HashData(Secret);

    /// <summary>A new secret for a key, or a new key.</summary>
    public static ApiKey Draw(string? id = null) =>
        new(id ?? Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(IdBytes)), RandomNumberGenerator.GetBytes(SecretBytes));

    /// <summary>The admin key that <c>ops</c> uses against a local run. A gateway accepts it only in Development and only from its own machine.</summary>
    public static ApiKey OfLocalRun(string meshSecret) => new(
        new string('0', 2 * IdBytes), HMACSHA256.HashData(Encoding.UTF8.GetBytes(meshSecret), "planetary-survival local operator 1"u8));

    /// <summary>Null for what is none.</summary>
    public static ApiKey? Of(string? text)
    {
        const int secretAt = 4 + 2 * IdBytes + 1;
        if (text is null || text.Length < secretAt || !text.StartsWith(Prefix, StringComparison.Ordinal) || text[secretAt - 1] != '_')
            return null;

        var id = text[Prefix.Length..(secretAt - 1)];
        var secret = new byte[SecretBytes];
        return id.All(char.IsAsciiHexDigitLower) &&
            Base64Url.DecodeFromChars(text.AsSpan(secretAt), secret, out _, out var length) == OperationStatus.Done && length == SecretBytes
            ? new ApiKey(id, secret)
            : null;
    }

    /// <summary>The id in whatever names a key: the id, <c>psk_ID</c> or the whole key. It never contains the secret, so it may be logged.</summary>
    public static string IdOf(string text)
    {
        var id = text.Trim().ToLowerInvariant();
        id = id.StartsWith(Prefix, StringComparison.Ordinal) ? id[Prefix.Length..] : id;
        return id[..Math.Min(id.Length, 2 * IdBytes)];
    }

    /// <summary>Says only which key it is, so that no log ever shows one.</summary>
    public override string ToString() => Prefix + Id;
}
