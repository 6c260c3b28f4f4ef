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

    private readonly ISealCipher _cipher;

    /// <summary>Copies the key.</summary>
    public SealKey(ReadOnlySpan<byte> key) => _cipher = ClientCryptography.Current.CreateCipher(key);

    internal SealKey(ISealCipher cipher) => _cipher = cipher;

    /// <summary>Encrypts and authenticates. <paramref name="ciphertext"/> is as long as <paramref name="plaintext"/> and may be the same memory.</summary>
    public void Seal(ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> plaintext, Span<byte> ciphertext, Span<byte> tag, ReadOnlySpan<byte> associated) =>
        _cipher.Seal(nonce, plaintext, ciphertext, tag, associated);

    /// <summary>Verifies and decrypts. Returns false and clears <paramref name="plaintext"/> if authentication fails.</summary>
    public bool TryOpen(
        ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> ciphertext, ReadOnlySpan<byte> tag, Span<byte> plaintext, ReadOnlySpan<byte> associated) =>
        _cipher.TryOpen(nonce, ciphertext, tag, plaintext, associated);

    /// <inheritdoc/>
    public void Dispose() => _cipher.Dispose();
}
