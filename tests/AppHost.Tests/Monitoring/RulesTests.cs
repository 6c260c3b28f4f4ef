using System.Text.RegularExpressions;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Monitoring;

/// <summary>The alerts in <c>deploy/monitoring</c>, by Prometheus' own tool.</summary>
public sealed partial class RulesTests
{
    private static readonly string Folder = SourceRoot.Find("deploy", "monitoring");
    private static readonly string[] Rules = ["alerts.yml", "cluster.yml"];

    [Fact]
    [Trait("Tier", "2")]
    public async Task Each_alert_comes_when_it_should_and_says_what_is_wrong()
    {
        var promtool = SystemPart.Find("promtool");
        SystemPart.Require(promtool is not null, "Prometheus (promtool)");

        await ChildProcess.RunAsync(Folder, [promtool!, "check", "rules", .. Rules]);
        await ChildProcess.RunAsync(Folder, [promtool!, "test", "rules", .. Tests]);
    }

    [Fact]
    public void Each_alert_has_a_test_and_a_runbook_section_with_meaning_impact_and_action()
    {
        var alerts = Rules.SelectMany(file => Alert().Matches(File.ReadAllText(Path.Combine(Folder, file)))).Select(match => match.Groups[1].Value).ToList();
        var tests = string.Concat(Tests.Select(file => File.ReadAllText(Path.Combine(Folder, file))));
        var chapters = File.ReadAllText(SourceRoot.Find("docs", "runbook.md")).Split("\n## ")[1..]
            .Select(chapter => chapter.Split('\n', 2)).ToDictionary(chapter => chapter[0], chapter => chapter[1]);

        Assert.NotEmpty(alerts);
        Assert.All(alerts, alert => Assert.Contains($"alertname: {alert}\n", tests, StringComparison.Ordinal));
        Assert.Equal(alerts, chapters.Keys);
        Assert.All(chapters.Values, chapter => Assert.Equal(
            ["Meaning.", "Impact.", "Action."], Label().Matches(chapter).Select(match => match.Groups[1].Value)));
    }

    private static IEnumerable<string> Tests => Directory.GetFiles(Folder, "*.test.yml").Select(file => Path.GetFileName(file)).Order();

    [GeneratedRegex(@"- alert: (\w+)")]
    private static partial Regex Alert();

    [GeneratedRegex(@"(?m)^\*\*(.+)\*\*")]
    private static partial Regex Label();
}
