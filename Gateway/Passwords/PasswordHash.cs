using System.Globalization;
using System.Security.Cryptography;
using System.Text.RegularExpressions;

namespace PlanetarySurvival.Gateway.Passwords;

/// <summary>
/// Argon2id (RFC 9106) with OWASP's least parameters, as a PHC string: <c>$argon2id$v=19$m=19456,t=2,p=1$salt$hash</c>.
/// </summary>
internal static partial class PasswordHash
{
    private const int MemoryKibibytes = 19 * 1024;
    private const int CheapMemoryKibibytes = 8;

    /// <summary>Hashes with fresh salt. A cheap hash is only for passwords that are no secret.</summary>
    public static string Hash(string password, bool isCheap = false)
    {
        var memory = isCheap ? CheapMemoryKibibytes : MemoryKibibytes;
        var salt = RandomNumberGenerator.GetBytes(Argon2.SaltBytes);
        var hash = Argon2.Hash(PasswordForms.Composed(password), salt, memory);
        return FormattableString.Invariant($"$argon2id$v=19$m={memory},t={Argon2.Iterations},p=1${Encode(salt)}${Encode(hash)}");
    }

    /// <summary>
    /// Whether the password is the one of the PHC string. Takes as long for null, and for a string that it cannot read, as for a real one,
    /// and says no.
    /// </summary>
    public static bool Verify(string password, string? stored)
    {
        var (memory, salt, hash) = Read(stored);
        return PasswordForms.All(password).Any(form => CryptographicOperations.FixedTimeEquals(Argon2.Hash(form, salt, memory), hash));
    }

    /// <summary>The parts of a PHC string. One that <see cref="Hash"/> cannot have written has the usual cost and an empty hash.</summary>
    internal static (int MemoryKibibytes, byte[] Salt, byte[] Hash) Read(string? stored)
    {
        // The database is not trusted with our memory.
        var parts = Stored().Match(stored ?? "").Groups;
        return int.TryParse(parts["memory"].Value, CultureInfo.InvariantCulture, out var memory) &&
            memory is MemoryKibibytes or CheapMemoryKibibytes
                ? (memory, Decode(parts["salt"].Value), Decode(parts["hash"].Value))
                : (MemoryKibibytes, new byte[Argon2.SaltBytes], []);
    }

    private static string Encode(byte[] bytes) => Convert.ToBase64String(bytes).TrimEnd('=');

    private static byte[] Decode(string text) => Convert.FromBase64String(text.PadRight((text.Length + 3) / 4 * 4, '='));

    // The last letter of each value has bits to spare, which are zero.
    [GeneratedRegex(
        @"^\$argon2id\$v=19\$m=(?<memory>[0-9]+),t=2,p=1" +
        @"\$(?<salt>[A-Za-z0-9+/]{21}[AQgw])\$(?<hash>[A-Za-z0-9+/]{42}[AEIMQUYcgkosw048])\z")]
    private static partial Regex Stored();
}
