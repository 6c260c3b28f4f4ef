using System.Security.Cryptography;

namespace PlanetarySurvival.Contracts.Transport;

/// <summary>AES-256-GCM by .NET.</summary>
internal sealed class PlatformCipher(ReadOnlySpan<byte> key, bool isServer = false) : ISealCipher
{
    private const int DoubtedTexts = 256;

    // A default span is a null pointer, on which Android's cipher aborts the process. An empty array has an address.
    private static readonly byte[] Nothing = [];

    private readonly AesGcm _aes = new(key, SealKey.TagSize);
    private int _doubted;

    /// <summary>
    /// <see cref="AesGcm"/> throws on a wrong tag, so an attacker could cause 50,000 exceptions a second. After the first failure, this cipher therefore opens
    /// on a path that costs twice as much but does not throw, until 256 consecutive messages have been valid. Clients cannot take that path: it encrypts twice
    /// with one nonce, which Android refuses.
    /// </summary>
    public static ISealCipher ForServer(ReadOnlySpan<byte> key) => new PlatformCipher(key, isServer: true);

    public void Seal(ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> plaintext, Span<byte> ciphertext, Span<byte> tag, ReadOnlySpan<byte> associated) =>
        _aes.Encrypt(nonce, plaintext.IsEmpty ? Nothing : plaintext, ciphertext.IsEmpty ? Nothing : ciphertext, tag, associated);

    public bool TryOpen(
        ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> ciphertext, ReadOnlySpan<byte> tag, Span<byte> plaintext, ReadOnlySpan<byte> associated)
    {
        if (_doubted > 0)
            return TryOpenDoubted(nonce, ciphertext, tag, plaintext, associated);

        try
        {
            _aes.Decrypt(nonce, ciphertext.IsEmpty ? Nothing : ciphertext, tag, plaintext.IsEmpty ? Nothing : plaintext, associated);
            return true;
        }
        catch (CryptographicException)
        {
            // Android does not always report a wrong tag as an AuthenticationTagMismatchException.
            _doubted = isServer ? DoubtedTexts : 0;
            plaintext.Clear();
            return false;
        }
    }

    public void Dispose() => _aes.Dispose();

    // GCM encrypts by XOR with a stream: sealing the ciphertext gives the plaintext, and sealing that gives the tag that must have come with it.
    private bool TryOpenDoubted(
        ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> ciphertext, ReadOnlySpan<byte> tag, Span<byte> plaintext, ReadOnlySpan<byte> associated)
    {
        Span<byte> again = stackalloc byte[TransportLimits.DatagramBytesMax];
        Span<byte> expected = stackalloc byte[SealKey.TagSize];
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
