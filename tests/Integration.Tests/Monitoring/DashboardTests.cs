using System.Text.RegularExpressions;

namespace PlanetarySurvival.Integration.Tests.Monitoring;

/// <summary>What Grafana and whoever looks at it expect of each dashboard.</summary>
public sealed partial class DashboardTests
{
    private const int Columns = 24;

    // The newest that Grafana 12.1 knows. The chart's is later.
    private const int SchemaVersion = 41;

    // Prometheus makes it, for each program that it asks.
    private const string Answers = "up";

    [Fact]
    public void Dashboards_are_told_apart_and_lead_to_each_other()
    {
        Assert.Equal(8, Dashboard.All.Count);
        Assert.Distinct(Dashboard.All.Select(dashboard => dashboard.Uid));
        Assert.Distinct(Dashboard.All.Select(dashboard => dashboard.Title));
        Assert.All(Dashboard.All, dashboard =>
        {
            Assert.Equal((SchemaVersion, false), (dashboard.SchemaVersion, dashboard.Editable));
            Assert.EndsWith(".", dashboard.Description, StringComparison.Ordinal);
            Assert.Contains("planetary-survival", dashboard.Tags);
        });
    }

    [Fact]
    public void Each_panel_says_what_it_shows_and_in_which_unit()
    {
        Assert.All(Dashboard.All, dashboard =>
        {
            Assert.Distinct(dashboard.Panels.Select(panel => panel.Id));
            Assert.Distinct(dashboard.Panels.Select(panel => panel.Title));
            Assert.All(dashboard.Panels, panel =>
            {
                Assert.NotEmpty(panel.Title);
                Assert.EndsWith(".", panel.Description, StringComparison.Ordinal);
                Assert.False(string.IsNullOrEmpty(panel.FieldConfig.Defaults.Unit), $"{panel.Title} has no unit.");
                Assert.Equal(new DataSource("prometheus", "${datasource}"), panel.Datasource);
                Assert.Distinct(panel.Targets.Select(target => target.RefId));
                Assert.True(panel.Type == "stat" || panel.Targets.All(target => target.LegendFormat is not null), $"{panel.Title} has lines without a name.");
            });
        });
    }

    [Fact]
    public void No_panel_lies_on_another() => Assert.All(Dashboard.All, dashboard => Assert.All(dashboard.Panels, panel =>
    {
        Assert.InRange(panel.GridPos.X + panel.GridPos.W, 1, Columns);
        Assert.DoesNotContain(dashboard.Panels, other => other != panel && other.GridPos.Overlaps(panel.GridPos));
    }));

    [Fact]
    public void Queries_use_the_variables_that_there_are_and_ask_for_what_is_measured()
    {
        var measured = MetricRow.ReadAll().SelectMany(metric => metric.Series).Append(Answers).ToHashSet();
        Assert.All(Dashboard.All, dashboard =>
        {
            var queries = dashboard.Panels.SelectMany(panel => panel.Targets).Select(target => target.Expr).ToList();
            var used = queries.SelectMany(query => VariableUse().Matches(query)).Select(match => match.Groups[1].Value).Append("datasource").ToHashSet();
            Assert.Equal(dashboard.Templating.List.Select(variable => variable.Name).Order(), used.Except(["__rate_interval"]).Order());
            Assert.All(dashboard.Templating.List, variable => Assert.NotEmpty(variable.Label));
            Assert.All(queries, query =>
            {
                Assert.All(Range().Matches(query), range => Assert.Equal("[$__rate_interval]", range.Value));
                Assert.DoesNotContain("vector(", query, StringComparison.Ordinal);
                Assert.Empty(Dashboard.MetricsIn(query).Except(measured));
            });
        });
    }

    [GeneratedRegex(@"\$(\w+)")]
    private static partial Regex VariableUse();

    [GeneratedRegex(@"\[[^]]*\]")]
    private static partial Regex Range();
}
