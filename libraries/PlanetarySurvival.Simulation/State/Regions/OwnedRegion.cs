using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.State;

/// <summary>A region that the map assigns to this process at one epoch: its contents, its log, and its state in each protocol.</summary>
internal sealed class OwnedRegion
{
    private readonly ServerWorld _world;
    private uint _bodyCount;

    public OwnedRegion(RegionView view, ServerWorld world)
    {
        (Id, Epoch, Origin, View) = (view.Region, view.Epoch, view.Region.Origin, view);
        _world = world;
        Entities = new RegionEntities(Id, Log, Unsaved);
        Lease = new RegionLease(Epoch);
        Lifecycle = new RegionLifecycle(this, world);
        Durability = new RegionDurability(this, world);
        Dependencies = new RegionDependencies(this, world);
        Transfers = new RegionTransfers(this, world);
    }

    public RegionId Id { get; }

    public ulong Epoch { get; }

    public WorldPosition Origin { get; }

    /// <summary>The region's newest entry in the map.</summary>
    public RegionView View { get; set; }

    /// <summary>The servers that own the regions around it, as of the newest map.</summary>
    public Border[] Borders { get; set; } = [];

    public List<Player> Players { get; } = [];

    public RegionEntities Entities { get; private set; }

    public BodilessRecords Bodiless => Entities.Bodiless;

    public RegionLog Log { get; } = new();

    public UnsavedParts Unsaved { get; } = new();

    public RegionPaging Paging { get; } = new();

    public RegionLease Lease { get; }

    public RegionLifecycle Lifecycle { get; }

    public RegionDurability Durability { get; }

    public RegionDependencies Dependencies { get; }

    public RecentSaves RecentSaves { get; } = new();

    public RegionTransfers Transfers { get; }

    /// <summary>The replacement of its replica that the leader is preparing; null if none.</summary>
    public ReplicaChange? ReplicaChange { get; set; }

    /// <summary>Its log number when it was found idle; null if it runs in every tick.</summary>
    public ulong? IdleAtNumber { get; set; }

    /// <summary>Whether this tick may change the region. Stages check this; output is checked against the lease's deadline again when it is sent.</summary>
    public bool IsAuthoritative => Lease.IsValid && Lifecycle.IsRunning;

    /// <summary>Whether players stand still until the log is acknowledged: it is closed, or someone has just arrived.</summary>
    public bool KeepsPlayersWaiting => !Lease.HasEnded && (Lifecycle.IsLogClosed || Players.Exists(static player => !player.IsVisible));

    public void BeginTick(long nowMicroseconds)
    {
        Lease.Check(nowMicroseconds);
        Lifecycle.BeginTick();
        Durability.BeginTick();
    }

    /// <summary>All players that the next owner must know: those in transit to another region of this server, then those that are here.</summary>
    public IEnumerable<PlayerRecord> Records() => Transfers.PlayersInTransit().Concat(Players.Select(player => player.Record()));

    /// <summary>Finds an entity that a handler may change: it has a body, and is not on its way to another region.</summary>
    public bool TryGetResident(BodyId id, out EntityRecord entity) => Entities.TryGet(id, out entity) && entity.HasBody &&
        !(entity.Structure is null ? Entities.IsFrozen(id) || Transfers.IsLeaving(id) : Entities.IsLeaving(id));

    /// <summary>Whether an entity is here, and may be in another region already. Neither it nor its timers may change then.</summary>
    public bool IsDeparting(BodyId id) => Entities.Contains(id) && !TryGetResident(id, out _);

    /// <summary>Whether a timer goes with an entity that is departing.</summary>
    public bool IsDeparting(GameTimer timer) => timer.Carrier is { } carrier && IsDeparting(carrier);

    /// <summary>The nearest place in the region. Players and entities can be a few metres outside.</summary>
    public WorldPosition Inside(WorldPosition place)
    {
        var last = (long)Id.EdgeMetres * WorldPosition.UnitsPerMetre - 1;
        return new(Math.Clamp(place.X, Origin.X, Origin.X + last), Math.Clamp(place.Y, Origin.Y, Origin.Y + last),
            Math.Clamp(place.Z, Origin.Z, Origin.Z + last));
    }

    /// <summary>
    /// An id for a new body, hashed from region, epoch and a counter. Among a million bodies the chance of a collision is 1 in 30 million; if the two meet
    /// in a region, the later one is refused.
    /// </summary>
    public BodyId NextBody() => BodyIds.Mix(Id.Packed, Epoch, ++_bodyCount);

    /// <summary>Discards the bodies, transfers and terrain edits of a failed load. None of them was saved, replicated or shown.</summary>
    public void DiscardLoad()
    {
        Entities = new RegionEntities(Id, Log, Unsaved);
        Transfers.Clear();
        Paging.PagedOut.Clear();
        Lifecycle.DiscardTerrain();
    }
}
