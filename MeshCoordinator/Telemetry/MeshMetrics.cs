using System.Diagnostics.Metrics;
using System.Text.Json;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Planning;

namespace PlanetarySurvival.MeshCoordinator.Telemetry;

/// <summary>What a coordinator shows about itself. Names are final: no unit is set, since exporters would append it.</summary>
internal sealed class MeshMetrics
{
    /// <summary>The meter's name.</summary>
    public const string MeterName = "PlanetarySurvival.MeshCoordinator";

    private static readonly double[] PlanBoundsMilliseconds = [0.1, 0.25, 0.5, 1, 2.5, 5, 10, 25, 50, 100, 250];
    private static readonly string[] IsolatedKinds = ["region", "player", "handler"];
    private static readonly long[] PlayersBounds = [0, 1, 2, 5, 10, 20, 40, 80, 160];

    private static readonly KeyValuePair<string, object?>[] Reasons =
        [.. Enum.GetValues<PlanReason>().Select(reason => KeyValuePair.Create("reason", (object?)JsonNamingPolicy.SnakeCaseLower.ConvertName($"{reason}")))];

    private readonly Histogram<double> _plan;
    private readonly Histogram<long> _players;
    private readonly long[] _changes = new long[Reasons.Length];
    private long _takeOvers;

    public MeshMetrics(IMeterFactory meters, IMeshLog log)
    {
        var meter = meters.Create(MeterName);
        meter.CreateObservableGauge("coordinator_is_leader", () => log.Leading is null ? 0 : 1, description: "1 on the leader, 0 elsewhere.");
        meter.CreateObservableGauge("coordinator_term", () => (long)log.Term, description: "The current Raft term.");
        meter.CreateObservableCounter("coordinator_commits_total", () => log.EntriesApplied,
            description: "Raft log entries applied since the process started.");
        meter.CreateObservableGauge(
            "coordinator_servers", () => log.Applied.Servers.Values.Count(s => s.IsLive), description: "Game servers that are ready or draining.");
        meter.CreateObservableGauge("coordinator_regions", () => log.Applied.Regions.Count, description: "Active regions.");

        meter.CreateObservableGauge(
            "coordinator_isolations",
            () => IsolatedKinds.Select(kind => new Measurement<int>(
                log.Applied.Isolations.Count(isolation => isolation.Part.Kind == kind), KeyValuePair.Create("kind", (object?)kind))),
            description: "Regions and players that are isolated, and handlers that are switched off.");

        // Told from 0 on: of a counter that first appears with a new leader's first failover, no rate would show that one.
        meter.CreateObservableCounter(
            "coordinator_takeovers_total", () => Volatile.Read(ref _takeOvers),
            description: "Region ownership changes led by this coordinator: failovers and planned migrations.");
        meter.CreateObservableCounter(
            "coordinator_changes_total", () => Reasons.Select((reason, i) => new Measurement<long>(Volatile.Read(ref _changes[i]), reason)),
            description: "Mesh changes planned by this coordinator, by reason.");
        _plan = meter.CreateHistogram(
            "coordinator_plan_ms", description: "Duration of one planning round in milliseconds. The leader runs 4 to 20 a second.",
            advice: new InstrumentAdvice<double> { HistogramBucketBoundaries = PlanBoundsMilliseconds });
        _players = meter.CreateHistogram(
            "coordinator_region_players", description: "Players per region, sampled by the leader every two seconds.",
            advice: new InstrumentAdvice<long> { HistogramBucketBoundaries = PlayersBounds });
    }

    /// <summary>A region has got its next epoch.</summary>
    public void TakeOver() => Interlocked.Increment(ref _takeOvers);

    /// <summary>Something is to change in the mesh.</summary>
    public void Change(PlanReason reason) => Interlocked.Increment(ref _changes[(int)reason]);

    /// <summary>A round of planning took so long.</summary>
    public void Planned(TimeSpan duration) => _plan.Record(duration.TotalMilliseconds);

    /// <summary>A region has so many players.</summary>
    public void RegionHas(uint players) => _players.Record(players);
}
