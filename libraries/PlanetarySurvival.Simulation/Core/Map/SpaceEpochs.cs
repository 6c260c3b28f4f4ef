namespace PlanetarySurvival.Simulation.Core;

/// <summary>
/// The highest known epochs. Regions that share space count as one (rule L6): the owner of a part has replaced that of the whole, and the
/// other way round.
/// </summary>
internal sealed class SpaceEpochs
{
    private readonly Dictionary<RegionId, ulong> _of = [];
    private readonly Dictionary<RegionId, ulong> _inside = [];

    /// <summary>Remembers that an epoch of a region exists.</summary>
    public void Note(RegionId region, ulong epoch)
    {
        Raise(_of, region, epoch);
        for (var outer = region.Parent; !outer.IsNone; outer = outer.Parent)
            Raise(_inside, outer, epoch);
    }

    /// <summary>The highest of a region and of all that it shares space with; 0 if none is known.</summary>
    public ulong Of(RegionId region)
    {
        var highest = _inside.GetValueOrDefault(region);
        for (; !region.IsNone; region = region.Parent)
            highest = Math.Max(highest, _of.GetValueOrDefault(region));

        return highest;
    }

    /// <summary>Whether an epoch of a smaller region inside this one is known.</summary>
    public bool HasParts(RegionId region) => _inside.ContainsKey(region);

    private static void Raise(Dictionary<RegionId, ulong> epochs, RegionId region, ulong epoch)
    {
        if (epochs.GetValueOrDefault(region) < epoch)
            epochs[region] = epoch;
    }
}
