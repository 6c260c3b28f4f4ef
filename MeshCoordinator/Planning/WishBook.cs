using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>When servers have wanted regions for one kind of reason. A wish for a part of a split region counts for all of it.</summary>
internal sealed class WishBook
{
    private readonly Dictionary<RegionId, (TimeSpan Since, TimeSpan Last)> _wishes = [];

    /// <summary>Past the bound, nothing new is noted until old wishes are trimmed.</summary>
    public void Note(RegionId region, TimeSpan at)
    {
        var whole = region.Around(0);
        var isKnown = _wishes.TryGetValue(whole, out var known);
        if (isKnown || _wishes.Count < MeshLimits.RegionsMax)
            _wishes[whole] = (isKnown && at - known.Last <= PlanRules.WishFor ? known.Since : at, at);
    }

    /// <summary>When the region was last wanted; <see cref="TimeSpan.MinValue"/> if never.</summary>
    public TimeSpan LastOf(RegionId region) => _wishes.TryGetValue(region.Around(0), out var wish) ? wish.Last : TimeSpan.MinValue;

    public bool IsFresh(RegionId region, TimeSpan now) => LastOf(region) >= now - PlanRules.WishFor;

    /// <summary>The fresh wishes for regions that are not active as a whole, the oldest first.</summary>
    public IEnumerable<(RegionId Region, TimeSpan Since)> Open(MeshState state, TimeSpan now) =>
        from wish in _wishes
        where wish.Value.Last >= now - PlanRules.WishFor && !state.Regions.ContainsKey(wish.Key)
        orderby wish.Value.Since, wish.Key
        select (wish.Key, wish.Value.Since);

    /// <summary>The next wish for the region joins the end of the queue.</summary>
    public void Forget(RegionId region) => _wishes.Remove(region.Around(0));

    public void Trim(MeshState state, TimeSpan oldest)
    {
        foreach (var (region, wish) in _wishes)
        {
            if (wish.Last < oldest && !state.Overlaps(region))
                _wishes.Remove(region);
        }
    }
}
