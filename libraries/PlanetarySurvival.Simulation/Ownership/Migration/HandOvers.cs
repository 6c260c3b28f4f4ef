namespace PlanetarySurvival.Simulation.Ownership;

/// <summary>
/// The handovers that this server knows of and the coordinators' map does not show yet. Laid over that map, they let the target simulate, and its neighbours
/// exchange ghosts with it, without waiting for Raft (rule L8).
/// </summary>
internal sealed class HandOvers(TickContext context)
{
    private readonly Dictionary<RegionId, HandOver> _pending = [];
    private MeshView _committed = MeshView.Empty;

    /// <summary>Whether <see cref="Map"/> has news.</summary>
    public bool HasChanged { get; private set; }

    /// <summary>Whether this server gave or got a region and waits for the confirmation. The region may yet return to the giver.</summary>
    public bool ConcernUs { get; private set; }

    public HandOver? Of(RegionId region) => _pending.TryGetValue(region, out var handOver) ? handOver : null;

    /// <summary>Takes a handover, unless the map does not show its sender as the owner of that epoch.</summary>
    public void Add(HandOver handOver, Guid from)
    {
        if (_committed.Region(handOver.Region) is { } view && (view.Epoch, view.OwnerIncarnation) == (handOver.Epoch, from))
            HasChanged |= _pending.TryAdd(handOver.Region, handOver);
    }

    /// <summary>A newer map of the coordinators.</summary>
    public void Follow(MeshView committed) => (_committed, HasChanged) = (committed, true);

    /// <summary>The coordinators' map with the handovers that are still ahead of it.</summary>
    public MeshView Map()
    {
        var next = new Dictionary<RegionId, RegionView>();
        (HasChanged, ConcernUs) = (false, false);
        foreach (var (id, handOver) in _pending)
        {
            if (_committed.Region(id) is not { } view || view.Epoch != handOver.Epoch)
            {
                _pending.Remove(id);
                continue;
            }

            next.Add(id, handOver.Next(view));
            ConcernUs |= view.OwnerIncarnation == context.Incarnation || handOver.ToIncarnation == context.Incarnation;
        }

        // No transfer or action goes to a region that is not open, so an isolated one is a wall.
        foreach (var isolation in _committed.Advice.Isolations.Where(isolation => !isolation.IsSuspect))
        {
            foreach (var view in _committed.Regions.Where(view => isolation.Covers(view.Region)))
                next.TryAdd(view.Region, view with { Open = false });
        }

        return next.Count == 0 ? _committed : _committed.With(next);
    }
}
