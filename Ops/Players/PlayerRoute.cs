using System.CommandLine;

namespace PlanetarySurvival.Ops.Players;

/// <summary>The gateway's operator routes for the player that a command line names.</summary>
internal static class PlayerRoute
{
    public static Argument<string> Name { get; } = new("name") { Description = "The player's login name." };

    public static string Of(ParseResult parsed, string what) => $"admin/players/{Player(parsed)}/{what}";

    // Anything else could change the route.
    public static string Player(ParseResult parsed) =>
        parsed.GetRequiredValue(Name).Trim().TrimStart('@') is { Length: > 0 } name &&
        name.All(one => char.IsAsciiLetterOrDigit(one) || one is '-' or '_' or ':')
            ? name
            : throw new CommandException(ExitCode.Usage, "name must be a login name: letters a-z, digits, hyphens or underscores.");
}
