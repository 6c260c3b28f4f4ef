namespace PlanetarySurvival.Simulation.Entities;

/// <summary>A bounding box of rigid bodies, with a margin: a player outside it cannot touch any of them in the next tick. The default is empty.</summary>
internal readonly record struct BodyExtent(WorldPosition Low, WorldPosition High)
{
    // Half the diagonal of the largest body, a player's height, and what both can move in a tick.
    private const long MarginUnits = 8 * WorldPosition.UnitsPerMetre;

    public static BodyExtent Of(BodyWorld? bodies)
    {
        if (bodies is not { Count: > 0 })
            return default;

        var extent = new BodyExtent(bodies.PlaceOf(0), bodies.PlaceOf(0));
        for (var row = 0; row < bodies.Count; row++)
            extent = extent.With(bodies.PlaceOf(row));

        return extent;
    }

    public BodyExtent With(WorldPosition body) => new(
        new(Math.Min(Low.X, body.X - MarginUnits), Math.Min(Low.Y, body.Y - MarginUnits), Math.Min(Low.Z, body.Z - MarginUnits)),
        new(Math.Max(High.X, body.X + MarginUnits), Math.Max(High.Y, body.Y + MarginUnits), Math.Max(High.Z, body.Z + MarginUnits)));

    public bool Contains(WorldPosition place) =>
        place.X > Low.X && place.X < High.X && place.Y > Low.Y && place.Y < High.Y && place.Z > Low.Z && place.Z < High.Z;
}
