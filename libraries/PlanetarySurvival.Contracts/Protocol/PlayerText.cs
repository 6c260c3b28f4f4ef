namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>
/// The rule for all text that players show each other: no control characters, no line or paragraph separators, and no directional
/// embeddings, overrides or isolates. With those a player could forge a second line, or reverse the text around its own. Joiners and
/// directional marks are allowed, because emoji and several scripts need them. Text may still contain markup: show it as plain text.
/// </summary>
public static class PlayerText
{
    /// <summary>Whether the rule forbids a code point. The answer does not depend on the runtime's Unicode version.</summary>
    public static bool IsForbidden(int codePoint) =>
        codePoint is < 0x20 or (>= 0x7F and <= 0x9F) or (>= 0x2028 and <= 0x202E) or (>= 0x2066 and <= 0x2069);

    /// <summary>Whether a text has no forbidden character.</summary>
    public static bool IsAllowed(string text)
    {
        foreach (var character in text)
        {
            if (IsForbidden(character))
                return false;
        }

        return true;
    }

    /// <summary>Replaces each forbidden character with a space, so the text neither grows nor becomes empty.</summary>
    public static string Clean(string text) => IsAllowed(text) ? text : string.Concat(text.Select(one => IsForbidden(one) ? ' ' : one));
}
