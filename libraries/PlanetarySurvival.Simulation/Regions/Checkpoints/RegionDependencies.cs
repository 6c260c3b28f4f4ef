namespace PlanetarySurvival.Simulation.Regions;

/// <summary>Orders a region's checkpoints with its own earlier ones and with those of its neighbours (rules C1, C2).</summary>
internal sealed class RegionDependencies(OwnedRegion region)
{
    private ulong _sentNumber;

    /// <summary>
    /// The checkpoints of one round are consistent with each other: a region checkpoints before it takes anything from a later round than its own
    /// (Briatico, Ciuffoletti and Simoncini, 1984). Without rounds, each new checkpoint at a busy boundary could need a yet newer one of the neighbour.
    /// </summary>
    public ulong Round { get; set; }

    /// <summary>Whether a neighbour's checkpoint may wait for an entry that the database does not have.</summary>
    public bool IsAwaited => _sentNumber > region.Durability.DatabaseNumber;

    /// <summary>Whether the pending checkpoint lacks such an entry too.</summary>
    public bool IsAwaitedBeyondPending => IsAwaited && !(region.Durability.PendingSave?.Number >= _sentNumber);

    /// <summary>The neighbours that the pending checkpoint needs have not been asked for theirs yet.</summary>
    public bool MustAsk { get; set; }

    /// <summary>The database has lost a checkpoint, so the next one holds everything.</summary>
    public bool NeedsRewrite { get; set; }

    /// <summary>Something that an entry caused leaves the region. False if the database has that entry.</summary>
    public bool Send(ulong number)
    {
        _sentNumber = Math.Max(_sentNumber, number);
        return number > region.Durability.DatabaseNumber;
    }

    /// <summary>Records a base or a need, for the next checkpoint and for the next owner.</summary>
    public void Add(in LogPosition position)
    {
        region.Log.Dependency(position);
        region.Unsaved.Depend(region.Id, position, region.Log.Number + 1);
    }

    /// <summary>Logs all of them, as part of a complete copy.</summary>
    public void LogAll()
    {
        foreach (var position in region.Unsaved.Bases.Values)
            region.Log.Dependency(position);
        foreach (var (position, _) in region.Unsaved.Needs.Values)
            region.Log.Dependency(position);
    }
}
