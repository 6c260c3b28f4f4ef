using System.Security.Cryptography;

namespace PlanetarySurvival.Contracts.Transport;

/// <summary>All cryptography that a client runs. By default it is .NET's, which needs OpenSSL on Linux.</summary>
internal class ClientCryptography
{
    /// <summary>The size of a hash and of a derived key in bytes.</summary>
    public const int HashSize = 32;

    /// <summary>The C library replaces it before its first client, because headsets have no OpenSSL.</summary>
    public static ClientCryptography Current { get; set; } = new();

    /// <summary>AES-256-GCM with a copy of the key.</summary>
    public virtual ISealCipher CreateCipher(ReadOnlySpan<byte> key) => new PlatformCipher(key);

    /// <summary>SHA-256.</summary>
    public virtual void Hash(ReadOnlySpan<byte> bytes, Span<byte> hash) => SHA256.HashData(bytes, hash);

    /// <summary>HMAC-SHA-256 with a key of <see cref="HashSize"/> bytes.</summary>
    public virtual void Authenticate(ReadOnlySpan<byte> key, ReadOnlySpan<byte> bytes, Span<byte> hash) =>
        HMACSHA256.HashData(key, bytes, hash);

    /// <summary>HKDF-SHA-256 (RFC 5869).</summary>
    public virtual void DeriveKey(ReadOnlySpan<byte> material, Span<byte> key, ReadOnlySpan<byte> salt, ReadOnlySpan<byte> purpose) =>
        HKDF.DeriveKey(HashAlgorithmName.SHA256, material, key, salt, purpose);
}
