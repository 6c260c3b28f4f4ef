using System.Globalization;

namespace PlanetarySurvival.World.Content;

/// <summary>Why a world must not store a name, which could never be corrected. A name that it has stored already stays valid.</summary>
/// <param name="Kind">The kind of entry, in lower case.</param>
/// <param name="Number">The entry's number.</param>
/// <param name="Text">The cause, with its line.</param>
internal sealed record NameFlaw(string Kind, int Number, string Text)
{
    private const int LengthMax = 200;

    /// <summary>Null if a name is fine.</summary>
    public static string? CauseIn(string name, IEnumerable<string> twins) =>
        name.Contains('\uFFFD') ? "has bytes in its name that are not UTF-8: save the file as UTF-8"
        : name.Trim() != name ? "has white space at the start or end of its name"
        : name.Length > LengthMax ? $"has a name of {name.Length} characters: the limit is {LengthMax}"
        : name.Any(IsInvisible) ? $"has the invisible character U+{(int)name.First(IsInvisible):X4} in its name"
        : twins.FirstOrDefault(twin => twin != name) is { } other ? $"differs from '{other}' only in case"
        : null;

    // Several scripts need the two joiners.
    private static bool IsInvisible(char letter) =>
        letter is not ('\u200C' or '\u200D') && char.GetUnicodeCategory(letter) is UnicodeCategory.Control or UnicodeCategory.Format;
}
