namespace PlanetarySurvival.Simulation.Building;

/// <summary>
/// Counts the units that were filled in, by chunk, so that digging them out again earns no experience. It is not replicated: a region changes its owner
/// too rarely for that to beat digging new ground.
/// </summary>
internal sealed class RecentFills
{
    /// <summary>Beyond this many chunks, all are forgotten.</summary>
    private const int ChunksMax = 16_384;

    /// <summary>The centres of two overlapping spheres are no further apart.</summary>
    private const long ReachUnits = 4 * WorldPosition.UnitsPerMetre;

    private readonly Dictionary<ChunkId, long> _units = [];

    public void Add(WorldPosition centre, long units)
    {
        if (_units.Count == ChunksMax)
            _units.Clear();
        if (units > 0)
            _units[ChunkId.At(centre)] = _units.GetValueOrDefault(ChunkId.At(centre)) + units;
    }

    /// <summary>Returns how many of the units dug at a place count as filled in, and forgets those.</summary>
    public long Take(WorldPosition centre, long dug)
    {
        var taken = 0L;
        for (var i = 0; i < 8; i++)
        {
            var chunk = ChunkId.At(centre.Offset(Side(i & 1), Side(i & 2), Side(i & 4)));
            if (!_units.Remove(chunk, out var units))
                continue;

            var part = Math.Min(units, dug - taken);
            taken += part;
            if (part < units)
                _units.Add(chunk, units - part);
        }

        return taken;

        static long Side(int bit) => bit == 0 ? -ReachUnits : ReachUnits;
    }
}
