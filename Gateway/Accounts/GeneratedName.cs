using System.Security.Cryptography;
using System.Text.RegularExpressions;
using ADRaffy.ENSNormalize;

namespace PlanetarySurvival.Gateway.Accounts;

/// <summary>Turns a platform's display name into an account name, so that a first sign-in never fails because of it.</summary>
internal static partial class GeneratedName
{
    // Leaves room for a hyphen and nine digits in a name's 32 characters.
    private const int StemLengthMax = 22;
    private const int DigitsMin = 3;
    private const int DigitsMax = 9;

    /// <summary>A valid name. From the second attempt on, it ends with a random number that grows longer.</summary>
    public static string From(string? wanted, int attempt)
    {
        var text = Cut(wanted ?? "", 2 * Credentials.NameLengthMax);
        var unaccented = text.All(char.IsAscii) ? text : Accents().Replace(ENSNormalize.NF.NFD(text), "");
        var name = Cut(OtherCharacters().Replace(unaccented, " ").Trim().Replace(' ', '-'), Credentials.NameLengthMax);
        if (attempt == 0 && IsUsable(name))
            return name;

        var stem = Cut(name, StemLengthMax);
        return $"{(IsUsable(stem) ? stem : "player")}-{RandomNumberGenerator.GetString("0123456789", Math.Min(DigitsMin + attempt, DigitsMax))}";
    }

    private static bool IsUsable(string name) => new Credentials(name, null) is { HasValidName: true, HasReservedName: false };

    private static string Cut(string text, int length) => string.Concat(text.EnumerateRunes().Take(length));

    [GeneratedRegex(@"\p{Mn}")]
    private static partial Regex Accents();

    [GeneratedRegex("[^A-Za-z0-9_-]+")]
    private static partial Regex OtherCharacters();
}
