using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World.Queries;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Entities;

/// <summary>Finds where to put a player down. Anybody can learn where a player spawns, and dig or build a trap there.</summary>
internal sealed class OpenGround(TickContext context, OwnedRegions regions, TerrainLedger terrain, SolidStructures solids)
{
    private const int SkyMetres = 48;

    /// <summary>More than the relief of any planet.</summary>
    private const int RockMetresMax = 1000;

    /// <summary>Ground that lies deeper below the natural surface is a pit.</summary>
    private const double PitMetres = 2;

    /// <summary>A way out has this many steps, each of which rises or falls by no more than its length.</summary>
    private const int Steps = 20;

    private const double StepMetres = 2;

    /// <summary>The places that are tried, on a spiral that ends about 2 km away.</summary>
    private const int PlacesMax = 200;

    /// <summary>In 1/65536 turn.</summary>
    private const int GoldenAngle = 25_033;

    /// <summary>The place itself, or above it if it is in rock or in a structure.</summary>
    public WorldPosition Above(WorldPosition place)
    {
        if (GroundQueries.Depth(terrain.Field, place, default) > 0 &&
            GroundQueries.TryFloor(terrain.Field, place, RockMetresMax, out var floor))
            place = floor;
        while (solids.IsOccupied(place))
            place = Vertical.Above(place, 0.25);
        return place;
    }

    /// <summary>Dry ground under the open sky, from which one can walk away. Failing that, the top of whatever is at the place.</summary>
    public WorldPosition Near(WorldPosition wanted, OwnedRegion region)
    {
        foreach (var surface in Surfaces(wanted, place => place == wanted || region.Id.Contains(place)))
        {
            if (Floor(surface, SkyMetres, PitMetres) is { } floor && IsOpen(floor))
                return floor.DistanceMetres(surface) < 0.1 ? surface : floor;
        }

        return Above(Floor(wanted, SkyMetres, RockMetresMax) ?? (context.Planet.HasSea
            ? Vertical.Above(wanted, context.Planet.WaterMetres - wanted.MetresFromCentre)
            : context.Planet.Surface(wanted)));
    }

    /// <summary>The nearest dry land that is found in this server's regions.</summary>
    public WorldPosition? LandOnThisServer(WorldPosition from) =>
        Surfaces(context.Planet.Surface(from), place => Holder(place) is { IsAuthoritative: true }).Cast<WorldPosition?>().FirstOrDefault();

    /// <summary>The place at a horizontal distance, in a direction of 1/65536 turn.</summary>
    public static WorldPosition Beside(WorldPosition place, int angle, double metres)
    {
        var frame = new SurfaceFrame(DoubleVector.From(place));
        var (sine, cosine) = Angle.SineCosine((ushort)angle);
        return WorldPosition.From(place, ((frame.Forward * cosine + frame.Right * sine) * metres).ToSingle());
    }

    private OwnedRegion? Holder(WorldPosition place) => context.Map.RegionAt(place) is { } view ? regions.Of(view.Region) : null;

    // The dry natural surface around a place on it, nearest first, where the edits are in memory.
    private IEnumerable<WorldPosition> Surfaces(WorldPosition centre, Func<WorldPosition, bool> isOurs)
    {
        return Enumerable.Range(1, PlacesMax)
            .Select(i => context.Planet.SurfaceRoughly(Beside(centre, i * GoldenAngle, 3 + i * i / 20.0)))
            .Where(IsUsable).Select(context.Planet.Surface).Prepend(centre).Where(IsUsable);

        bool IsUsable(WorldPosition place) =>
            place.MetresFromCentre > context.Planet.WaterMetres && isOurs(place) && Holder(place)?.Paging.PagedOut.IsNear(place) != true;
    }

    // The highest ground from so far above a place to so far below it, if that is dry.
    private WorldPosition? Floor(WorldPosition place, double above, double below)
    {
        var top = Vertical.Above(place, above);
        return GroundQueries.Depth(terrain.Field, top, default) < 0 &&
            GroundQueries.TryFloor(terrain.Field, top, above + below, out var floor) &&
            floor.MetresFromCentre > context.Planet.WaterMetres ? floor : null;
    }

    private bool IsOpen(WorldPosition floor)
    {
        var directions = Enumerable.Range(0, 8).Select(i => i << 13);
        return !solids.IsOccupied(floor) && directions.All(angle => Floor(Beside(floor, angle, 1), 1, 1) is not null) &&
            directions.Any(angle => LeadsOut(floor, angle));
    }

    private bool LeadsOut(WorldPosition feet, int angle)
    {
        for (var step = 0; step < Steps; step++)
        {
            if (Floor(Beside(feet, angle, StepMetres), StepMetres, StepMetres) is not { } next)
                return false;

            var (from, to) = (Vertical.Above(feet, 1), Vertical.Above(next, 1));
            var ray = new GroundRayQuestion(default, to.RelativeTo(from), (float)from.DistanceMetres(to));
            if (GroundQueries.TryRaycast(terrain.Field, from, ray, out _) ||
                solids.IsBetween(DoubleVector.From(from), DoubleVector.From(to), default, wallsOnly: false))
                return false;

            feet = next;
        }

        return true;
    }
}
