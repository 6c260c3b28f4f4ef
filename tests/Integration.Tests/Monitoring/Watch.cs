using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.Monitoring;

/// <summary>The Prometheus of a running mesh: what it would show in a panel, and of what it would tell somebody.</summary>
internal sealed partial class Watch(MeshApplication mesh) : IDisposable
{
    private const int WindowSecondsMin = 3;
    private const int Haste = 20;

    private readonly HttpClient _prometheus = mesh.App.CreateHttpClient("prometheus", "http");

    /// <summary>The panels of all dashboards.</summary>
    public static IReadOnlyList<Panel> Panels { get; } = [.. Dashboard.All.SelectMany(dashboard => dashboard.Panels)];

    private string Folder => Path.Combine(mesh.Folder, "world", "prometheus");

    /// <summary>Has alerts come 20 times as soon, and after two seconds at most. Their tests with promtool keep the true times.</summary>
    public async Task HurryAlertsAsync()
    {
        await mesh.App.ResourceNotifications.WaitForResourceHealthyAsync("prometheus").WaitAsync(Wait.Limit);
        var rules = File.ReadAllText(SourceRoot.Find("deploy", "monitoring", "alerts.yml"));
        rules = Delay().Replace(rules, "for: 2s");

        // A window of seconds holds fewer slow transfers than one of minutes.
        rules = rules.Replace("[5m])) > 3\n", "[5m])) > 0\n", StringComparison.Ordinal);
        rules = Window().Replace(rules, window => $"[{Math.Max(WindowSecondsMin, Seconds(window.Groups[1].Value) / Haste)}s]");
        File.WriteAllText(Path.Combine(Folder, "hurried.yml"), rules);
        Configure(configuration =>
        {
            configuration["rule_files"] = new JsonArray("hurried.yml");
            configuration["global"]!["scrape_interval"] = "1s";
            configuration["global"]!["evaluation_interval"] = "1s";
        });
    }

    /// <summary>No longer asks the programs of a job.</summary>
    public void Forget(string job) => Configure(configuration =>
        configuration["scrape_configs"]!.AsArray().Single(one => one!["job_name"]!.GetValue<string>() == job)!["static_configs"] = new JsonArray());

    /// <summary>Does something again and again, until somebody was told of these alerts and the panels with these titles have shown something since.</summary>
    public async Task UntilSeenAsync(Func<Task> cause, string[] alerts, params IEnumerable<string> titles)
    {
        var since = DateTimeOffset.UtcNow;
        var empty = Panels.Where(panel => titles.Contains(panel.Title)).ToList();
        for (var untold = alerts; untold.Length + empty.Count > 0; untold = [.. untold.Except(await AlertsAsync(since))])
        {
            Assert.True(
                DateTimeOffset.UtcNow - since < Wait.Limit,
                $"Nobody is told of {string.Join(", ", untold)}; nothing is in {string.Join(", ", empty.Select(panel => panel.Title))}.");
            await cause();
            foreach (var panel in empty.ToArray())
            {
                if ((await ShownAsync(panel, since)).Any(line => line.Values.Any(value => value != 0)))
                    empty.Remove(panel);
            }
        }
    }

    /// <summary>Waits for three seconds in which an alert neither fires nor is about to.</summary>
    public Task UntilQuietAsync(string alert) => Wait.UntilAsync(
        async () =>
        {
            var since = DateTimeOffset.UtcNow;
            await Task.Delay(TimeSpan.FromSeconds(WindowSecondsMin));
            return !(await RangeAsync($"ALERTS{{alertname=\"{alert}\"}}", since)).Any();
        },
        $"{alert} is quiet");

    /// <summary>The alerts that somebody was told of since then.</summary>
    public async Task<IReadOnlySet<string>> AlertsAsync(DateTimeOffset since) =>
        (await RangeAsync("ALERTS{alertstate=\"firing\"}", since)).Select(series => series.Labels["alertname"]).ToHashSet();

    /// <summary>The panels in which no line has moved, ended or paused since then.</summary>
    public async Task<IReadOnlyList<string>> StillAsync(DateTimeOffset since)
    {
        var still = new List<string>();
        foreach (var panel in Panels)
        {
            var seconds = (DateTimeOffset.UtcNow - since).TotalSeconds;
            if (!(await ShownAsync(panel, since)).Any(line => line.Values.Distinct().Count() > 1 || line.Values.Count < 0.95 * seconds))
                still.Add(panel.Title);
        }

        return still;
    }

    /// <summary>The metrics that the alerts ask for.</summary>
    public async Task<IReadOnlySet<string>> AskedForAsync() =>
        (from rules in (await AskAsync("rules")).GetProperty("groups").EnumerateArray()
         from rule in rules.GetProperty("rules").EnumerateArray()
         from metric in Dashboard.MetricsIn(rule.GetProperty("query").GetString()!)
         select metric).ToHashSet();

    /// <summary>What the programs say of each metric: its type, what it is, and who has it.</summary>
    public async Task<ILookup<string, (string Type, string Help, string Job)>> DescribedAsync() =>
        (await AskAsync("targets/metadata?match_target={job!=\"node-exporter\"}")).EnumerateArray().ToLookup(
            one => one.GetProperty("metric").GetString()!,
            one => (one.GetProperty("type").GetString()!, one.GetProperty("help").GetString()!, one.GetProperty("target").GetProperty("job").GetString()!));

    /// <summary>The labels of each metric.</summary>
    public async Task<ILookup<string, string>> LabelsAsync() =>
        (await AskAsync("series?match[]={job!=\"\"}")).EnumerateArray().SelectMany(series => series.EnumerateObject()
            .Select(label => (Metric: series.GetProperty("__name__").GetString()!, label.Name))).Distinct().ToLookup(one => one.Metric, one => one.Name);

    public void Dispose() => _prometheus.Dispose();

    /// <summary>What a panel shows since then, with all variables at their standard.</summary>
    private async Task<IReadOnlyList<Series>> ShownAsync(Panel panel, DateTimeOffset since)
    {
        var shown = new List<Series>();
        foreach (var target in panel.Targets)
        {
            shown.AddRange(await RangeAsync(
                target.Expr.Replace("$__rate_interval", "5s").Replace("$instance", ".*").Replace("$core", "0.04").Replace("$traffic", "0.05"), since));
        }

        return shown;
    }

    private void Configure(Action<JsonNode> change)
    {
        var file = Path.Combine(Folder, "configuration.yml");
        var configuration = JsonNode.Parse(File.ReadAllText(file))!;
        change(configuration);
        File.WriteAllText(file, configuration.ToJsonString());
        mesh.Signal("prometheus", "HUP");
    }

    private async Task<IEnumerable<Series>> RangeAsync(string query, DateTimeOffset since)
    {
        var (start, end) = (since.ToUnixTimeSeconds(), DateTimeOffset.UtcNow.ToUnixTimeSeconds());
        var answer = await AskAsync($"query_range?query={Uri.EscapeDataString(query)}&start={start}&end={end}&step=1");
        return answer.GetProperty("result").Deserialize<RangeResult[]>(JsonSerializerOptions.Web)!
            .Select(series => new Series(series.Metric, [.. series.Values.Select(value => Number(value[1].GetString()!)).Where(double.IsFinite)]));
    }

    private async Task<JsonElement> AskAsync(string what) =>
        (await _prometheus.GetFromJsonAsync<JsonElement>($"/prometheus/api/v1/{what}")).GetProperty("data");

    // Infinity is written in another way here.
    private static double Number(string text) => text.EndsWith("Inf", StringComparison.Ordinal) ? double.NaN : double.Parse(text, CultureInfo.InvariantCulture);

    private static int Seconds(string duration) => int.Parse(duration[..^1], CultureInfo.InvariantCulture) * (duration[^1] == 'm' ? 60 : 1);

    [GeneratedRegex(@"for: \w+")]
    private static partial Regex Delay();

    [GeneratedRegex(@"\[(\d+[sm])\]")]
    private static partial Regex Window();

    private sealed record RangeResult(Dictionary<string, string> Metric, JsonElement[][] Values);
}

/// <summary>A line in a panel.</summary>
internal sealed record Series(IReadOnlyDictionary<string, string> Labels, IReadOnlyList<double> Values);
