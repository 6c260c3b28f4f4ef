namespace PlanetarySurvival.Simulation.Regions;

/// <summary>A region that the map assigns to this process at one epoch: its lease, phase and log. Its contents are its parts.</summary>
internal sealed class OwnedRegion : PartHolder
{
    private uint _bodyCount;

    public OwnedRegion(RegionView view, TickContext context)
    {
        Id = view.Region;
        Epoch = view.Epoch;
        Origin = view.Region.Origin;
        View = view;
        Context = context;
        Lease = new RegionLease(Epoch);
        Lifecycle = new RegionLifecycle(this, context);
        Durability = new RegionDurability(this, context);
        Dependencies = new RegionDependencies(this);
    }

    public TickContext Context { get; }

    public RegionId Id { get; }

    public ulong Epoch { get; }

    public WorldPosition Origin { get; }

    /// <summary>The region's newest entry in the map.</summary>
    public RegionView View { get; set; }

    /// <summary>The servers that own the regions around it, as of the newest map.</summary>
    public Border[] Borders { get; set; } = [];

    public RegionLog Log { get; } = new();

    public UnsavedParts Unsaved { get; } = new();

    public RegionLease Lease { get; }

    public RegionLifecycle Lifecycle { get; }

    public RegionDurability Durability { get; }

    public RegionDependencies Dependencies { get; }

    /// <summary>The replacement of its replica that the leader is preparing; null if none.</summary>
    public ReplicaChange? ReplicaChange { get; set; }

    /// <summary>The region's log number when it was found idle; null if it runs in every tick.</summary>
    public ulong? IdleAtNumber { get; set; }

    /// <summary>Whether this tick may change the region. Stages check this; output is checked against the lease's deadline again when it is sent.</summary>
    public bool IsAuthoritative => Lease.IsValid && Lifecycle.IsRunning;

    public void BeginTick(long nowMicroseconds)
    {
        if (Context.HasHeardOfLater(Id, Epoch))
            Lease.End();
        Lease.Check(nowMicroseconds);
        Lifecycle.BeginTick();
        Durability.BeginTick();
    }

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
}
