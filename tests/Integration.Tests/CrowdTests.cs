using System.Diagnostics;
using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using PlanetarySurvival.Hosting.Watching;
using PlanetarySurvival.Integration.Tests.Browsers;
using PlanetarySurvival.Integration.Tests.Monitoring;
using PlanetarySurvival.Testing;
using static Microsoft.Playwright.Assertions;

namespace PlanetarySurvival.Integration.Tests;

/// <summary>What the README's first command starts: the mesh with bots, the dashboard and monitoring. The steps share it; the kill comes last.</summary>
[Collection("whole mesh")]
[Trait("Tier", "2")]
public sealed class CrowdTests(Chromium chromium, ITestOutputHelper output) : IAsyncDisposable
{
    private const int Bots = 12;

    private readonly MeshApplication _mesh = new() { Bots = Bots, PlayersPerRegionMax = 2, Dashboard = true, Monitoring = true };
    private AspireDashboard _dashboard = null!;

    [Fact]
    public async Task The_crowd_crosses_borders_without_a_disconnect_while_an_operator_watches_drains_and_restarts_servers()
    {
        foreach (var program in (string[])["prometheus", "prometheus-alertmanager", "prometheus-node-exporter"])
            SystemPart.Require(SystemPart.Find(program) is not null, program);
        await _mesh.InitializeAsync();
        _dashboard = new AspireDashboard(_mesh);

        Func<Task>[] steps =
        [
            CrossBordersAsync, SeeNoErrorsAsync, SeeJoinsAndTransfersAsync, SeeThePagesAsync, DivideACrowdedRegionAsync, DrainAsync, StopAndRestartAsync,
            WatchAsync, KillAsync,
        ];
        foreach (var step in steps)
        {
            var time = Stopwatch.StartNew();
            await step();
            output.WriteLine($"{step.Method.Name}: {time.Elapsed.TotalSeconds:0} s");
        }
    }

    public async ValueTask DisposeAsync()
    {
        _dashboard?.Dispose();
        await _mesh.DisposeAsync();
    }

    private async Task CrossBordersAsync()
    {
        var first = await _mesh.UntilAsync(now => now is { Players: Bots, Transfers: > 0 }, "all players and a transfer");
        var later = await UntilMoreTransfersAsync(first);

        Assert.NotNull(later.Leader);
        Assert.Equal(3, later.Servers.Count);
        Assert.All(later.Servers, server => Assert.True(server.Regions > 0));
        Assert.All(later.Regions, region => Assert.NotEqual(region.Owner, region.Backup));

        // Each program leads a Linux session, and so has its own share of the cores.
        Assert.All(_mesh.Members.Concat(["gateway", "bots"]), program =>
        {
            using var process = Process.GetProcessById(_mesh.Processes[program]);
            Assert.Equal((program, process.Id), (program, process.SessionId));
        });
    }

    private async Task SeeNoErrorsAsync()
    {
        var errors = await _dashboard.ErrorsAsync();
        Assert.True(errors.Count == 0, string.Join('\n', errors));
        Assert.All(Directory.GetFiles(Path.Combine(_mesh.Folder, "logs")), log => Assert.DoesNotContain("   at ", File.ReadAllText(log)));
    }

    private async Task SeeJoinsAndTransfersAsync()
    {
        await _dashboard.UntilTraceAsync("login", "ticket", "join", "connect", "claim", "show");
        var transfer = await _dashboard.UntilTraceAsync("transfer", "arrive");
        await Wait.UntilAsync(() => _dashboard.HasLogsAsync(transfer), "the transfer has logs");

        var traces = (await _dashboard.SpansAsync()).GroupBy(span => span.Trace);
        Assert.DoesNotContain(traces, trace => trace.All(span => span.Source.Contains("Redis", StringComparison.Ordinal) || span.Source == "Npgsql"));
    }

    private async Task SeeThePagesAsync()
    {
        await using var visit = await Visit.OpenAsync(
            await chromium.GetAsync(), _dashboard.Login, new() { ViewportSize = new() { Width = 1920, Height = 1400 } });
        var page = visit.Page;

        foreach (var name in (string[])["postgres", "redis", "mesh-coordinator-2", "game-server-2", "gateway", "bots", "prometheus", "alertmanager"])
            await Expect(Link(name)).ToHaveAttributeAsync("aria-description", new Regex("^Running"));
        if (_mesh.Processes.ContainsKey("grafana"))
            await Expect(Link("grafana")).ToHaveAttributeAsync("aria-description", new Regex("^Running"));
        else
            await Expect(Link("grafana").Locator("..")).ToContainTextAsync("sudo apt-get install");
        await Expect(page.GetByRole(AriaRole.Link, new() { Name = "Live map" })).ToBeVisibleAsync();
        await Expect(page.Locator("body")).Not.ToContainTextAsync("certificate");

        using var http = new HttpClient();
        foreach (var name in _mesh.Members.Concat(["gateway", "prometheus", "alertmanager", "node-exporter"]))
        {
            Assert.True(_mesh.App.ResourceNotifications.TryGetCurrentState(name, out var state));
            var links = state.Snapshot.Urls.Where(url => !url.IsInternal).ToList();
            Assert.NotEmpty(links);
            Assert.All(links, link => Assert.NotEmpty(link.DisplayProperties.DisplayName));
            foreach (var link in links)
                Assert.NotEmpty(await http.GetStringAsync(link.Url));
        }

        await page.GotoAsync("/metrics/resource/game-server-2");
        await Expect(page.GetByText("physics_step_ms").First).ToBeAttachedAsync();

        ILocator Link(string name) => page.GetByRole(AriaRole.Link, new() { Name = name, Exact = true });
    }

    private async Task DivideACrowdedRegionAsync() => await UntilMoreTransfersAsync(await _mesh.UntilAsync(
        now => now.Regions.Any(region => region.Players > 0 && region.Id.StartsWith("1:", StringComparison.Ordinal)), "players in a part"));

    private async Task DrainAsync()
    {
        await _mesh.CommandAsync("game-server-0", DrainCommands.Drain);
        await _mesh.UntilAsync(now => now.Servers.Single(server => server.Name == "game-server-0") is { State: "draining", Regions: 0 }, "it is empty");
        await UntilRowAsync(DrainCommands.Undrain, DrainCommands.Drain, isDrained: true);
        await _mesh.CommandAsync("game-server-0", DrainCommands.Undrain);
        await UntilRowAsync(DrainCommands.Drain, DrainCommands.Undrain, isDrained: false);
        await UntilAllAreReadyAsync();

        var coordinators = _mesh.App.Services.GetRequiredService<CoordinatorCalls>();
        var refusal = await coordinators.AskAsync(HttpMethod.Put, "servers/nobody/drain", default);
        Assert.Equal((false, "Server 'nobody' does not exist. GET /v1/mesh/servers lists the servers."), refusal);

        Task UntilRowAsync(string enabled, string disabled, bool isDrained) => _mesh.App.ResourceNotifications.WaitForResourceAsync(
            "game-server-0", row => row.Snapshot.Urls.Any(url => url.DisplayProperties.DisplayName == DrainCommands.Drained) == isDrained &&
                row.Snapshot.Commands.Single(command => command.Name == enabled).State == ResourceCommandState.Enabled &&
                row.Snapshot.Commands.Single(command => command.Name == disabled).State == ResourceCommandState.Disabled)
            .WaitAsync(Wait.Limit);
    }

    /// <summary>Restart is Stop and Start.</summary>
    private async Task StopAndRestartAsync()
    {
        var server = (await _mesh.UntilAsync(now => now.Players == Bots, "all players")).Servers.MaxBy(server => server.Players)!.Name;
        var process = _mesh.Processes[server];

        await _mesh.CommandAsync(server, KnownResourceCommands.RestartCommand);

        await _mesh.UntilHealthyAgainAsync(server, process);
        await UntilMoreTransfersAsync(await UntilAllAreReadyAsync());
        await _dashboard.UntilTraceAsync("move", "release", "fence", "hand over", "take over");
    }

    private Task WatchAsync() => MonitoringTests.AssertWatchedAsync(_mesh);

    private async Task KillAsync()
    {
        await _mesh.CommandAsync((await _mesh.MeshAsync()).Servers.MaxBy(server => server.Regions)!.Name, KillCommand.Name);

        await _dashboard.UntilTraceAsync("failover", "silence", "fence", "take over");
        await Wait.UntilAsync(
            () => _mesh.Logs.Of("").Any(line => line.Text.Contains("The parent process reported", StringComparison.Ordinal)), "the death is proven");
    }

    private Task<Mesh> UntilAllAreReadyAsync() => _mesh.UntilAsync(now => now.Servers.Count(server => server.State == "ready") == 3, "three ready servers");

    // A player who stands still while its region changes hands is not counted for that moment.
    private async Task<Mesh> UntilMoreTransfersAsync(Mesh before)
    {
        var later = await _mesh.UntilAsync(now => now.Players == Bots && now.Transfers >= before.Transfers + 5, "transfers that keep growing, and all players");
        Assert.True(later.Disconnects == 0, $"{later.Disconnects} disconnects:\n{string.Join('\n', LastEvents())}");
        return later;
    }

    // The newest come first, because CI shortens long messages.
    private IEnumerable<string> LastEvents() => Directory.GetFiles(Path.Combine(_mesh.Folder, "logs"))
        .SelectMany(file => File.ReadLines(file).TakeLast(10).Select(line => $"{line} ({Path.GetFileName(file)})")).OrderDescending(StringComparer.Ordinal);
}
