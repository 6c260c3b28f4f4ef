using System.Diagnostics.Metrics;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.GameServer.Telemetry;
using PlanetarySurvival.GameServer.Tests.Mesh;
using PlanetarySurvival.GameServer.Tests.Storage;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Status;
using PlanetarySurvival.Testing;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Tests.Telemetry;

public sealed class ClosedRegionTests(WorldDatabase world) : IClassFixture<WorldDatabase>
{
    [Fact]
    public async Task A_region_that_waits_for_a_journal_says_so_everywhere_until_it_opens()
    {
        var region = OneHandCoordinator.Region;
        await world.ExecuteAsync($"INSERT INTO region_journals (region, epoch, number, server, journal) VALUES ({region.Packed}, 1, 9, 'game-server-7', 2)");
        await using var coordinator = await OneHandCoordinator.StartAsync();
        await using var server = await TestServer.StartAsync(coordinators: [coordinator.Address], database: world.ConnectionString);
        using var channel = MeshChannel.Create(server.GrpcAddress, TestServer.MeshSecret);
        using var http = new HttpClient { BaseAddress = server.Http };
        var peer = new Wire.GameServer.GameServerClient(channel);

        await Wait.UntilAsync(() => server.Logs.Of(nameof(ClosureLog)).Count > 0, "the closure is logged");

        var closed = Assert.Single((await peer.LookAsync(new Wire.LookRequest())).Closed);
        Assert.Equal((region.Packed, "journal_unavailable"), (closed.Region, closed.Reason));
        Assert.Contains("game-server-7", closed.Detail);
        Assert.Contains(closed.Detail, server.Logs.Of(nameof(ClosureLog))[0].Text);
        Assert.Equal(new ClosureReport(closed.Reason, closed.Detail), (await http.GetFromJsonAsync<ServerReport>("/v1/server"))!.Regions.Single().Closed);
        Assert.Equal((HealthStatus.Degraded, $"Region {region} stays closed: {closed.Detail}"), await HealthAsync());
        Assert.Equal(["journal_unavailable 1", "journal_damaged 0", "unreadable_data 0", "isolated 0"], Gauge(server));

        // This is the server's only region. The AppHost and Kubernetes must not wait for what only an operator can resolve.
        await server.Get<TickLoop>().Warm;
        using var ready = await http.GetAsync("/ready");
        Assert.True(ready.IsSuccessStatusCode, await ready.Content.ReadAsStringAsync());

        await world.ExecuteAsync("DELETE FROM region_journals");

        await Wait.UntilAsync(() => server.Logs.Of(nameof(ClosureLog))[^1].Text.Contains("no longer closed"), "the opening is logged");
        Assert.Empty((await peer.LookAsync(new Wire.LookRequest())).Closed);
        Assert.Equal(HealthStatus.Healthy, (await HealthAsync()).Status);
        Assert.Contains("journal_unavailable 0", Gauge(server));

        async Task<(HealthStatus Status, string? Description)> HealthAsync()
        {
            var check = (await server.Get<HealthCheckService>().CheckHealthAsync(one => one.Name == "journal")).Entries["journal"];
            return (check.Status, check.Description);
        }
    }

    [Fact]
    public void A_closure_is_logged_when_it_appears_or_changes_and_once_a_minute()
    {
        using var logs = new CapturedLogs();
        using var loggers = new LoggerFactory([logs]);
        using var log = new ClosureLog(null!, TimeProvider.System, loggers.CreateLogger<ClosureLog>());
        var waiting = new RegionStatus(OneHandCoordinator.Region, 1, false, true, 0, default) { Closure = new(ClosureReason.JournalUnavailable, "A.") };
        var damaged = waiting with { Closure = new(ClosureReason.JournalDamaged, "B.") };

        foreach (var (region, seconds) in new[] { (waiting, 0), (waiting, 1), (damaged, 2), (damaged, 61), (damaged, 62), (damaged, 63) })
            log.Compare([region], TimeSpan.FromSeconds(seconds));
        log.Compare([], TimeSpan.FromSeconds(64));
        log.Compare([], TimeSpan.FromSeconds(65));

        Assert.Equal(
            [
                "Region 0:0,3,0 stays closed (journal_unavailable): A. See RegionClosed in the runbook.",
                "Region 0:0,3,0 stays closed (journal_damaged): B. See RegionClosed in the runbook.",
                "Region 0:0,3,0 stays closed (journal_damaged): B. See RegionClosed in the runbook.",
                "This server no longer owns the closed region 0:0,3,0.",
            ],
            logs.Of(nameof(ClosureLog)).Select(line => line.Text));
    }

    // Not from /metrics, which also has the meters of other tests' servers.
    private static List<string> Gauge(TestServer server)
    {
        var values = new List<string>();
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Name == "closed_regions" && instrument.Meter.Scope == server.Get<IMeterFactory>())
                listener.EnableMeasurementEvents(instrument);
        };
        listener.SetMeasurementEventCallback<int>((_, value, labels, _) => values.Add($"{labels[0].Value} {value}"));
        listener.Start();
        listener.RecordObservableInstruments();
        return values;
    }
}
