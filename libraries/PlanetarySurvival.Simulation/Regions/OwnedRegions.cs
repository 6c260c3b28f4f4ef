namespace PlanetarySurvival.Simulation.Regions;

/// <summary>The regions that the map gives to this process, whether or not their leases are valid.</summary>
internal sealed class OwnedRegions(TickContext context) : RegionList(context.Trail)
{
    private readonly Dictionary<RegionId, OwnedRegion> _byId = [];

    /// <summary>The regions that run in this tick. Most ticks leave out the idle ones, which have no players.</summary>
    public RegionList Due { get; } = new(context.Trail);

    public Destinations Destinations { get; } = new(context);

    /// <summary>Whether the journal takes writes now.</summary>
    public bool HasJournal { get; private set; }

    public OwnedRegion? Of(RegionId id) => _byId.GetValueOrDefault(id);

    /// <summary>The region that has this id or contains it; null if this server has none.</summary>
    public OwnedRegion? Around(RegionId id) => context.Map.RegionAround(id) is { } view ? Of(view.Region) : null;

    public OwnedRegion Open(RegionView view)
    {
        var region = new OwnedRegion(view, context);
        _byId.Add(region.Id, region);
        Add(region);
        Due.Add(region);
        if (HasJournal)
            region.Log.BeginJournal();
        return region;
    }

    public void Drop(OwnedRegion region)
    {
        _byId.Remove(region.Id);
        Remove(region);
        Due.Remove(region);
    }

    /// <summary>The map, a link or the journal has changed, so that any region may have work.</summary>
    public void WakeAll() => ForEach(static region => region.IdleAtNumber = null);

    /// <summary>The journal has begun a file, which gets a copy of each log, or has failed, so that its contents no longer count.</summary>
    public void FollowJournal(bool isWritable)
    {
        HasJournal = isWritable;
        WakeAll();
        foreach (var region in this)
        {
            if (isWritable)
                region.Log.WriteAll();
            else
                region.Log.StopJournal();
        }
    }
}
