using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using System.Text.RegularExpressions;

namespace PlanetarySurvival.Ops.Structures;

/// <summary>How a command line names bodies by id and by type.</summary>
internal static partial class BodySelection
{
    public static Option<string?> Type { get; } = new("--type") { Description = "Only this type, such as sheep or storage." };

    /// <summary>Logs put the word "entity" before an id, and a shell splits the two.</summary>
    public static long? ParseId(ArgumentResult result) =>
        Id().Match(string.Join(' ', result.Tokens.Select(token => token.Value))) is { Success: true } match
            ? long.Parse(match.Groups[1].ValueSpan, NumberStyles.HexNumber, CultureInfo.InvariantCulture)
            : Arguments.Refuse<long?>(result, "up to 16 hexadecimal digits, such as 00000000000000a7");

    /// <summary>Adds what <see cref="Type"/> says to a search.</summary>
    public static BodySearch WithType(BodySearch search, ParseResult parsed, WorldLookup world) =>
        parsed.GetValue(Type) is { } name && world.FindType(name, search.Kind) is var (kind, number)
            ? search with { Kind = kind, Type = number }
            : search;

    [GeneratedRegex(@"\A\s*(?:entity\s+)?(?:0x)?([0-9a-f]{1,16})\s*\z", RegexOptions.IgnoreCase)]
    private static partial Regex Id();
}
