using System.CommandLine.Parsing;

namespace PlanetarySurvival.Ops;

/// <summary>Reads addresses of the command line.</summary>
internal static class Addresses
{
    public static Uri? Parse(ArgumentResult result, string option, string example)
    {
        if (Uri.TryCreate(result.Tokens.Single().Value, UriKind.Absolute, out var address) && address.Scheme is ("http" or "https"))
            return address;

        result.AddError($"{option} must be an HTTP or HTTPS URL such as {example}.");
        return null;
    }
}
