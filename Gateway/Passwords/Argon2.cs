using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;

namespace PlanetarySurvival.Gateway.Passwords;

/// <summary>Argon2id by libsodium, with one lane. It runs on the calling thread, so the caller chooses its priority.</summary>
internal static partial class Argon2
{
    public const int SaltBytes = 16;
    public const int Iterations = 2;

    private const string Library = "libsodium";
    private const int HashBytes = 32;
    private const int Argon2idVersion13 = 2;

    /// <summary>Loads the library, which then chooses the fastest code for this processor.</summary>
    public static void Load()
    {
        if (sodium_init() < 0)
            throw new InvalidOperationException("libsodium, which hashes passwords, failed to initialise.");
    }

    /// <exception cref="CryptographicException">The system has refused the memory.</exception>
    public static byte[] Hash(string password, ReadOnlySpan<byte> salt, int memoryKibibytes)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(salt.Length, SaltBytes);
        var bytes = Encoding.UTF8.GetBytes(password);
        var hash = new byte[HashBytes];
        var memory = (nuint)memoryKibibytes * 1024;
        var result = crypto_pwhash(hash, HashBytes, bytes, (ulong)bytes.Length, salt, Iterations, memory, Argon2idVersion13);
        CryptographicOperations.ZeroMemory(bytes);
        return result == 0 ? hash : throw new CryptographicException($"libsodium cannot get {memoryKibibytes} KiB to hash a password.");
    }

    [LibraryImport(Library)]
    private static partial int sodium_init();

    [LibraryImport(Library)]
    private static partial int crypto_pwhash(
        Span<byte> hash, ulong hashLength, ReadOnlySpan<byte> password, ulong passwordLength, ReadOnlySpan<byte> salt, ulong iterations,
        nuint memoryBytes, int algorithm);
}
