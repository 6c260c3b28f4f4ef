using PlanetarySurvival.GameServer.Connections;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.GameServer.Telemetry;

/// <summary>The status of a game server: <c>GET /v1/server</c>.</summary>
/// <param name="Name">The server's name, such as game-server-0.</param>
/// <param name="Incarnation">Identifies this run of the process; it changes at every restart.</param>
/// <param name="Tick">The simulation's current tick.</param>
/// <param name="TicksPerSecond">Tick rate over the last five seconds.</param>
/// <param name="TickMillisecondsP50">Median duration of the last 1024 ticks.</param>
/// <param name="TickMillisecondsP99">99th percentile of the duration of the last 1024 ticks.</param>
/// <param name="LateTicks">Ticks that started at least one tick period late, since the process started.</param>
/// <param name="SkippedTicks">Ticks that were skipped since the process started.</param>
/// <param name="MapRevision">The revision of the region map that the server uses.</param>
/// <param name="Registered">Whether this incarnation has registered with a coordinator.</param>
/// <param name="Draining">Whether the server has asked for its regions to be migrated away.</param>
/// <param name="Players">Players with a connected client.</param>
/// <param name="Entities">Simulated players, connected or not.</param>
/// <param name="Clients">Client connections, including standby connections.</param>
/// <param name="Transfers">Players that arrived from another server process.</param>
/// <param name="Disconnects">Player sessions that were lost.</param>
/// <param name="GroundRefused">Region loads that were refused because of stored data that cannot be read.</param>
/// <param name="Regions">The regions that the map assigns to this server.</param>
internal sealed record ServerReport(
    string Name, Guid Incarnation, uint Tick, double TicksPerSecond, double TickMillisecondsP50, double TickMillisecondsP99,
    long LateTicks, long SkippedTicks, ulong MapRevision, bool Registered, bool Draining, int Players, int Entities, int Clients,
    ulong Transfers, ulong Disconnects, int GroundRefused, IReadOnlyList<RegionReport> Regions);

/// <summary>A region that a game server owns.</summary>
/// <param name="Id">The region id, in the form level:x,y,z.</param>
/// <param name="Epoch">The epoch whose lease the server holds or requests.</param>
/// <param name="Acting">Whether the server is authoritative for the region under a valid lease.</param>
/// <param name="Players">Players with a client.</param>
/// <param name="BackupSynced">Whether the region's replica is in sync.</param>
/// <param name="Closed">Why the region stays closed; null if it is open or still loading.</param>
internal sealed record RegionReport(string Id, ulong Epoch, bool Acting, int Players, bool BackupSynced, ClosureReport? Closed);

/// <summary>Why a region stays closed.</summary>
/// <param name="Reason">journal_unavailable, journal_damaged, unreadable_data or isolated.</param>
/// <param name="Detail">One sentence that names the server, file or row.</param>
internal sealed record ClosureReport(string Reason, string Detail);

/// <summary>A player in <c>GET /v1/players</c>.</summary>
/// <param name="Player">The player id.</param>
/// <param name="Region">The region that the player is in.</param>
/// <param name="Moving">Whether the player is being transferred between servers.</param>
/// <param name="InputsWaiting">Inputs in the player's jitter buffer.</param>
/// <param name="TicksWithoutInput">Ticks in which the player was active but had no input.</param>
/// <param name="RoundTripMilliseconds">Round-trip time to the client; 0 if none is connected.</param>
/// <param name="LossPercent">Recent loss of datagrams sent to the client.</param>
/// <param name="Refusals">Rejected packets, inputs and poses, by reason. Reasons with a count of 0 are omitted.</param>
internal sealed record PlayerReport(
    string Player, string Region, bool Moving, int InputsWaiting, uint TicksWithoutInput, double RoundTripMilliseconds, double LossPercent,
    IReadOnlyDictionary<string, uint> Refusals);

/// <summary>Makes <see cref="ServerReport"/>s.</summary>
internal sealed class ServerReporter(
    ServerIdentity identity, Simulation.Simulation simulation, TickMeter ticks, ServerNode mesh, ClientConnections connections)
{
    /// <summary>As it is now.</summary>
    public ServerReport Report()
    {
        var status = simulation.Status;
        return new ServerReport(
            identity.Name, identity.Incarnation, status.Tick,
            Math.Round(ticks.TicksPerSecond(MonotonicClock.NowMicroseconds), 2), ticks.DurationMilliseconds(0.5), ticks.DurationMilliseconds(0.99),
            ticks.Late, ticks.Skipped, status.MapRevision, mesh.IsRegistered, mesh.IsDraining, status.Players, status.Entities,
            connections.Count, status.Transfers, status.Disconnects, status.LoadsRefused,
            [.. status.Regions.Select(region => new RegionReport(
                region.Region.ToString(), region.Epoch, region.Acting, region.Players, region.SyncedReplica != default,
                region.Closure is { } closure ? new ClosureReport(ServerMetrics.SnakeCase(closure.Reason), closure.Detail) : null))]);
    }

    /// <summary>The players that are simulated here.</summary>
    public IEnumerable<PlayerReport> Players()
    {
        var status = simulation.Status;
        return status.Present.Select(entry => new PlayerReport(
            entry.Key.ToString(), entry.Value.Region.ToString(), entry.Value.Moving, entry.Value.InputsWaiting, entry.Value.TicksWithoutInput,
            Math.Round(entry.Value.RoundTripMilliseconds, 1), Math.Round(100 * entry.Value.LossShare, 1),
            Refused(status.Refused.GetValueOrDefault(entry.Key))));
    }

    private static Dictionary<string, uint> Refused(RefusalCounts counts) => Enum.GetValues<Refusal>()
        .Where(reason => counts[(int)reason] > 0)
        .ToDictionary(reason => ServerMetrics.SnakeCase(reason), reason => counts[(int)reason]);
}
