using System.Runtime.InteropServices;
using System.Security.Cryptography;
using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.GameServer.Connections;

/// <summary>AES-256-GCM by libsodium. The bytes are those of <see cref="AesGcm"/>, but a call has a fraction of OpenSSL's overhead.</summary>
internal sealed unsafe partial class SodiumCipher : ISealCipher
{
    private const string Library = "libsodium";

    private readonly byte[] _memory = GC.AllocateArray<byte>((int)crypto_aead_aes256gcm_statebytes() + 15, pinned: true);
    private bool _isDisposed;

    private SodiumCipher(ReadOnlySpan<byte> key)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(key.Length, SealKey.KeySize);
        _ = crypto_aead_aes256gcm_beforenm(State, key);
    }

    /// <summary>Null without a libsodium for this system, or without AES instructions.</summary>
    public static SealCipherFactory? Factory { get; } =
        NativeLibrary.TryLoad(Library, typeof(SodiumCipher).Assembly, null, out _) && sodium_init() >= 0 && IsAvailable()
            ? key => new SodiumCipher(key)
            : null;

    // The library needs an alignment of 16.
    private nint State =>
        _isDisposed ? throw new ObjectDisposedException(nameof(SodiumCipher)) : (Marshal.UnsafeAddrOfPinnedArrayElement(_memory, 0) + 15) & ~15;

    public void Seal(ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> plaintext, Span<byte> ciphertext, Span<byte> tag, ReadOnlySpan<byte> associated)
    {
        Check(nonce, plaintext, ciphertext, tag);
        if (crypto_aead_aes256gcm_encrypt_detached_afternm(
            ciphertext, tag, null, plaintext, (ulong)plaintext.Length, associated, (ulong)associated.Length, null, nonce, State) != 0)
            throw new CryptographicException("libsodium failed to encrypt a message.");
    }

    public bool TryOpen(ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> ciphertext, ReadOnlySpan<byte> tag, Span<byte> plaintext, ReadOnlySpan<byte> associated)
    {
        Check(nonce, plaintext, ciphertext, tag);
        var isGenuine = crypto_aead_aes256gcm_decrypt_detached_afternm(
            plaintext, null, ciphertext, (ulong)ciphertext.Length, tag, associated, (ulong)associated.Length, nonce, State) == 0;
        if (!isGenuine)
            plaintext.Clear();
        return isGenuine;
    }

    public void Dispose()
    {
        _isDisposed = true;
        CryptographicOperations.ZeroMemory(_memory);
    }

    // On ARM64, libsodium 1.0.22 does not ask the processor: its Linux build always says no, and its Android build always yes.
    // A build without the cipher fails to expand a key.
    private static bool IsAvailable()
    {
        if (RuntimeInformation.ProcessArchitecture != Architecture.Arm64)
            return crypto_aead_aes256gcm_is_available() == 1;

        var state = stackalloc byte[(int)crypto_aead_aes256gcm_statebytes() + 15];
        return System.Runtime.Intrinsics.Arm.Aes.IsSupported
            && crypto_aead_aes256gcm_beforenm(((nint)state + 15) & ~15, stackalloc byte[SealKey.KeySize]) == 0;
    }

    private static void Check(ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> plaintext, ReadOnlySpan<byte> ciphertext, ReadOnlySpan<byte> tag)
    {
        if (nonce.Length != SealKey.NonceSize || tag.Length != SealKey.TagSize || plaintext.Length != ciphertext.Length)
            throw new ArgumentException($"AES-GCM needs a nonce of {SealKey.NonceSize} bytes, a tag of {SealKey.TagSize}, and two texts of the same length.");
    }

    [LibraryImport(Library)]
    private static partial int sodium_init();

    [LibraryImport(Library)]
    private static partial int crypto_aead_aes256gcm_is_available();

    [LibraryImport(Library)]
    private static partial nuint crypto_aead_aes256gcm_statebytes();

    [LibraryImport(Library)]
    private static partial int crypto_aead_aes256gcm_beforenm(nint state, ReadOnlySpan<byte> key);

    [LibraryImport(Library)]
    private static partial int crypto_aead_aes256gcm_encrypt_detached_afternm(
        Span<byte> ciphertext, Span<byte> tag, ulong* tagLength, ReadOnlySpan<byte> plaintext, ulong length, ReadOnlySpan<byte> associated,
        ulong associatedLength, void* unused, ReadOnlySpan<byte> nonce, nint state);

    [LibraryImport(Library)]
    private static partial int crypto_aead_aes256gcm_decrypt_detached_afternm(
        Span<byte> plaintext, void* unused, ReadOnlySpan<byte> ciphertext, ulong length, ReadOnlySpan<byte> tag, ReadOnlySpan<byte> associated,
        ulong associatedLength, ReadOnlySpan<byte> nonce, nint state);
}
