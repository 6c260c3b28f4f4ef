using System.Text.RegularExpressions;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>
/// The settings of all services, because a deployment gives each service those of the others too. They are read from the embedded <c>docs/configuration.md</c>,
/// which tests keep equal to the options classes.
/// </summary>
internal static partial class SettingNames
{
    private const int TypoEditsMax = 2;

    private static readonly HashSet<string> Names = new(ReadNames(), StringComparer.OrdinalIgnoreCase);
    private static readonly HashSet<string> Sections = new(Names.Select(name => name.Split(':')[0]), StringComparer.OrdinalIgnoreCase);

    public static IReadOnlySet<string> All => Names;

    /// <summary>Whether a key is a setting or an item of one.</summary>
    public static bool Contains(string key) => Names.Contains(WithoutIndex(key));

    /// <summary>A warning for each key that seems to be meant as a setting but is none. It never quotes a value.</summary>
    public static IEnumerable<string> Warnings(IEnumerable<KeyValuePair<string, string?>> configuration) =>
        from key in configuration.Where(entry => entry.Value is not null).Select(entry => WithoutIndex(entry.Key)).Distinct().Order()
        where !Names.Contains(key)
        let nearest = Nearest(key)
        where nearest is not null
        select $"The setting {key} is unknown and has no effect. Did you mean {nearest}?";

    private static string? Nearest(string key)
    {
        var typo = Names.Where(name => Math.Abs(name.Length - key.Length) <= TypoEditsMax && Edits(key, name) <= TypoEditsMax).MinBy(name => Edits(key, name));

        // Any other name outside our sections belongs to something else.
        if (typo is not null || key.Split(':') is not [var section, .., var last] || !Sections.Contains(section))
            return typo;

        return Names.FirstOrDefault(name => name.EndsWith($":{last}", StringComparison.OrdinalIgnoreCase)) ?? Names.MinBy(name => Edits(key, name));
    }

    // The Levenshtein distance, ignoring case.
    private static int Edits(string from, string to)
    {
        var row = Enumerable.Range(0, to.Length + 1).ToArray();
        foreach (var letter in from.ToUpperInvariant())
        {
            var diagonal = row[0]++;
            for (var i = 1; i <= to.Length; i++)
            {
                var replaced = diagonal + (letter == char.ToUpperInvariant(to[i - 1]) ? 0 : 1);
                diagonal = row[i];
                row[i] = Math.Min(replaced, Math.Min(row[i], row[i - 1]) + 1);
            }
        }

        return row[^1];
    }

    private static string WithoutIndex(string key) => ListIndex().Replace(key, "");

    private static IEnumerable<string> ReadNames()
    {
        using var page = new StreamReader(typeof(SettingNames).Assembly.GetManifestResourceStream("configuration.md")!);
        return SettingRow().Matches(page.ReadToEnd()).Select(row => row.Groups[1].Value);
    }

    [GeneratedRegex(@"^\| `(\w+:\w+)` \|.*\|.*\|.*\|", RegexOptions.Multiline)]
    private static partial Regex SettingRow();

    [GeneratedRegex(@":\d+\z")]
    private static partial Regex ListIndex();
}
