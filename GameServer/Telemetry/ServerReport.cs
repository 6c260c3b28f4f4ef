using PlanetarySurvival.GameServer.Connections;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.GameServer.Telemetry;

/// <summary>This server in a few numbers: <c>GET /v1/server</c>.</summary>
/// <param name="Name">The resource's name.</param>
/// <param name="Incarnation">This start of the process.</param>
/// <param name="Tick">Of the simulation.</param>
/// <param name="TicksPerSecond">Over the last five seconds.</param>
/// <param name="TickMillisecondsP50">Half of the last ticks took no longer.</param>
/// <param name="TickMillisecondsP99">Nearly all of the last ticks took no longer.</param>
/// <param name="LateTicks">Since the start.</param>
/// <param name="SkippedTicks">Since the start.</param>
/// <param name="MapRevision">Of the map that is acted by.</param>
/// <param name="Registered">Whether a coordinator knows this incarnation.</param>
/// <param name="Draining">Whether it wants to be emptied.</param>
/// <param name="Players">Players with a client that sees them.</param>
/// <param name="Entities">Players that are simulated.</param>
/// <param name="Clients">Connections, standby ones included.</param>
/// <param name="Transfers">Players that came from another process.</param>
/// <param name="Disconnects">Sessions that were lost.</param>
/// <param name="GroundRefused">Region loads that were refused because of stored data that cannot be read.</param>
/// <param name="Regions">The map gives these to this process.</param>
internal sealed record ServerReport(
    string Name, Guid Incarnation, uint Tick, double TicksPerSecond, double TickMillisecondsP50, double TickMillisecondsP99,
    long LateTicks, long SkippedTicks, ulong MapRevision, bool Registered, bool Draining, int Players, int Entities, int Clients,
    ulong Transfers, ulong Disconnects, int GroundRefused, IReadOnlyList<RegionReport> Regions);

/// <summary>A region in a <see cref="ServerReport"/>.</summary>
/// <param name="Id">level:x,y,z.</param>
/// <param name="Epoch">The epoch that is held or asked for.</param>
/// <param name="Acting">Whether permission stands.</param>
/// <param name="Players">Players with a client.</param>
/// <param name="BackupSynced">Whether another server holds everything.</param>
/// <param name="Closed">Why it stays closed; null if it is open or only loading.</param>
internal sealed record RegionReport(string Id, ulong Epoch, bool Acting, int Players, bool BackupSynced, ClosureReport? Closed);

/// <summary>Why a region stays closed.</summary>
/// <param name="Reason">journal_unavailable, journal_damaged or unreadable_data.</param>
/// <param name="Detail">One sentence that names the server, file or row.</param>
internal sealed record ClosureReport(string Reason, string Detail);

/// <summary>A player in <c>GET /v1/players</c>.</summary>
/// <param name="Player">The id.</param>
/// <param name="Region">Where it is.</param>
/// <param name="Moving">Whether it is between servers.</param>
/// <param name="InputsWaiting">Inputs that are here beforehand, because its path is uneven.</param>
/// <param name="TicksWithoutInput">Ticks in which it went on and had no input.</param>
/// <param name="RoundTripMilliseconds">To its client and back; 0 without one.</param>
/// <param name="LossPercent">Of the datagrams lately sent to its client.</param>
/// <param name="Refusals">What its client was refused, by reason, if anything.</param>
internal sealed record PlayerReport(
    string Player, string Region, bool Moving, int InputsWaiting, uint TicksWithoutInput, double RoundTripMilliseconds, double LossPercent,
    IReadOnlyDictionary<string, uint> Refusals);

/// <summary>Makes <see cref="ServerReport"/>s.</summary>
internal sealed class ServerReporter(
    ServerIdentity identity, Simulation.Simulation simulation, TickMeter ticks, MeshLink mesh, ClientConnections connections)
{
    /// <summary>As it is now.</summary>
    public ServerReport Report()
    {
        var status = simulation.Status;
        return new ServerReport(
            identity.Name, identity.Incarnation, status.Tick,
            Math.Round(ticks.TicksPerSecond(MonotonicClock.NowMicroseconds), 2), ticks.DurationMilliseconds(0.5), ticks.DurationMilliseconds(0.99),
            ticks.Late, ticks.Skipped, status.MapRevision, mesh.IsRegistered, mesh.IsDraining, status.Players, status.Entities,
            connections.Count, status.Transfers, status.Disconnects, status.GroundRefused,
            [.. status.Regions.Select(region => new RegionReport(
                region.Region.ToString(), region.Epoch, region.Acting, region.Players, region.SyncedBackup != default,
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
