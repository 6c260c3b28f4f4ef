using System.Buffers;
using System.Buffers.Text;
using System.Security.Cryptography;

namespace PlanetarySurvival.Gateway.Tokens;

/// <summary>What renews a login without the password: the number of the login, and 256 random bits. Never logged.</summary>
internal sealed record RefreshToken(Guid Login, byte[] Secret)
{
    private const int LoginBytes = 16;
    private const int SecretBytes = 32;

    /// <summary>As clients have it: 64 characters of Base64url.</summary>
    public string Text => Base64Url.EncodeToString([.. Login.ToByteArray(), .. Secret]);

    /// <summary>As the database has it. The secret is random, so nobody can guess it from there.</summary>
    public byte[] Hash => SHA256.HashData(Secret);

    /// <summary>The next one of a login.</summary>
    public static RefreshToken Draw(Guid login) => new(login, RandomNumberGenerator.GetBytes(SecretBytes));

    /// <summary>Null for what is none.</summary>
    public static RefreshToken? Of(string? text)
    {
        var bytes = new byte[LoginBytes + SecretBytes];
        return Base64Url.DecodeFromChars(text, bytes, out _, out var length) == OperationStatus.Done && length == bytes.Length
            ? new RefreshToken(new Guid(bytes.AsSpan(0, LoginBytes)), bytes[LoginBytes..])
            : null;
    }
}
