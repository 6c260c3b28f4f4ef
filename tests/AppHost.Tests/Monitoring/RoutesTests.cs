using System.Collections.Concurrent;
using System.Text.Json;
using k8s.Models;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using PlanetarySurvival.AppHost.Tests.Publishing;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Monitoring;

/// <summary>Who is told of which alert, and in which words: <c>deploy/monitoring/alertmanager.yml</c>.</summary>
public sealed class RoutesTests
{
    private static readonly string Configuration = SourceRoot.Find("deploy", "monitoring", "alertmanager.yml");

    [Theory]
    [InlineData("critical", "both")]
    [InlineData("warning", "slack")]
    [InlineData("info", "slack")]
    public async Task Each_severity_has_its_receiver(string severity, string receiver)
    {
        var amtool = SystemPart.Find("amtool");
        SystemPart.Require(amtool is not null, "AlertManager (amtool)");

        await ChildProcess.RunAsync("/", [
            amtool!, "config", "routes", "test", $"--config.file={Configuration}", $"--verify.receivers={receiver}", $"severity={severity}"]);
    }

    [Fact]
    public async Task Servers_with_one_trouble_are_one_message_and_what_follows_from_it_is_none()
    {
        var told = await TellAsync(
            File.ReadAllText(Configuration), ["slack-url", "pagerduty-key"], messages: 3, inhibited: 1,
            Alert("ServerSlow", "critical", "one"), Alert("ServerSlow", "critical", "two"),
            Alert("ServerBusy", "warning", "one"), Alert("ServerBusy", "warning", "three"));

        var page = told["/pagerduty"].Single().GetProperty("payload");
        Assert.Equal("ServerSlow: one: ServerSlow. two: ServerSlow.", page.GetProperty("summary").GetString()!.Trim());
        Assert.Equal("docs/runbook.md#serverslow", page.GetProperty("custom_details").GetProperty("runbook").GetString());
        var written = told["/slack"].Select(message => message.GetProperty("attachments")[0])
            .ToDictionary(one => one.GetProperty("title").GetString()!, one => one.GetProperty("text").GetString());
        Assert.Equal(["ServerBusy", "ServerSlow"], written.Keys.Order());
        Assert.Equal("three: ServerBusy.\nRunbook: docs/runbook.md#serverbusy", written["ServerBusy"]);
    }

    /// <summary>With the routes of a new install, in which both keys are empty until the operator sets one.</summary>
    [Theory]
    [InlineData("slack-url", "/slack")]
    [InlineData("pagerduty-key", "/pagerduty")]
    [Trait("Tier", "2")]
    public async Task One_receiver_alone_gets_all_alerts(string key, string path)
    {
        var routes = (await ClusterObjects.RenderAsync("kind")).One<V1ConfigMap>("alertmanager").Data["alertmanager.yml"];

        var told = await TellAsync(
            routes, [key], messages: 2, inhibited: 0, Alert("NoLeader", "critical", "one"), Alert("BackupOld", "warning", "one"));

        Assert.Equal(2, told[path].Count());
    }

    /// <summary>Gives the alerts to a real Alertmanager that has these keys, and returns its messages by their paths.</summary>
    private static async Task<ILookup<string, JsonElement>> TellAsync(
        string routes, string[] keys, int messages, int inhibited, params PostedAlert[] alerts)
    {
        var manager = SystemPart.Find("prometheus-alertmanager");
        SystemPart.Require(manager is not null, "AlertManager");
        var (receiver, port) = ($"http://127.0.0.1:{FreePorts.Next()}", FreePorts.Next());
        await using var told = await Receiver.StartAsync(receiver);
        var folder = Directory.CreateTempSubdirectory("alertmanager-").FullName;
        File.WriteAllText(Path.Combine(folder, "slack-url"), keys.Contains("slack-url") ? $"{receiver}/slack" : "");
        File.WriteAllText(Path.Combine(folder, "pagerduty-key"), keys.Contains("pagerduty-key") ? "a key" : "");
        File.WriteAllText(Path.Combine(folder, "alertmanager.yml"), routes
            .Replace("/etc/alertmanager/secrets", folder, StringComparison.Ordinal)
            .Replace("global:\n", $"global:\n  pagerduty_url: {receiver}/pagerduty\n", StringComparison.Ordinal)
            .Replace("group_wait: 30s", "group_wait: 1h", StringComparison.Ordinal)
            .Replace("group_wait: 10s", "group_wait: 1h", StringComparison.Ordinal));

        await using (ChildProcess.Start(
            folder, [manager!, "--config.file=alertmanager.yml", "--storage.path=.", $"--web.listen-address=127.0.0.1:{port}", "--cluster.listen-address="]))
        {
            using var http = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{port}") };
            await Wait.UntilAsync(() => AnswersAsync(http), "AlertManager");
            await PostAsync(http, alerts, DateTimeOffset.UtcNow);
            await Wait.UntilAsync(async () => await CountAsync(http) == (alerts.Length, inhibited), $"all alerts, {inhibited} inhibited");

            // A group is sent at once when it gets an alert that is older than the group wait.
            await PostAsync(http, alerts, DateTimeOffset.UtcNow.AddHours(-2));
            await Wait.UntilAsync(() => told.Messages.Count >= messages, $"{messages} messages");
        }

        Directory.Delete(folder, recursive: true);
        return told.Messages.ToLookup(message => message.Path, message => message.Body);
    }

    private static async Task<bool> AnswersAsync(HttpClient http)
    {
        try
        {
            return (await http.GetAsync("/-/ready")).IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false; // it has only just been started
        }
    }

    private static async Task PostAsync(HttpClient http, PostedAlert[] alerts, DateTimeOffset startsAt)
    {
        using var taken = await http.PostAsJsonAsync("/api/v2/alerts", alerts.Select(alert => alert with { StartsAt = startsAt }));
        taken.EnsureSuccessStatusCode();
    }

    /// <summary>Counts the alerts that have reached a group.</summary>
    private static async Task<(int All, int Inhibited)> CountAsync(HttpClient http)
    {
        var groups = await http.GetFromJsonAsync<JsonElement[]>("/api/v2/alerts/groups");
        var alerts = groups!.SelectMany(group => group.GetProperty("alerts").EnumerateArray())
            .DistinctBy(alert => alert.GetProperty("fingerprint").GetString()).ToList();
        return (alerts.Count, alerts.Count(alert => alert.GetProperty("status").GetProperty("inhibitedBy").GetArrayLength() > 0));
    }

    private static PostedAlert Alert(string name, string severity, string instance) =>
        new(new { alertname = name, severity, instance }, new { summary = $"{instance}: {name}." });

    private sealed record PostedAlert(object Labels, object Annotations, DateTimeOffset StartsAt = default);

    /// <summary>Keeps all messages.</summary>
    private sealed class Receiver(WebApplication application) : IAsyncDisposable
    {
        public ConcurrentQueue<(string Path, JsonElement Body)> Messages { get; } = [];

        public static async Task<Receiver> StartAsync(string address)
        {
            var builder = WebApplication.CreateSlimBuilder();
            builder.Logging.ClearProviders();
            var application = builder.Build();
            var receiver = new Receiver(application);
            application.Urls.Add(address);
            application.Run(async context =>
            {
                receiver.Messages.Enqueue((context.Request.Path, await JsonSerializer.DeserializeAsync<JsonElement>(context.Request.Body)));
                context.Response.StatusCode = context.Request.Path == "/pagerduty" ? StatusCodes.Status202Accepted : StatusCodes.Status200OK;
            });
            await application.StartAsync();
            return receiver;
        }

        public ValueTask DisposeAsync() => application.DisposeAsync();
    }
}
