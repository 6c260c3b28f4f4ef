using System.Runtime.InteropServices;
using System.Security.Cryptography;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.GameServer.Connections;

namespace PlanetarySurvival.Native;

/// <summary>The client's cryptography by libsodium. .NET's would load OpenSSL, and abort the process if there is none.</summary>
internal sealed partial class SodiumCryptography(SealCipherFactory ciphers) : ClientCryptography
{
    private const string Library = "libsodium";

    /// <summary>Windows and macOS have their own cryptography.</summary>
    private static bool IsNeeded => !OperatingSystem.IsWindows() && !OperatingSystem.IsMacOS();

    /// <exception cref="NotSupportedException">libsodium cannot be used.</exception>
    public static void Install()
    {
        if (!IsNeeded || Current is SodiumCryptography)
            return;

        Current = new SodiumCryptography(SodiumCipher.Factory ?? throw new NotSupportedException(
            "libsodium.so must be beside libplanetary.so, and the processor must have AES instructions."));
    }

    /// <exception cref="NotSupportedException">.NET cannot do TLS here.</exception>
    public static void RequireTls()
    {
        // Android's libssl.so is not OpenSSL.
        if (IsNeeded && !NativeLibrary.TryLoad("libssl.so.3", out _) && !NativeLibrary.TryLoad("libssl.so.1.1", out _))
            throw new NotSupportedException("This system has no OpenSSL, so an https gateway needs PS_OPTION_HOST_HTTP.");
    }

    public override ISealCipher CreateCipher(ReadOnlySpan<byte> key) => ciphers(key);

    public override void Hash(ReadOnlySpan<byte> bytes, Span<byte> hash) =>
        Check(crypto_hash_sha256(hash[..HashSize], bytes, (ulong)bytes.Length));

    public override void Authenticate(ReadOnlySpan<byte> key, ReadOnlySpan<byte> bytes, Span<byte> hash)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(key.Length, HashSize);
        Check(crypto_auth_hmacsha256(hash[..HashSize], bytes, (ulong)bytes.Length, key));
    }

    public override void DeriveKey(ReadOnlySpan<byte> material, Span<byte> key, ReadOnlySpan<byte> salt, ReadOnlySpan<byte> purpose)
    {
        Span<byte> extracted = stackalloc byte[HashSize];
        Check(crypto_kdf_hkdf_sha256_extract(extracted, salt, (nuint)salt.Length, material, (nuint)material.Length));
        Check(crypto_kdf_hkdf_sha256_expand(key, (nuint)key.Length, purpose, (nuint)purpose.Length, extracted));
        CryptographicOperations.ZeroMemory(extracted);
    }

    private static void Check(int result)
    {
        if (result != 0)
            throw new CryptographicException($"libsodium returned {result}.");
    }

    [LibraryImport(Library)]
    private static partial int crypto_hash_sha256(Span<byte> hash, ReadOnlySpan<byte> bytes, ulong length);

    [LibraryImport(Library)]
    private static partial int crypto_auth_hmacsha256(Span<byte> hash, ReadOnlySpan<byte> bytes, ulong length, ReadOnlySpan<byte> key);

    [LibraryImport(Library)]
    private static partial int crypto_kdf_hkdf_sha256_extract(
        Span<byte> extracted, ReadOnlySpan<byte> salt, nuint saltLength, ReadOnlySpan<byte> material, nuint materialLength);

    [LibraryImport(Library)]
    private static partial int crypto_kdf_hkdf_sha256_expand(
        Span<byte> key, nuint keyLength, ReadOnlySpan<byte> purpose, nuint purposeLength, ReadOnlySpan<byte> extracted);
}
