namespace PlanetarySurvival.Simulation.Core;

/// <summary>Up is away from the planet's centre.</summary>
internal static class Vertical
{
    public static WorldPosition Above(WorldPosition place, double metres)
    {
        var scale = metres / Math.Max(1, place.MetresFromCentre);
        return place.Offset((long)(place.X * scale), (long)(place.Y * scale), (long)(place.Z * scale));
    }
}
