using System.Globalization;
using System.Text.RegularExpressions;
using PlanetarySurvival.Tidy.Tests.Sources;

namespace PlanetarySurvival.Tidy.Tests.Rules;

/// <summary>Nothing unfinished, nothing swallowed, nothing too wide.</summary>
public static partial class CodeRules
{
    public const int LineLengthMax = 160;

    // These rules' own words are no breach of them.
    private static IEnumerable<SourceFile> Sources(SourceTree tree) =>
        tree.CSharp.Where(file => !file.Path.StartsWith("tests/Tidy.Tests/", StringComparison.Ordinal));

    public static IEnumerable<Problem> Unfinished(SourceTree tree) =>
        from file in Sources(tree)
        from line in file.Lines.Index()
        let match = UnfinishedWord().Match(line.Item)
        where match.Success
        select new Problem(file.Path, line.Index + 1, $"{match.Value}: finish it, or file an issue.");

    public static IEnumerable<Problem> EmptyCatches(SourceTree tree)
    {
        foreach (var file in Sources(tree))
        {
            var code = string.Join('\n', file.CodeLines);
            foreach (Match match in EmptyCatch().Matches(code))
            {
                // Cancellation is not an error; what else ends here quietly needs a reason in the braces.
                var text = file.Text.ReplaceLineEndings("\n").Substring(match.Index, match.Length);
                if (!text.Contains("//") || match.Groups["type"].Value.Length == 0)
                    yield return new(file.Path, code.AsSpan(0, match.Index).Count('\n') + 1, "An exception is swallowed without a word.");
            }
        }
    }

    /// <summary>The framework's calls do not report a failed fsync.</summary>
    public static IEnumerable<Problem> UncheckedFlushes(SourceTree tree) =>
        from file in tree.CSharp
        where !file.Path.EndsWith("/DurableFile.cs", StringComparison.Ordinal) && !file.Path.StartsWith("tests/", StringComparison.Ordinal)
        from line in file.CodeLines.Index()
        where UncheckedFlush().IsMatch(line.Item)
        select new Problem(file.Path, line.Index + 1, "This flush may fail unnoticed. Use DurableFile.");

    [GeneratedRegex(@"\bFlushToDisk\b|\.Flush\((flushToDisk:|true)")]
    private static partial Regex UncheckedFlush();

    /// <summary>A limit of a test's own is sooner or later too short for some machine.</summary>
    public static IEnumerable<Problem> TimeLimitsInTests(SourceTree tree) =>
        from file in Sources(tree)
        where file.Path.Contains(".Tests/", StringComparison.Ordinal)
        from line in file.CodeLines.Index()
        where OwnTimeLimit().IsMatch(line.Item)
        select new Problem(file.Path, line.Index + 1, "A test's only time limit is Wait.Limit.");

    [GeneratedRegex(@"\b(WaitAsync|WaitForExitAsync|CancellationTokenSource|CancelAfter)\((\d|TimeSpan\.From)|\{ Timeout = \d")]
    private static partial Regex OwnTimeLimit();

    public static IEnumerable<Problem> LongLines(SourceTree tree) =>
        from file in tree.CSharp
        from line in file.Lines.Index()
        where line.Item.Length > LineLengthMax
        select new Problem(file.Path, line.Index + 1, $"The line has {line.Item.Length} characters; {LineLengthMax} is the most.");

    /// <summary>BannedSymbols.txt guards the deterministic code, but a lock statement names no symbol that it could ban.</summary>
    public static IEnumerable<Problem> LocksInDeterministicCode(SourceTree tree) =>
        from file in tree.CSharp
        where DeterministicPath().IsMatch(file.Path)
        from line in file.CodeLines.Index()
        where LockKeyword().IsMatch(line.Item)
        select new Problem(file.Path, line.Index + 1, "Deterministic code runs on one thread and takes no lock.");

    /// <summary>Operators filter logs by event id. A generated id is a hash of the method name, so a rename would change it.</summary>
    public static IEnumerable<Problem> LogEventIds(SourceTree tree)
    {
        var firstUses = new Dictionary<int, string>();
        foreach (var file in tree.CSharp.Where(file => !file.Path.StartsWith("tests/", StringComparison.Ordinal)))
        {
            var code = string.Join('\n', file.CodeLines);
            foreach (Match match in LoggerMessage().Matches(code))
            {
                var line = code.AsSpan(0, match.Index).Count('\n') + 1;
                if (!int.TryParse(match.Groups["id"].Value, CultureInfo.InvariantCulture, out var id) || id == 0)
                    yield return new(file.Path, line, "The log message needs an explicit event id.");
                else if (!firstUses.TryAdd(id, $"{file.Path}:{line}"))
                    yield return new(file.Path, line, $"Event id {id} is already used at {firstUses[id]}.");
            }
        }
    }

    public static IEnumerable<Problem> Tabs(SourceTree tree) =>
        from file in tree.Files
        where file.Extension is not (".sln" or ".svg")
        from line in file.Lines.Index()
        where line.Item.Contains('\t')
        select new Problem(file.Path, line.Index + 1, "There is a tab; indent with spaces.");

    /// <summary>The order of <c>dotnet format</c>, which has to compile the whole solution to check it.</summary>
    public static IEnumerable<Problem> UsingOrder(SourceTree tree) =>
        from file in tree.CSharp
        let keys = file.CodeLines.Select(UsingSortKey).ToArray()
        from key in keys.Index().Skip(1)
        where key.Item is not null && StringComparer.OrdinalIgnoreCase.Compare(keys[key.Index - 1], key.Item) > 0
        select new Problem(file.Path, key.Index + 1, "The using directive is out of order.");

    private static string? UsingSortKey(string line) => line.TrimEnd(';').Split(' ') switch
    {
        ["using", var name] => (name.Split('.')[0] == "System" ? "0" : "1") + name,
        ["using", "static", var name] => (name.Split('.')[0] == "System" ? "2" : "3") + name,
        ["using", var alias, "=", ..] => "4" + alias,
        _ => null,
    };

    [GeneratedRegex(@"^(?:libraries/PlanetarySurvival\.(?:Simulation|World|Contracts|Gossip/Membership)/"
        + "|MeshCoordinator/(?:Mesh/|Leases/|Planning/|Cluster/ScaleDown))")]
    private static partial Regex DeterministicPath();

    // The id is the first argument, or a named one.
    [GeneratedRegex(@"\[LoggerMessage\b(?:\(\s*(?:[^\]]*\b[Ee]ventId\s*[=:]\s*)?(?<id>\d+)\s*[,)])?")]
    private static partial Regex LoggerMessage();

    [GeneratedRegex(@"\block\b")]
    private static partial Regex LockKeyword();

    [GeneratedRegex(@"\b(?:TODO|FIXME|HACK|XXX|NotImplementedException)\b")]
    private static partial Regex UnfinishedWord();

    [GeneratedRegex(@"\bcatch\b\s*(?:\((?<type>[^)]*)\))?\s*(?:when\s*\([^{]*\))?\s*\{\s*\}")]
    private static partial Regex EmptyCatch();
}
