using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.State;

/// <summary>A bounding box of rigid bodies, with a margin: a player outside it cannot touch any of them in the next tick. The default is empty.</summary>
internal readonly record struct BodyExtent(WorldPosition Low, WorldPosition High)
{
    // Half the diagonal of the largest body, a player's height, and what both can move in a tick.
    private const long MarginUnits = 8 * WorldPosition.UnitsPerMetre;

    public static BodyExtent Of(BodyWorld? bodies)
    {
        if (bodies is not { Count: > 0 })
            return default;

        var (low, high) = (bodies[0].Place, bodies[0].Place);
        for (var row = 1; row < bodies.Count; row++)
        {
            var place = bodies.PlaceOf(row);
            low = new WorldPosition(Math.Min(low.X, place.X), Math.Min(low.Y, place.Y), Math.Min(low.Z, place.Z));
            high = new WorldPosition(Math.Max(high.X, place.X), Math.Max(high.Y, place.Y), Math.Max(high.Z, place.Z));
        }

        return new BodyExtent(low.Offset(-MarginUnits, -MarginUnits, -MarginUnits), high.Offset(MarginUnits, MarginUnits, MarginUnits));
    }

    public bool Contains(WorldPosition place) =>
        place.X > Low.X && place.X < High.X && place.Y > Low.Y && place.Y < High.Y && place.Z > Low.Z && place.Z < High.Z;
}
