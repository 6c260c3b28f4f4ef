using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Simulation.State;

/// <summary>The regions of one other server that touch a region of this server.</summary>
internal sealed class Border(string peer, RegionView[] regions)
{
    public string Peer { get; } = peer;

    public RegionView[] Regions { get; } = regions;

    /// <summary>Groups the regions that touch one by their owners, without those of this server.</summary>
    public static Border[] Of(IEnumerable<RegionView> touching, string server) =>
    [
        .. touching.Where(view => view.Owner is not null && view.Owner != server).GroupBy(view => view.Owner!, (owner, views) => new Border(owner, [.. views])),
    ];

    /// <summary>Whether a place is inside one of the regions, or less than a distance away from it.</summary>
    public bool IsWithin(double metres, WorldPosition place)
    {
        foreach (var view in Regions)
        {
            if (view.Region.DistanceMetres(place) < metres)
                return true;
        }

        return false;
    }

    /// <summary>Whether both have the same regions at the same epochs.</summary>
    public bool HasEpochsOf(Border other) => Regions.Length == other.Regions.Length &&
        Regions.Zip(other.Regions).All(pair => pair.First.Region == pair.Second.Region && pair.First.Epoch == pair.Second.Epoch);
}
