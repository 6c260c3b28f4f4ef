using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Terrain;

/// <summary>Formulas for the metres from a shape's surface, which are negative inside it. Places are rounded to whole voxels.</summary>
public static class Shape
{
    /// <summary>A ball. With a radius of 0, it is the distance from a place.</summary>
    public static Formula Sphere(WorldPosition centre, double radiusMetres) => Length(From(centre)) - radiusMetres;

    /// <summary>A straight tube with round ends, such as a tunnel or a bridge.</summary>
    public static Formula Capsule(WorldPosition from, WorldPosition to, double radiusMetres)
    {
        var way = DoubleVector.From(to) - DoubleVector.From(from);
        var axes = new SurfaceFrame(way);
        var offset = From(from);
        var beyondEnds = Formula.Max((Along(offset, axes.Up) - way.Length / 2).Abs() - way.Length / 2, 0);
        return Length((Along(offset, axes.Right), Along(offset, axes.Forward), beyondEnds)) - radiusMetres;
    }

    /// <summary>An upright box. Its width lies along x at the north pole.</summary>
    public static Formula Box(WorldPosition centre, double widthMetres, double heightMetres, double lengthMetres)
    {
        var (right, up, forward) = Local(centre);
        return Formula.Max(Formula.Max(right.Abs() - widthMetres / 2, up.Abs() - heightMetres / 2), forward.Abs() - lengthMetres / 2);
    }

    /// <summary>A vertical cylinder through a place, at every height, such as a crater's outline. It ends at the planet's centre.</summary>
    public static Formula Column(WorldPosition place, double radiusMetres)
    {
        var (right, up, forward) = Local(place);
        return Length((right, forward, Formula.Min(up + place.MetresFromCentre, 0))) - radiusMetres;
    }

    /// <summary>Metres from a place along the axes of its <see cref="SurfaceFrame"/>.</summary>
    internal static (Formula Right, Formula Up, Formula Forward) Local(WorldPosition place)
    {
        var axes = new SurfaceFrame(DoubleVector.From(place));
        var offset = From(place);
        return (Along(offset, axes.Right), Along(offset, axes.Up), Along(offset, axes.Forward));
    }

    // Whole voxels are subtracted first, which is exact however far the place is from the centre.
    private static (Formula X, Formula Y, Formula Z) From(WorldPosition place)
    {
        return (Axis(Operation.X, place.X), Axis(Operation.Y, place.Y), Axis(Operation.Z, place.Z));

        static Formula Axis(Operation axis, long units) =>
            (new Formula(axis) - Math.Round(units / (double)ChunkId.VoxelUnits)) * ChunkId.VoxelMetres;
    }

    private static Formula Along((Formula X, Formula Y, Formula Z) offset, DoubleVector axis) =>
        offset.X * axis.X + offset.Y * axis.Y + offset.Z * axis.Z;

    private static Formula Length((Formula X, Formula Y, Formula Z) way) => (way.X * way.X + way.Y * way.Y + way.Z * way.Z).Sqrt();
}
