using System.Text.RegularExpressions;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Storage;

/// <summary>
/// The decoded parts of <c>scheme://user:password@hosts/path?query</c>. Unlike <see cref="Uri"/>, it accepts several hosts, and passwords with characters
/// that should have been percent-encoded.
/// </summary>
internal sealed partial class ServiceUrl(Match match)
{
    public string Scheme => match.Groups["scheme"].Value.ToLowerInvariant();

    public string? User => Part("user");

    public string? Password => Part("password");

    public string? Hosts => Part("hosts");

    public string? Path => Part("path");

    public IEnumerable<(string Name, string Value)> Query => match.Groups["query"].Value.Split('&', StringSplitOptions.RemoveEmptyEntries)
        .Select(pair => pair.Split('=', 2)).Select(pair => (pair[0], Uri.UnescapeDataString(pair.ElementAtOrDefault(1) ?? "")));

    /// <summary>Null if the text is not a URL.</summary>
    public static ServiceUrl? Parse(string text) => Form().Match(text) is { Success: true } match ? new ServiceUrl(match) : null;

    /// <summary>Removes white space, and the quotes that an env file passes on literally.</summary>
    public static string Unwrap(string? text) =>
        SecretText.Trim(text) is var trimmed && trimmed is ['"', .., '"'] or ['\'', .., '\''] ? trimmed[1..^1] : trimmed;

    /// <summary>Whether a list of hosts is free of leftovers from a mistyped address. Hosts appear in logs, and leftovers may be part of a password.</summary>
    public static bool AreHosts(string hosts) => HostList().IsMatch(hosts);

    private string? Part(string name) => match.Groups[name].Value is { Length: > 0 } part ? Uri.UnescapeDataString(part) : null;

    // The credentials end at the last @ before the query, and the query starts at the first "?name=".
    [GeneratedRegex(
        """
        \A (jdbc:)? (?<scheme>[A-Za-z][A-Za-z0-9+]*) ://
        ( (?<user>[^:/?]*) (: (?<password>((?!\?\w+=).)*) )? @ )?
        (?<hosts>[^/?@]*) (/ (?<path>[^?@]*) )? (\? (?<query>.*) )? \z
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex Form();

    [GeneratedRegex(@"\A(\s*([\w./-]+(:[0-9]{1,5})?|\[[\w:.%]+\](:[0-9]{1,5})?|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*)\s*(,|\z))+\z")]
    private static partial Regex HostList();
}
