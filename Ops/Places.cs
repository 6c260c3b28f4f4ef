using System.CommandLine;
using System.CommandLine.Parsing;
using System.Text.RegularExpressions;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops;

/// <summary>Places on a command line, as people type them or copy them from a log or table.</summary>
internal static partial class Places
{
    public const string Forms = "x,y,z in metres from the planet's centre, without thousands separators, such as -34,7998.8,32";

    private const int RadiusMetresDefault = 20;
    private const int RadiusMetresMax = 2000;

    // Twice the radius of the largest planet.
    private const double CoordinateMetresMax = 2_000_000;

    public static Option<PlayerPlace?> Near { get; } = new("--near")
    {
        Description = $"Only near this place: {Forms}.",
        HelpName = "x,y,z",
        Arity = ArgumentArity.OneOrMore,
        AllowMultipleArgumentsPerToken = true,
        CustomParser = result => Parse(Words(result)) ?? Arguments.Refuse<PlayerPlace>(result, Forms),
    };

    public static Option<double?> Radius { get; } = new("--radius")
    {
        Description = $"The distance from --near in metres. Defaults to {RadiusMetresDefault}.",
        CustomParser = result => Arguments.Number(result, RadiusMetresMax),
    };

    /// <summary>What <see cref="Near"/> and <see cref="Radius"/> say; null if they are absent.</summary>
    public static (PlayerPlace Centre, double RadiusMetres)? SphereOf(ParseResult parsed) => (parsed.GetValue(Near), parsed.GetValue(Radius)) switch
    {
        ({ } centre, var radius) => (centre, radius ?? RadiusMetresDefault),
        (null, null) => null,
        _ => throw new CommandException(ExitCode.Usage, "--radius needs --near."),
    };

    /// <summary>
    /// Null if the text is no place. Brackets and a final "m" are ignored. If spaces or semicolons separate the three numbers, they may have decimal commas.
    /// </summary>
    public static PlayerPlace? Parse(string text)
    {
        var bare = text.Replace('\u2212', '-').Trim().TrimEnd('m').Trim().TrimStart('(', '[', '{', '<').TrimEnd(')', ']', '}', '>').Trim();
        var numbers = WideSeparator().Split(bare) is { Length: 3 } three ? three : bare.Split(',');
        return numbers.Select(number => Arguments.Fraction(number.Trim())).ToArray() is [{ } x, { } y, { } z] &&
            Math.Abs(x) <= CoordinateMetresMax && Math.Abs(y) <= CoordinateMetresMax && Math.Abs(z) <= CoordinateMetresMax
            ? new PlayerPlace(x, y, z)
            : null;
    }

    // A shell splits an unquoted place at its spaces.
    private static string Words(ArgumentResult result) => string.Join(' ', result.Tokens.Select(token => token.Value));

    [GeneratedRegex(@"\s*;\s*|\s*,?\s+")]
    private static partial Regex WideSeparator();
}
