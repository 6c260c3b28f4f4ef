using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Rules;

namespace PlanetarySurvival.GameServer.Runtime;

/// <summary>Counters and histograms; <c>ServerGauges</c> has the gauges. Metric names are a released interface: no unit is set.</summary>
/// <remarks>Counters are numbers of ours that are read on demand, so that they cost next to nothing and show 0 before the first event.</remarks>
internal sealed class ServerMetrics
{
    /// <summary>The meter.</summary>
    public const string MeterName = "PlanetarySurvival.GameServer";

    private static readonly double[] StepBoundsMilliseconds = [0.1, 0.25, 0.5, 1, 2, 3, 4, 6, 8, 10, 11.1, 15, 22, 33, 50, 100];
    private static readonly double[] TransferBoundsMilliseconds = [11, 22, 33, 50, 75, 100, 150, 250, 500, 1000, 2500, 5000];

    private static readonly double[] RoundTripBoundsMilliseconds = [1, 5, 10, 20, 30, 50, 75, 100, 150, 200, 300, 500, 1000];
    private static readonly double[] LossBounds = [0, 0.001, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5];
    private static readonly double[] FlushBoundsMilliseconds = [0.1, 0.25, 0.5, 1, 2, 4, 8, 15, 30, 60, 125, 250, 500, 1000, 5000];

    private readonly long[] _dropped = new long[Enum.GetValues<DropReason>().Length];
    private readonly long[] _refused = new long[Enum.GetValues<DenyReason>().Length];
    private readonly Histogram<double> _transferDuration;
    private readonly Histogram<double> _step;
    private readonly Histogram<double> _physics;
    private readonly Histogram<double> _roundTrip;
    private readonly Histogram<double> _loss;
    private long _transfers;
    private long _transferFailures;
    private readonly Histogram<double> _journalFlush;
    private long _journalBytes;
    private long _journalFailures;
    private long _fenceRefusals;
    private long _checkpointsLost;
    private long _dependenciesDropped;
    private long _structureEventsLost;
    private readonly Counter<long> _expiredItems;
    private readonly Counter<long> _expiredEntities;
    private readonly ConcurrentDictionary<string, long> _handlerFailures = new(StringComparer.Ordinal);

    public ServerMetrics(IMeterFactory meters)
    {
        var meter = meters.Create(MeterName);
        meter.CreateObservableCounter(
            "packets_dropped_total", () => ByReason<DropReason>(_dropped), description: "Packets dropped, by reason.");
        meter.CreateObservableCounter(
            "connections_refused_total", () => ByReason<DenyReason>(_refused), description: "Connection requests refused, by reason.");
        meter.CreateObservableCounter(
            "authority_transfer_count", () => Volatile.Read(ref _transfers), description: "Players transferred to another region's owner.");
        meter.CreateObservableCounter(
            "authority_transfer_failures", () => Volatile.Read(ref _transferFailures),
            description: "Player transfers that were refused or aborted, and players stopped at the boundary of an unreachable region.");
        _transferDuration = meter.CreateHistogram(
            "authority_transfer_duration_ms",
            description: "Time from the commit of a transfer until its outcome is durable, in milliseconds.",
            advice: new InstrumentAdvice<double> { HistogramBucketBoundaries = TransferBoundsMilliseconds });
        _journalFlush = meter.CreateHistogram(
            "journal_flush_ms", description: "Time to write a batch of journal records and flush it to disk, in milliseconds.",
            advice: new InstrumentAdvice<double> { HistogramBucketBoundaries = FlushBoundsMilliseconds });
        meter.CreateObservableCounter("journal_bytes_total", () => Volatile.Read(ref _journalBytes), description: "Bytes written to the journal.");
        meter.CreateObservableCounter(
            "journal_failures_total", () => Volatile.Read(ref _journalFailures), description: "Failures to write the journal or to start a journal file.");
        meter.CreateObservableCounter(
            "fence_refusals_total", () => Volatile.Read(ref _fenceRefusals),
            description: "Database writes refused by fencing, because the region has a newer owner.");
        meter.CreateObservableCounter(
            "checkpoints_lost_total", () => Volatile.Read(ref _checkpointsLost),
            description: "Regions that were rewritten because the database had lost a committed checkpoint.");
        _expiredItems = meter.CreateCounter<long>("expired_items_total", description: "Units of items whose lifetime has ended.");
        _expiredEntities = meter.CreateCounter<long>("expired_entities_total", description: "Entities whose lifetime has ended.");
        meter.CreateObservableCounter(
            "game_handler_failures_total", () => _handlerFailures.Select(count => new Measurement<long>(count.Value, [new("handler", count.Key)])),
            description: "Calls of the game's handlers that threw or exceeded a limit, and changed nothing.");
        meter.CreateObservableCounter(
            "game_handler_calls_total", () => ByHandler(times => times.Calls, 1), description: "Calls of the game's handlers.");
        meter.CreateObservableCounter(
            "game_handler_seconds_total", () => ByHandler(times => times.Microseconds, 1e-6),
            description: "Time spent in the game's handlers.");
        meter.CreateObservableCounter(
            "checkpoint_dependencies_dropped_total", () => Volatile.Read(ref _dependenciesDropped),
            description: "Checkpoints that were committed without that of a neighbour, which had not saved for 15 s.");
        meter.CreateObservableCounter(
            "structure_events_lost_total", () => Volatile.Read(ref _structureEventsLost),
            description: "Events that are missing from the structure history, because the database did not take them in time.");
        _step = meter.CreateHistogram(
            "tick_duration_ms", description: "Duration of a tick, in milliseconds.",
            advice: new InstrumentAdvice<double> { HistogramBucketBoundaries = StepBoundsMilliseconds });
        _physics = meter.CreateHistogram(
            "physics_step_ms", description: "The part of a tick that moves players and item drops, applies actions and runs machines, in milliseconds.",
            advice: new InstrumentAdvice<double> { HistogramBucketBoundaries = StepBoundsMilliseconds });
        _roundTrip = meter.CreateHistogram(
            "client_round_trip_ms", description: "Round-trip time to clients in milliseconds, sampled once a second per client.",
            advice: new InstrumentAdvice<double> { HistogramBucketBoundaries = RoundTripBoundsMilliseconds });
        _loss = meter.CreateHistogram(
            "client_loss_ratio", description: "Recent loss ratio of datagrams sent to clients, sampled once a second per client.",
            advice: new InstrumentAdvice<double> { HistogramBucketBoundaries = LossBounds });
    }

    /// <summary>Packets that were not used for this reason, since the start.</summary>
    public long PacketsDropped(DropReason reason) => Volatile.Read(ref _dropped[(int)reason]);

    /// <summary>A packet was not used.</summary>
    public void PacketDropped(DropReason reason) => Interlocked.Increment(ref _dropped[(int)reason]);

    /// <summary>A client was not let in.</summary>
    public void ConnectionRefused(DenyReason reason) => Interlocked.Increment(ref _refused[(int)reason]);

    /// <summary>A tick took so long.</summary>
    public void TickTook(long microseconds) => _step.Record(microseconds / 1000.0);

    /// <summary>The physics stages of a tick took so long.</summary>
    public void PhysicsTook(long microseconds) => _physics.Record(microseconds / 1000.0);

    /// <summary>The database has lost a committed checkpoint.</summary>
    public void CheckpointLost() => Interlocked.Increment(ref _checkpointsLost);

    /// <summary>A checkpoint stopped waiting for that of a neighbour.</summary>
    public void DependencyDropped() => Interlocked.Increment(ref _dependenciesDropped);

    /// <summary>The game's handlers and their times; null without a game.</summary>
    public (IReadOnlyList<Handler> All, HandlerTimes Times)? Handlers { get; set; }

    /// <summary>Counts failures of one of the game's handlers. Counting 0 at start lets an alert see the first one.</summary>
    public void HandlerFailed(string handler, int times = 1) => _handlerFailures[handler] = _handlerFailures.GetValueOrDefault(handler) + times;

    public void Expired(string name, uint count, bool isItem) =>
        (isItem ? _expiredItems : _expiredEntities).Add(count, new KeyValuePair<string, object?>("type", name));

    /// <summary>Events were not written to the structure history.</summary>
    public void StructureEventsLost(long count) => Interlocked.Add(ref _structureEventsLost, count);

    /// <summary>The way to a client was measured.</summary>
    public void PathMeasured(in ClientPath path)
    {
        _roundTrip.Record(path.RoundTripMilliseconds);
        _loss.Record(path.LossShare);
    }

    /// <summary>So many bytes are on the journal's disk, after so long.</summary>
    public void JournalFlushed(long bytes, TimeSpan duration)
    {
        Interlocked.Add(ref _journalBytes, bytes);
        _journalFlush.Record(duration.TotalMilliseconds);
    }

    /// <summary>The journal could not be written.</summary>
    public void JournalFailed() => Interlocked.Increment(ref _journalFailures);

    /// <summary>The database refused a region, since its fence is another server's.</summary>
    public void FenceRefused() => Interlocked.Increment(ref _fenceRefusals);

    /// <summary>A transfer ended.</summary>
    public void TransferEnded(bool arrived, double milliseconds)
    {
        if (!arrived)
        {
            Interlocked.Increment(ref _transferFailures);
            return;
        }

        Interlocked.Increment(ref _transfers);
        _transferDuration.Record(milliseconds);
    }

    private IEnumerable<Measurement<double>> ByHandler(Func<HandlerTimes, long[]> counts, double factor) => Handlers is var (all, times)
        ? all.Select(handler =>
            new Measurement<double>(Volatile.Read(ref counts(times)[handler.Index]) * factor, [new("handler", handler.Name)]))
        : [];

    private static IEnumerable<Measurement<long>> ByReason<TReason>(long[] counts) where TReason : struct, Enum =>
        Enum.GetValues<TReason>().Select((reason, i) => new Measurement<long>(
            Volatile.Read(ref counts[i]), ReasonLabel(reason)));

    /// <summary>A reason as a metric says it: in snake case.</summary>
    internal static KeyValuePair<string, object?> ReasonLabel(Enum reason) => new("reason", SnakeCase(reason));

    /// <summary>The name of a reason in snake case.</summary>
    internal static string SnakeCase(Enum reason) => string.Concat(
        reason.ToString().Select((letter, i) => char.IsUpper(letter) && i > 0 ? $"_{char.ToLowerInvariant(letter)}" : $"{char.ToLowerInvariant(letter)}"));
}
