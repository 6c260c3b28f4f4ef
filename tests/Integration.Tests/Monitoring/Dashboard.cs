using System.Text.Json;
using System.Text.RegularExpressions;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.Monitoring;

/// <summary>A dashboard of <c>deploy/monitoring/grafana</c>, in Grafana's own words.</summary>
internal sealed partial record Dashboard(
    string Uid, string Title, string Description, int SchemaVersion, bool? Editable, IReadOnlyList<string> Tags, Templating Templating,
    IReadOnlyList<Panel> Panels)
{
    /// <summary>All of them.</summary>
    public static IReadOnlyList<Dashboard> All { get; } =
        [.. from file in Directory.GetFiles(SourceRoot.Find("deploy", "monitoring", "grafana", "dashboards"), "*.json").Order()
            select JsonSerializer.Deserialize<Dashboard>(File.ReadAllText(file), JsonSerializerOptions.Web)];

    /// <summary>The metrics that a query asks for.</summary>
    public static IEnumerable<string> MetricsIn(string query) => Metric().Matches(NoMetric().Replace(query, " ")).Select(match => match.Value);

    // Labels, ranges, variables, and the words of the language.
    [GeneratedRegex(@"\{[^}]*\}|\[[^]]*\]|\$\w+|(\w+ )?\b(by|on) ?\([^)]*\)|\b(and|or|unless|offset)\b|\b\w+ ?\(")]
    private static partial Regex NoMetric();

    [GeneratedRegex(@"\b[a-z]\w+")]
    private static partial Regex Metric();
}

/// <summary>What can be chosen above the panels.</summary>
internal sealed record Templating(IReadOnlyList<Variable> List);

internal sealed record Variable(string Name, string Label);

internal sealed record Panel(
    int Id, string Type, string Title, string Description, GridPosition GridPos, DataSource Datasource, FieldConfig FieldConfig, IReadOnlyList<Target> Targets);

/// <summary>Columns and rows; a dashboard has 24 columns.</summary>
internal sealed record GridPosition(int X, int Y, int W, int H)
{
    public bool Overlaps(GridPosition other) => X < other.X + other.W && other.X < X + W && Y < other.Y + other.H && other.Y < Y + H;
}

internal sealed record DataSource(string Type, string Uid);

internal sealed record FieldConfig(FieldDefaults Defaults);

internal sealed record FieldDefaults(string? Unit);

internal sealed record Target(string RefId, string Expr, string? LegendFormat);
