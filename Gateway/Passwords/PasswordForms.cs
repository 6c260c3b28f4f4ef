using ADRaffy.ENSNormalize;

namespace PlanetarySurvival.Gateway.Passwords;

/// <summary>
/// The Unicode forms of a password: devices send an accented letter as one code point or as two. <see cref="string.Normalize()"/> cannot be used, because it
/// does nothing with invariant globalization. With ICU, its forms would depend on the host's Unicode version. Stored hashes are of Unicode 17's forms, from
/// which ICU 72 differs in 66 code points and ICU4N 60 in 163.
/// </summary>
internal static class PasswordForms
{
    /// <summary>The form that is hashed: NFC, as in RFC 8265.</summary>
    public static string Composed(string password) => Ascii(password) ? password : ENSNormalize.NF.NFC(password);

    /// <summary>The distinct forms that a stored hash may be of. Release 0.9 hashed a password as it arrived.</summary>
    public static string[] All(string password) =>
        Ascii(password) ? [password] : [.. new[] { Composed(password), password, ENSNormalize.NF.NFD(password) }.Distinct()];

    // Spares loading the tables.
    private static bool Ascii(string password) => password.All(char.IsAscii);
}
