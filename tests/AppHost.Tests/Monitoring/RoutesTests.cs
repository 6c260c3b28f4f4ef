using System.Collections.Concurrent;
using System.Net.Http.Json;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Monitoring;

/// <summary>Who is told of which alert, and in which words: <c>deploy/monitoring/alertmanager.yml</c>.</summary>
public sealed class RoutesTests
{
    private static readonly string Configuration = SourceRoot.Find("deploy", "monitoring", "alertmanager.yml");

    [Theory]
    [InlineData("critical", "pagerduty")]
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
        var manager = SystemPart.Find("prometheus-alertmanager");
        SystemPart.Require(manager is not null, "AlertManager");
        var (receiver, port) = ($"http://127.0.0.1:{FreePorts.Next()}", FreePorts.Next());
        await using var told = await Receiver.StartAsync(receiver);
        var folder = Directory.CreateTempSubdirectory("alertmanager-").FullName;
        File.WriteAllText(Path.Combine(folder, "slack-url"), $"{receiver}/slack");
        File.WriteAllText(Path.Combine(folder, "pagerduty-key"), "a key");
        File.WriteAllText(Path.Combine(folder, "alertmanager.yml"), File.ReadAllText(Configuration)
            .Replace("/etc/alertmanager/secrets", folder, StringComparison.Ordinal)
            .Replace("global:\n", $"global:\n  pagerduty_url: {receiver}/pagerduty\n", StringComparison.Ordinal)
            .Replace("group_wait: 30s", "group_wait: 1s", StringComparison.Ordinal)
            .Replace("group_wait: 10s", "group_wait: 1s", StringComparison.Ordinal));

        await using (ChildProcess.Start(
            folder, [manager!, "--config.file=alertmanager.yml", "--storage.path=.", $"--web.listen-address=127.0.0.1:{port}", "--cluster.listen-address="]))
        {
            using var http = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{port}") };
            await Wait.UntilAsync(() => AnswersAsync(http), "AlertManager");
            using var taken = await http.PostAsJsonAsync("/api/v2/alerts", new[]
            {
                Alert("ServerSlow", "critical", "one"), Alert("ServerSlow", "critical", "two"),
                Alert("ServerBusy", "warning", "one"), Alert("ServerBusy", "warning", "three"),
            });
            taken.EnsureSuccessStatusCode();
            await Wait.UntilAsync(() => told.Messages.Count == 2, "two messages");
        }

        Directory.Delete(folder, recursive: true);
        var page = told.Messages["/pagerduty"].GetProperty("payload");
        Assert.Equal("ServerSlow: one: ServerSlow. two: ServerSlow.", page.GetProperty("summary").GetString()!.Trim());
        Assert.Equal("docs/runbook.md#serverslow", page.GetProperty("custom_details").GetProperty("runbook").GetString());
        var written = told.Messages["/slack"].GetProperty("attachments")[0];
        Assert.Equal("ServerBusy", written.GetProperty("title").GetString());
        Assert.Equal("three: ServerBusy.\nRunbook: docs/runbook.md#serverbusy", written.GetProperty("text").GetString());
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

    private static object Alert(string name, string severity, string instance) => new
    {
        labels = new { alertname = name, severity, instance },
        annotations = new { summary = $"{instance}: {name}." },
    };

    /// <summary>Keeps the last message of each path.</summary>
    private sealed class Receiver(WebApplication application) : IAsyncDisposable
    {
        public ConcurrentDictionary<string, JsonElement> Messages { get; } = [];

        public static async Task<Receiver> StartAsync(string address)
        {
            var builder = WebApplication.CreateSlimBuilder();
            builder.Logging.ClearProviders();
            var application = builder.Build();
            var receiver = new Receiver(application);
            application.Urls.Add(address);
            application.Run(async context =>
            {
                receiver.Messages[context.Request.Path] = await JsonSerializer.DeserializeAsync<JsonElement>(context.Request.Body);
                context.Response.StatusCode = context.Request.Path == "/pagerduty" ? StatusCodes.Status202Accepted : StatusCodes.Status200OK;
            });
            await application.StartAsync();
            return receiver;
        }

        public ValueTask DisposeAsync() => application.DisposeAsync();
    }
}
