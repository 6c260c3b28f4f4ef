using System.Security.Cryptography;

namespace PlanetarySurvival.Contracts.Transport;

/// <summary>AES-256-GCM by .NET.</summary>
/// <remarks>
/// <see cref="AesGcm"/> throws on a wrong tag, so an attacker could cause 50,000 exceptions a second. After the first failure <see cref="TryOpen"/> therefore
/// uses a path that costs twice as much but does not throw on a wrong tag, until 256 consecutive messages have been valid.
/// </remarks>
internal sealed class PlatformCipher(ReadOnlySpan<byte> key) : ISealCipher
{
    private const int DoubtedTexts = 256;
    private readonly AesGcm _aes = new(key, SealKey.TagSize);
    private int _doubted;

    public void Seal(ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> plaintext, Span<byte> ciphertext, Span<byte> tag, ReadOnlySpan<byte> associated) =>
        _aes.Encrypt(nonce, plaintext, ciphertext, tag, associated);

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
