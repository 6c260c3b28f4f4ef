using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Status;

/// <summary>What the simulation tells the rest of the process, made anew every few ticks. Immutable.</summary>
/// <param name="Tick">The last tick.</param>
/// <param name="MapRevision">Of the map that the simulation acts by.</param>
/// <param name="Players">The players in this server's running regions whose clients acknowledge snapshots.</param>
/// <param name="Entities">Players that this server simulates, with or without a client. Those who play on elsewhere do not count.</param>
/// <param name="Regions">The regions whose leases the server renews.</param>
/// <param name="Wanted">Regions that players are in or near.</param>
/// <param name="Playing">Players with a client, and for a moment those that were handed over to another server.</param>
/// <param name="Transfers">Players that arrived from another process and were then seen.</param>
/// <param name="Disconnects">Sessions that were lost.</param>
/// <param name="Chunks">The generated chunks in memory.</param>
/// <param name="TicksWithoutInput">Ticks in which a player who went on had no input, all players together.</param>
/// <param name="Refusals">What players' clients were refused, all together.</param>
/// <param name="Present">Where each simulated player is.</param>
public sealed record SimulationStatus(
    uint Tick, ulong MapRevision, int Players, int Entities, IReadOnlyList<RegionStatus> Regions, IReadOnlyList<RegionId> Wanted,
    IReadOnlyList<PlayerId> Playing, ulong Transfers, ulong Disconnects, int Chunks, ulong TicksWithoutInput, RefusalCounts Refusals,
    IReadOnlyDictionary<PlayerId, PlayerPresence> Present)
{
    /// <summary>Orders statuses, of which one tick can publish several.</summary>
    internal long Sequence { get; init; }

    /// <summary>A region is about to come to this server, or waits for its first lease. Its players stand still meanwhile.</summary>
    public bool ExpectsRegion { get; init; }

    /// <summary>The regions that are about to come to this server, with their next epochs. Their leases are requested in advance.</summary>
    public IReadOnlyList<(RegionId Region, ulong Epoch)> Expected { get; init; } = [];

    /// <summary>The regions on the other side of open transfers.</summary>
    internal IReadOnlyList<RegionId> WantedForTransfers { get; init; } = [];

    /// <summary>Regions that messages and deadlines need.</summary>
    internal IReadOnlyList<RegionId> WantedForWork { get; init; } = [];

    /// <summary>Servers that this one cannot replicate to.</summary>
    public IReadOnlyList<string> Unreachable { get; init; } = [];

    /// <summary>The regions with players that this server replicates, and whose owners it has stopped hearing.</summary>
    internal IReadOnlyList<SilentOwner> SilentOwners { get; init; } = [];

    /// <summary>Isolated players who want to log in, each with the smallest region around it.</summary>
    internal IReadOnlyList<(PlayerId Player, RegionId Cell)> IsolatedLogins { get; init; } = [];

    /// <summary>Servers that this one needs a link to because of a teleport.</summary>
    public IReadOnlyList<string> Links { get; init; } = [];

    /// <summary>Whether the database answers this server.</summary>
    public DatabaseContact Database { get; init; }

    /// <summary>Frames for the coordinator to pass on.</summary>
    public IReadOnlyList<RelayedFrame> Relay { get; init; } = [];

    /// <summary>In <see cref="StopPhase.Closing"/>: every region has its final checkpoint, and none is migrating to this server.</summary>
    public bool IsClosed { get; init; }

    /// <summary>Region loads that were refused because of stored data that cannot be read.</summary>
    public int LoadsRefused { get; init; }

    /// <summary>Edited chunks in memory, including copies from neighbours.</summary>
    public int EditedChunks { get; init; }

    /// <summary>Edited chunks of this server's regions that are only in the database.</summary>
    public int PagedOutChunks { get; init; }

    /// <summary>Players who cannot move until a chunk is paged in.</summary>
    public int PlayersAwaitingTerrain { get; init; }

    /// <summary>What players' clients were refused, for those that ever were.</summary>
    public IReadOnlyDictionary<PlayerId, RefusalCounts> Refused { get; init; } = new Dictionary<PlayerId, RefusalCounts>();

    /// <summary>Each of this server's regions with each adjoining region of another server. Up to a second old.</summary>
    public IReadOnlyList<(RegionId Region, RegionId Neighbour)> Neighbours { get; init; } = [];

    /// <summary>This server's entities that are close to one of the <see cref="Neighbours"/>. Up to a second old.</summary>
    public IReadOnlyList<BoundaryEntity> BoundaryEntities { get; init; } = [];

    /// <summary>Whether there are more than <see cref="BoundaryEntities"/> lists.</summary>
    public bool IsBoundaryTruncated { get; init; }

    /// <summary>The regions that this server owns and keeps closed.</summary>
    public IEnumerable<(RegionId Region, RegionClosure Closure)> ClosedRegions =>
        Regions.Where(region => region.Closure is not null).Select(region => (region.Region, region.Closure!));

    /// <summary>Before the first tick.</summary>
    public static readonly SimulationStatus None = new(0, 0, 0, 0, [], [], [], 0, 0, 0, 0, default, new Dictionary<PlayerId, PlayerPresence>());
}

/// <summary>A region that the map gives to this process.</summary>
/// <param name="Region">Which.</param>
/// <param name="Epoch">The epoch of the lease.</param>
/// <param name="Acting">Whether the region runs under a valid lease.</param>
/// <param name="WasGranted">Whether a coordinator ever gave it for this epoch, and nobody took it back.</param>
/// <param name="Players">Players with a client.</param>
/// <param name="SyncedReplica">The incarnation that holds everything, or default.</param>
public readonly record struct RegionStatus(RegionId Region, ulong Epoch, bool Acting, bool WasGranted, int Players, Guid SyncedReplica)
{
    /// <summary>Why the region stays closed; null if it is open or only loading.</summary>
    public RegionClosure? Closure { get; init; }

    /// <summary>The id of the <see cref="ReplicaChange"/> that the leader may now commit; 0 if none.</summary>
    public ulong PreparedChange { get; init; }

    /// <summary>The region was handed over and the coordinators do not know yet, so its lease is asked for as an expected one.</summary>
    public bool IsProvisional { get; init; }

    /// <summary>Parts merge only if each of these sums fits one region.</summary>
    internal (int Drops, int Structures, int GameEntities) Contents { get; init; }
}

/// <summary>Where a player is.</summary>
/// <param name="Region">The region it belongs to.</param>
/// <param name="Place">Where its feet are.</param>
/// <param name="Moving">Whether the player is between servers.</param>
/// <param name="SinceTick">Since when it is in this region.</param>
/// <param name="InputsWaiting">Inputs that are here beforehand.</param>
/// <param name="TicksWithoutInput">Ticks in which it went on and had no input.</param>
/// <param name="RoundTripMilliseconds">To its client and back; 0 without one.</param>
/// <param name="LossShare">Of the datagrams lately sent to its client, 0 to 1.</param>
public readonly record struct PlayerPresence(
    RegionId Region, WorldPosition Place, bool Moving, uint SinceTick, int InputsWaiting, uint TicksWithoutInput, float RoundTripMilliseconds, float LossShare)
{
    /// <summary>Whether this is only the frozen copy of a player who plays on at another server.</summary>
    public bool HasLeft { get; init; }
}
