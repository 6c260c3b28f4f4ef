namespace PlanetarySurvival.Simulation.Regions;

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

    /// <summary>Whether a place of this server's region is in the overlap zone.</summary>
    public bool IsInZone(OwnedRegion region, WorldPosition place)
    {
        // Most lie deep inside.
        const long zone = RegionId.BorderZoneMetres * WorldPosition.UnitsPerMetre;
        var far = region.Id.EdgeMetres * (long)WorldPosition.UnitsPerMetre - zone;
        var (x, y, z) = (place.X - region.Origin.X, place.Y - region.Origin.Y, place.Z - region.Origin.Z);
        return (x < zone || y < zone || z < zone || x > far || y > far || z > far) && IsWithin(RegionId.BorderZoneMetres, place);
    }

    /// <summary>Whether both have the same regions at the same epochs.</summary>
    public bool HasEpochsOf(Border other) => Regions.Length == other.Regions.Length &&
        Regions.Zip(other.Regions).All(pair => pair.First.Region == pair.Second.Region && pair.First.Epoch == pair.Second.Epoch);
}
