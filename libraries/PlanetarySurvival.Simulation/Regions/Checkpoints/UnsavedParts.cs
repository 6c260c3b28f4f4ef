namespace PlanetarySurvival.Simulation.Regions;

/// <summary>
/// Which chunks and entities of a region the database does not have as they are, and the number of the log entry that last changed each. The replica keeps
/// the same account, so that whoever is promoted writes what is missing, and no more.
/// </summary>
internal sealed class UnsavedParts
{
    public Dictionary<ChunkId, ulong> Chunks { get; } = [];

    public Dictionary<BodyId, ulong> Entities { get; } = [];

    /// <summary>By region, the checkpoints that these changes build on: the region's own, or those of the regions that it was made from (rule C2).</summary>
    public Dictionary<RegionId, LogPosition> Bases { get; } = [];

    /// <summary>By other region, the newest entry that these changes depend on, and the own entry at which that began (rule C1).</summary>
    public Dictionary<RegionId, (LogPosition Position, ulong Number)> Needs { get; } = [];

    /// <summary>By other region, the needs that were given up since the last committed checkpoint (rule C1).</summary>
    public Dictionary<RegionId, LogPosition> Gaps { get; } = [];

    public bool Any => Chunks.Count + Entities.Count > 0;

    /// <summary>Records a <see cref="LogEntryKind.Dependency"/> of a region.</summary>
    public void Depend(RegionId region, LogPosition position, ulong number)
    {
        if (!position.Region.Overlaps(region))
        {
            if (!Needs.TryGetValue(position.Region, out var known) || !known.Position.Includes(position))
                Needs[position.Region] = (position, number);
            return;
        }

        if (Bases.TryGetValue(position.Region, out var later) && later.Includes(position))
            return;

        // A checkpoint of the region itself replaces those of its parts or its parent.
        foreach (var (id, earlier) in Bases)
        {
            if (position.Region == region && earlier.Epoch < position.Epoch)
                Bases.Remove(id);
        }

        Bases[position.Region] = position;
    }

    /// <summary>Takes over the dependencies of a state that a region continues. Its log begins anew, so any checkpoint of it resolves them.</summary>
    public void Inherit(RegionId region, UnsavedParts earlier)
    {
        foreach (var position in earlier.Bases.Values.Where(position => position.Region.Overlaps(region)))
            Depend(region, position, 0);
        foreach (var (position, _) in earlier.Needs.Values.Where(need => !need.Position.Region.Overlaps(region)))
            Depend(region, position, 0);
    }

    /// <summary>The database holds everything up to a number.</summary>
    public void Saved(ulong number)
    {
        foreach (var (chunk, changed) in Chunks)
        {
            if (changed <= number)
                Chunks.Remove(chunk);
        }

        foreach (var (entity, changed) in Entities)
        {
            if (changed <= number)
                Entities.Remove(entity);
        }

        foreach (var (region, need) in Needs)
        {
            if (need.Number <= number)
                Needs.Remove(region);
        }
    }
}
