using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.Monitoring;

/// <summary>A row of the table in <c>docs/metrics.md</c>.</summary>
/// <param name="Name">As Prometheus has it, for histograms without a suffix.</param>
/// <param name="Type">Counter, gauge or histogram.</param>
/// <param name="Unit">Empty for numbers of things.</param>
/// <param name="Labels">Beside the job and the instance.</param>
/// <param name="Jobs">Which programs have it.</param>
/// <param name="Text">What it says.</param>
internal sealed record MetricRow(string Name, string Type, string Unit, IReadOnlyList<string> Labels, IReadOnlyList<string> Jobs, string Text)
{
    private static readonly string[] Everybody = ["game-server", "mesh-coordinator", "gateway"];
    private static readonly string[] Platform = ["db_", "dotnet_", "http_"];

    /// <summary>Whether it is measured by .NET or a package of others, in whose words it describes itself.</summary>
    public bool IsOfPlatform => Platform.Any(start => Name.StartsWith(start, StringComparison.Ordinal));

    /// <summary>The names with which queries may ask for it.</summary>
    public IEnumerable<string> Series => Type == "histogram" ? [$"{Name}_bucket", $"{Name}_sum", $"{Name}_count"] : [Name];

    /// <summary>The whole table.</summary>
    public static IReadOnlyList<MetricRow> ReadAll() =>
        [.. from line in File.ReadLines(SourceRoot.Find("docs", "metrics.md"))
            where line.StartsWith("| `", StringComparison.Ordinal)
            let cells = line.Trim('|').Split('|', StringSplitOptions.TrimEntries)
            select new MetricRow(cells[0].Trim('`'), cells[1], cells[2], Split(cells[3]), cells[4] == "all" ? Everybody : Split(cells[4]), cells[5])];

    private static string[] Split(string cell) =>
        [.. cell.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries).Select(word => word.Trim('`'))];
}
