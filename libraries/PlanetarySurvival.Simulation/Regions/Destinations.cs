namespace PlanetarySurvival.Simulation.Regions;

/// <summary>The regions that the game's messages need to be active and linked to.</summary>
internal sealed class Destinations(TickContext context)
{
    /// <summary>Further regions get their turn when these have been served.</summary>
    private const int CellsMax = 64;
    private const uint KeptTicks = 2 * ProtocolLimits.TickRate;

    /// <summary>Beyond <see cref="CellsMax"/>, a region may still want so many, so that one sender holds up no other.</summary>
    private const int CellsPerRegionMin = 4;

    private readonly Dictionary<RegionId, int> _cellCounts = [];

    /// <summary>The cells that are wanted, each with the region that wants it and the last tick in which it did.</summary>
    public Dictionary<RegionId, (RegionId From, uint Tick)> Cells { get; } = [];

    /// <summary>Returns the region at a place if a transfer to it can begin. Otherwise it is asked for.</summary>
    public RegionView? Reach(WorldPosition place, OwnedRegion from)
    {
        if (context.Map.RegionAt(place) is var target && context.Reaches(target))
            return target;

        Want(place, from);
        return null;
    }

    public void Want(WorldPosition place, OwnedRegion from)
    {
        var cell = RegionId.At(place, RegionId.LevelMax);
        var count = _cellCounts.GetValueOrDefault(from.Id);
        var isNew = !Cells.ContainsKey(cell);
        if (cell.IsNone || (isNew && Cells.Count >= CellsMax && count >= CellsPerRegionMin))
            return;

        Cells[cell] = (from.Id, context.Tick);
        if (isNew)
            _cellCounts[from.Id] = count + 1;
    }

    public void ForgetOld()
    {
        _cellCounts.Clear();
        foreach (var (cell, wish) in Cells)
        {
            if (context.Tick - wish.Tick > KeptTicks)
                Cells.Remove(cell);
            else
                _cellCounts[wish.From] = _cellCounts.GetValueOrDefault(wish.From) + 1;
        }
    }
}
