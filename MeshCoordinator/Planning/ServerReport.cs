using System.Collections.Immutable;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Leases;
using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>What one heartbeat of a game server said.</summary>
/// <remarks>
/// <c>At</c>: When it arrived, by the leader's clock.<br/>
/// <c>Held</c>: The regions that it asks permission to act for.<br/>
/// <c>Wanted</c>: The regions that its players are in or near, or are about to enter.<br/>
/// <c>Playing</c>: The players with a client there, and for a moment those that it handed over.<br/>
/// <c>Draining</c>: It wants to go.
/// </remarks>
internal sealed record ServerReport(
    IncarnationId Incarnation, TimeSpan At, ReportedLoad Load, ServerCounters Counters, ImmutableArray<HeldReport> Held,
    ImmutableArray<RegionId> Wanted, ImmutableArray<ulong> Playing, bool Draining)
{
    /// <summary>Regions that it asks for as well, since they may be its own by the time of the answer.</summary>
    public ImmutableArray<RegionEpochPair> Expected { get; init; } = [];

    /// <summary>The regions on the other side of its open transfers.</summary>
    public ImmutableArray<RegionId> WantedForTransfers { get; init; } = [];

    /// <summary>The regions that its messages and deadlines need.</summary>
    public ImmutableArray<RegionId> WantedForWork { get; init; } = [];

    /// <summary>What it shares power or a network with; empty if it did not say.</summary>
    public string Zone { get; init; } = "";

    /// <summary>The map revision that <see cref="Held"/> was computed from.</summary>
    public ulong AppliedRevision { get; init; }

    /// <summary>Names of the servers that it cannot replicate to.</summary>
    public ImmutableArray<string> Unreachable { get; init; } = [];

    /// <summary>Owners of regions with players, which it replicates but has stopped hearing.</summary>
    public ImmutableArray<SilentOwner> SilentOwners { get; init; } = [];

    /// <summary>Frames to pass on, each with its recipient.</summary>
    public ImmutableArray<RelayFrame> Relay { get; init; } = [];

    /// <summary>How long its leases last. That never changes while it runs.</summary>
    public TimeSpan Lease { get; init; } = LeaseRules.LeaseMax;

    public DatabaseContact Database { get; init; }

    /// <summary>What its regions hold.</summary>
    public ImmutableArray<(RegionId Region, uint Drops, uint Structures, uint GameEntities)> Contents { get; init; } = [];

    /// <summary>Its machine's time of day, and the mesh's as it knows it, in Unix milliseconds; 0 if unknown.</summary>
    public (long Machine, long Mesh) Time { get; init; }

    /// <summary>Null if it does not know it.</summary>
    public WorldTime? WorldTime { get; init; }

    /// <summary>Its game's handlers. Only the first heartbeats to a leader have them.</summary>
    public ImmutableArray<string> Handlers { get; init; } = [];

    /// <summary>Whether its tick stands still.</summary>
    public bool IsStalled { get; init; }

    /// <summary>The same on servers that run the same code.</summary>
    public string Build { get; init; } = "";

    public GameSupport GameSupport { get; init; }

    /// <summary>Since its first tick.</summary>
    public TimeSpan Ticking { get; init; }

    /// <summary>Of that, the time for which it left ticks out although it had little to do.</summary>
    public TimeSpan Lost { get; init; }

    /// <summary>The time for which it left ticks out because long ones computed for regions, and where the last of those did.</summary>
    public (TimeSpan Total, RegionId Region, PlayerId Player) Costly { get; init; }

    /// <summary>What a leader last told it.</summary>
    public Exclusion? Exclusion { get; init; }

    /// <summary>Isolated players who want to log in, each with the smallest region around it.</summary>
    public ImmutableArray<(PlayerId Player, RegionId Region)> IsolatedLogins { get; init; } = [];

    /// <summary>Whether it tells the planner nothing new, apart from the load.</summary>
    public bool Repeats(ServerReport? before) =>
        before is not null && (Draining, Zone, AppliedRevision, Database) == (before.Draining, before.Zone, before.AppliedRevision, before.Database) &&
        Held.SequenceEqual(before.Held) && Wanted.SequenceEqual(before.Wanted) && Expected.SequenceEqual(before.Expected) &&
        WantedForTransfers.SequenceEqual(before.WantedForTransfers) && WantedForWork.SequenceEqual(before.WantedForWork) &&
        Unreachable.SequenceEqual(before.Unreachable);
}

/// <summary>A frame between two game servers that have no link (rule T3). The coordinator does not look into it.</summary>
internal readonly record struct RelayFrame(string Server, ReadOnlyMemory<byte> Payload);

/// <summary>One region in a heartbeat.</summary>
/// <remarks>
/// <c>SyncedBackup</c>: The incarnation that holds everything, as the owner says; none if nobody does.<br/>
/// <c>PreparedChange</c>: The id of the <see cref="ReplicaChange"/> that may now be committed; 0 if none.
/// </remarks>
internal readonly record struct HeldReport(RegionId Region, ulong Epoch, uint Players, IncarnationId SyncedBackup, ulong PreparedChange = 0)
{
    /// <summary>Whether it is loaded and simulated.</summary>
    public bool IsRunning { get; init; }
}

/// <summary>How busy a server is: players, 99th percentile of the tick in milliseconds, cores, megabytes.</summary>
internal readonly record struct ReportedLoad(uint Players, double TickMillisecondsP99, double Cpu, double MemoryMegabytes)
{
    /// <summary>A tick that takes longer is late.</summary>
    private const double TickMillisecondsMax = 1000.0 / 90;

    /// <summary>Cores that it may use; 0 if unknown.</summary>
    public double CpuMax { get; init; }

    /// <summary>Megabytes that it may use; 0 if unknown.</summary>
    public double MemoryMegabytesMax { get; init; }

    /// <summary>Sent to clients in megabits a second.</summary>
    public double SentMegabits { get; init; }

    /// <summary>Received from clients in megabits a second.</summary>
    public double ReceivedMegabits { get; init; }

    /// <summary>The share that is used of what is scarcest; at 1 nothing is left.</summary>
    public double Strain => Math.Max(TickMillisecondsP99 / TickMillisecondsMax, Math.Max(CpuShare, MemoryShare));

    public double CpuShare => Share(Cpu, CpuMax);

    public double MemoryShare => Share(MemoryMegabytes, MemoryMegabytesMax);

    private static double Share(double used, double most) => most > 0 ? used / most : 0;
}
