using System.Security.Cryptography;

namespace PlanetarySurvival.Contracts.Transport;

/// <summary>Authenticated encryption with AES-256-GCM (NIST SP 800-38D) under one key. Does not allocate. Not thread-safe.</summary>
public sealed class SealKey : IDisposable
{
    /// <summary>The key size in bytes.</summary>
    public const int KeySize = 32;

    /// <summary>The nonce size in bytes. A nonce must never be reused with the same key.</summary>
    public const int NonceSize = 12;

    /// <summary>The size of the authentication tag in bytes.</summary>
    public const int TagSize = 16;

    private const int DoubtedTexts = 256;
    private readonly AesGcm _aes;
    private int _doubted;

    /// <summary>Copies the key.</summary>
    public SealKey(ReadOnlySpan<byte> key) => _aes = new AesGcm(key, TagSize);

    /// <summary>Encrypts and authenticates. <paramref name="ciphertext"/> is as long as <paramref name="plaintext"/> and may be the same memory.</summary>
    public void Seal(ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> plaintext, Span<byte> ciphertext, Span<byte> tag, ReadOnlySpan<byte> associated) =>
        _aes.Encrypt(nonce, plaintext, ciphertext, tag, associated);

    /// <summary>Verifies and decrypts. Returns false and clears <paramref name="plaintext"/> if authentication fails.</summary>
    /// <remarks>
    /// <see cref="AesGcm"/> throws on a wrong tag, so an attacker could cause 50,000 exceptions a second. After the first failure this method therefore uses a
    /// path that costs twice as much but does not throw on a wrong tag, until 256 consecutive messages have been valid.
    /// </remarks>
    public bool TryOpen(
        ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> ciphertext, ReadOnlySpan<byte> tag, Span<byte> plaintext, ReadOnlySpan<byte> associated)
    {
        if (_doubted > 0)
            return TryOpenDoubted(nonce, ciphertext, tag, plaintext, associated);

        try
        {
            _aes.Decrypt(nonce, ciphertext, tag, plaintext, associated);
            return true;
        }
        catch (AuthenticationTagMismatchException)
        {
            _doubted = DoubtedTexts;
            return false;
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _aes.Dispose();

    // GCM encrypts by XOR with a stream: sealing the ciphertext gives the plaintext, and sealing that gives the tag that must have come with it.
    private bool TryOpenDoubted(
        ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> ciphertext, ReadOnlySpan<byte> tag, Span<byte> plaintext, ReadOnlySpan<byte> associated)
    {
        Span<byte> again = stackalloc byte[TransportLimits.DatagramBytesMax];
        Span<byte> expected = stackalloc byte[TagSize];
        _aes.Encrypt(nonce, ciphertext, plaintext, expected, associated);
        _aes.Encrypt(nonce, plaintext, again[..ciphertext.Length], expected, associated);
        if (CryptographicOperations.FixedTimeEquals(expected, tag))
        {
            _doubted--;
            return true;
        }

        _doubted = DoubtedTexts;
        plaintext.Clear();
        return false;
    }
}
