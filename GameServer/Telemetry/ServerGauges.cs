using System.Diagnostics.Metrics;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.GameServer.Connections;
using PlanetarySurvival.GameServer.Journals;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Peers;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Speakers;
using PlanetarySurvival.Simulation.Status;

namespace PlanetarySurvival.GameServer.Telemetry;

/// <summary>What is measured when someone asks; see <see cref="ServerMetrics"/>.</summary>
internal sealed class ServerGauges
{
    public ServerGauges(
        IMeterFactory meters, TickMeter ticks, ProcessLoad load, Simulation.Simulation simulation, ClientConnections connections, PeerLinks peers,
        Journal journal, LoadGovernor governor, LoginQueue logins)
    {
        var meter = meters.Create(ServerMetrics.MeterName);
        BacklogGauges.Create(meter, simulation.Backlog, simulation.Context.BuiltGame);
        meter.CreateObservableGauge(
            "server_fps_avg", () => ticks.TicksPerSecond(MonotonicClock.NowMicroseconds), description: "Ticks per second, averaged over five seconds.");
        meter.CreateObservableGauge(
            "server_cpu_usage", () => load.Read(0).Cpu, description: "CPU usage of this process, in cores.");
        meter.CreateObservableGauge(
            "server_memory_mb", () => load.Read(0).MemoryMegabytes, description: "Working set in megabytes.");
        meter.CreateObservableGauge(
            "active_players", () => simulation.Status.Players, description: "Connected players for which this server is authoritative.");
        meter.CreateObservableGauge(
            "active_regions", () => simulation.Status.Regions.Count(region => region.Acting),
            description: "Regions for which this server is authoritative under a valid lease.");
        meter.CreateObservableGauge(
            "closed_regions", () => Closed(simulation.Status), description: "Regions that this server owns and keeps closed, by reason.");
        meter.CreateObservableGauge(
            "region_contents", () => Contents(simulation.Status),
            description: "What each region holds, if that is over half of its limit.");
        meter.CreateObservableGauge(
            "terrain_chunks_loaded", () => simulation.Status.Chunks, description: "Terrain chunks in memory.");
        meter.CreateObservableGauge(
            "terrain_edited_chunks", () => simulation.Status.EditedChunks, description: "Edited chunks in memory, including copies from neighbours.");
        meter.CreateObservableGauge(
            "terrain_paged_out_chunks", () => simulation.Status.PagedOutChunks, description: "Edited chunks of this server that are only in the database.");
        meter.CreateObservableGauge(
            "terrain_waiting_players", () => simulation.Status.PlayersAwaitingTerrain, description: "Players who cannot move until a chunk is paged in.");
        meter.CreateObservableCounter(
            "player_refusals_total", () => Refused(simulation.Status.Refusals),
            description: "Client packets, inputs and poses rejected by validation, by reason.");
        meter.CreateObservableCounter(
            "stream_frames_dropped_total", () => Dropped(simulation.Speakers),
            description: "Frames of voice and other streams that were not relayed, by reason.");
        meter.CreateObservableCounter(
            "peer_frames_unreadable_total", () => simulation.Context.Frames.Unreadable,
            description: "Frames from other game servers that were dropped, because their kind is unknown or their fields are malformed.");
        meter.CreateObservableCounter(
            "player_ticks_without_input_total", () => (long)simulation.Status.TicksWithoutInput,
            description: "Ticks in which an active player had no input, because it was late, lost or not sent yet.");
        meter.CreateObservableCounter(
            "bytes_sent_total", () => connections.BytesSent, description: "UDP payload bytes sent to clients.");
        meter.CreateObservableCounter(
            "bytes_received_total", () => connections.BytesReceived, description: "UDP payload bytes received from clients.");
        meter.CreateObservableGauge(
            "avg_inter_server_latency_ms", () => LatencyMilliseconds(peers), description: "Mean round-trip time to linked game servers, in milliseconds.");
        meter.CreateObservableGauge("journal_backlog_bytes", () => journal.BytesQueued, description: "Bytes queued for the journal.");
        meter.CreateObservableCounter("ticks_late", () => ticks.Late, description: "Ticks that started at least one tick period late.");
        meter.CreateObservableCounter("ticks_skipped", () => ticks.Skipped, description: "Ticks that were skipped.");
        meter.CreateObservableGauge(
            "server_load", () => governor.Load, description: "Median share of a tick's period that the tick or the send thread needs.");
        meter.CreateObservableGauge(
            "snapshot_rate_hz", () => ProtocolLimits.TickRate / governor.SnapshotInterval, description: "Snapshots per second to each client: 90, 45 or 30.");
        meter.CreateObservableGauge("login_queue_length", () => logins.Length, description: "Players who wait for room on this server.");
        meter.CreateObservableGauge("connected_clients", () => connections.Count, description: "Client connections, including standby connections.");
    }

    private static IEnumerable<Measurement<long>> Refused(RefusalCounts counts) =>
        Enum.GetValues<Refusal>().Select(reason => new Measurement<long>(counts[(int)reason], ServerMetrics.ReasonLabel(reason)));

    private static IEnumerable<Measurement<long>> Dropped(SpeakerStage speakers) =>
        Enum.GetValues<FrameDrop>().Select(reason => new Measurement<long>(speakers.Dropped(reason), ServerMetrics.ReasonLabel(reason)));

    private static IEnumerable<Measurement<int>> Closed(SimulationStatus status) => Enum.GetValues<ClosureReason>()
        .Select(reason => new Measurement<int>(status.Regions.Count(region => region.Closure?.Reason == reason), ServerMetrics.ReasonLabel(reason)));

    private static IEnumerable<Measurement<int>> Contents(SimulationStatus status) =>
        from region in status.Regions
        let all = region.Contents
        from kind in new (string Name, int Count)[] { ("drops", all.Drops), ("structures", all.Structures), ("entities", all.GameEntities) }
        where kind.Count > RegionEntities.CountMax / 2
        select new Measurement<int>(kind.Count, new("region", region.Region.ToString()), new("kind", kind.Name));

    private static double LatencyMilliseconds(PeerLinks peers) => peers.Links
        .Select(link => link.RoundTrip?.TotalMilliseconds)
        .Average() ?? 0;
}
