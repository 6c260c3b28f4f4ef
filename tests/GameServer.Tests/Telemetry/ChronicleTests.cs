using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.Extensions.Logging;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.GameServer.Telemetry;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Telemetry;

public sealed class ChronicleTests
{
    private static readonly RegionId From = new(0, 0, 3, 0);
    private static readonly RegionId To = new(0, -1, 3, 0);
    private static readonly PlayerId Ada = new(7);

    [Fact]
    public async Task A_transfer_is_one_trace_over_both_servers()
    {
        var id = new TransferId(From, 3, 9);
        using var told = new ToldSpans(SharedTraces.OfTransfer($"{id}"));
        await using var source = await TestServer.StartAsync(ticks: false);
        await using var target = await TestServer.StartAsync(ticks: false);

        source.Get<Chronicle>().Add(new TransferEnded(id, Ada, To, "target", Arrived: true, IntentTicks: 9, Ticks: 18));
        target.Get<Chronicle>().Add(new TransferTaken(id, Ada, To, "source", Arrived: true, Ticks: 9));

        var spans = await told.UntilAsync("transfer", "prepare", "commit", "arrive");
        var (whole, prepare, commit, arrive) = (spans[0], spans[1], spans[2], spans[3]);
        Assert.All([prepare, commit], part => Assert.Equal(whole.SpanId, part.ParentSpanId));
        Assert.Equal([default, default], [whole.ParentSpanId, arrive.ParentSpanId]);
        Assert.Equal([300, 100, 200, 100], spans.Select(Milliseconds));
        Assert.Equal(prepare.StartTimeUtc + prepare.Duration, commit.StartTimeUtc);
        Assert.All([whole, arrive], span => Assert.Equal(Ada.ToString(), span.GetTagItem("transfer.player")));
        Assert.Equal(ActivityStatusCode.Ok, whole.Status);
    }

    [Fact]
    public async Task A_join_goes_on_in_the_trace_of_its_ticket()
    {
        var ticket = Guid.NewGuid();
        using var told = new ToldSpans(SharedTraces.OfTicket(ticket));
        await using var server = await TestServer.StartAsync(ticks: false);

        var issued = DateTimeOffset.UtcNow - TimeSpan.FromSeconds(1);
        server.Get<Chronicle>().Add(new PlayerJoined(Ada, ticket, issued, To, DenyReason.None, ClaimTicks: 9, ShowTicks: 18));

        var spans = await told.UntilAsync("join", "connect", "claim", "show");
        Assert.Equal([100, 200], spans.Skip(2).Select(Milliseconds));
        Assert.InRange(Milliseconds(spans[0]), 1000, 60_000);
        Assert.All(spans.Skip(1), part => Assert.Equal(spans[0].SpanId, part.ParentSpanId));
        Assert.Equal((Ada.ToString(), To.ToString()), (spans[0].GetTagItem("join.player"), spans[0].GetTagItem("join.region")));
    }

    [Fact]
    public async Task A_region_that_moves_is_one_trace_over_both_servers()
    {
        using var told = new ToldSpans(SharedTraces.OfOwner(From.ToString(), 4));
        await using var source = await TestServer.StartAsync("game-server-0", ticks: false);
        await using var target = await TestServer.StartAsync("game-server-1", ticks: false);

        source.Get<Chronicle>().Add(new RegionHandedOver(From, 3, "game-server-1", Players: 5, Ticks: 9));
        target.Get<Chronicle>().Add(new RegionTakenOver(From, 4, "game-server-0", Players: 5, Ticks: 9, PauseTicks: 27));

        var spans = await told.UntilAsync("hand over", "take over");
        Assert.All(spans, span => Assert.Equal(
            ("game-server-0", "game-server-1", 5), (span.GetTagItem("region.from"), span.GetTagItem("region.to"), span.GetTagItem("region.players"))));
        Assert.Equal(300.0, spans[1].GetTagItem("region.pause_ms"));
    }

    [Fact]
    public async Task The_log_of_a_transfer_belongs_to_its_span()
    {
        var id = new TransferId(From, 4, 1);
        var seen = new ConcurrentQueue<(string Text, ActivityTraceId Trace)>();
        using var told = new ToldSpans(SharedTraces.OfTransfer($"{id}"));
        using var logging = LoggerFactory.Create(builder => builder.AddProvider(new ActivityLogs(seen)));
        await using var server = await TestServer.StartAsync(ticks: false);
        var traces = new TransferTraces(server.Get<ServerIdentity>(), server.Get<SharedTraces>(), logging.CreateLogger<TransferTraces>());

        traces.Tell(new TransferEnded(id, Ada, To, "target", Arrived: false, IntentTicks: 1, Ticks: 1), DateTimeOffset.UtcNow);

        var (text, trace) = Assert.Single(seen);
        Assert.Contains("was refused", text, StringComparison.Ordinal);
        Assert.Equal(SharedTraces.OfTransfer($"{id}"), trace);
        Assert.Equal(ActivityStatusCode.Error, (await told.UntilAsync("transfer"))[0].Status);
    }

    [Fact]
    public async Task Happenings_that_the_queue_has_no_room_for_are_told_of()
    {
        var seen = new CapturedLogs();
        using var logging = LoggerFactory.Create(builder => builder.AddProvider(seen));
        await using var server = await TestServer.StartAsync(ticks: false);
        using var chronicle = new Chronicle(
            server.Get<JoinTraces>(), server.Get<RegionTraces>(), server.Get<TransferTraces>(), TimeProvider.System, logging.CreateLogger<Chronicle>());

        for (uint number = 1; number <= Chronicle.QueuedMax + 5; number++)
            chronicle.Add(new TransferTaken(new TransferId(From, 5, number), Ada, To, "source", Arrived: false, Ticks: 1));
        await chronicle.StartAsync(TestContext.Current.CancellationToken);

        await Wait.UntilAsync(
            () => seen.Of(nameof(Chronicle)).Any(line => line.Text.StartsWith("Dropped 5 telemetry events", StringComparison.Ordinal)), "the warning");
        await chronicle.StopAsync(TestContext.Current.CancellationToken);
    }

    private static double Milliseconds(Activity span) => Math.Round(span.Duration.TotalMilliseconds);

    private sealed class ActivityLogs(ConcurrentQueue<(string Text, ActivityTraceId Trace)> seen) : ILoggerProvider, ILogger
    {
        public ILogger CreateLogger(string categoryName) => this;

        public IDisposable? BeginScope<TState>(TState state) where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            seen.Enqueue((formatter(state, exception), Activity.Current?.TraceId ?? default));

        public void Dispose()
        {
        }
    }
}
