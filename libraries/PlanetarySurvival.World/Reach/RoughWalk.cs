using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Reach;

/// <summary>
/// Moves a player's feet along a line, over the ground and up to the first obstacle. It costs a fraction of real movement, so a client can
/// afford it for a thousand players.
/// </summary>
internal static class RoughWalk
{
    /// <summary>Less than a voxel and twice <see cref="ClearMetres"/>, so that no stride passes through rock.</summary>
    private const double StrideMetres = 1;

    /// <summary>Less than a body's radius by the error of a coarse position, so that a player can walk along a wall.</summary>
    private const double ClearMetres = 0.3;

    /// <summary>The error of a coarse position. Feet may be this deep in the ground.</summary>
    private const double SinkMetres = 0.05;

    private const double RiseMetresMax = 0.7;
    private const double KneeMetres = 0.6;
    private const double HipMetres = 0.9;

    /// <summary>Returns where the feet end, in metres from the planet's centre. Without obstacles they go the whole way.</summary>
    public static DoubleVector Move(DoubleVector feet, DoubleVector way, Obstacles? obstacles)
    {
        if (obstacles is null || way.LengthSquared < 1e-8)
            return feet + way;

        // A fall must not sink deeper in one stride than the feet can rise.
        var up = feet.NormalizedOr(default);
        var strides = (int)Math.Ceiling(Math.Max(way.Length / StrideMetres, -DoubleVector.Dot(way, up) / RiseMetresMax));
        for (var i = 0; i < strides && Stride(feet, feet + way * (1.0 / strides), up, obstacles) is { } next; i++)
            feet = next;
        return feet;
    }

    private static DoubleVector? Stride(DoubleVector from, DoubleVector to, DoubleVector up, Obstacles obstacles)
    {
        // A sample of terrain that is not generated takes 10 µs, so one serves for both the ground and the walls.
        var depth = obstacles.Terrain.Sample(to + up * KneeMetres, out var gradient);
        var slope = Math.Max(-DoubleVector.Dot(gradient, up), 0.01);
        var rise = Math.Max(0, KneeMetres - SinkMetres + depth / slope);
        if (rise > RiseMetresMax || depth - slope * rise > -ClearMetres * gradient.Length)
            return null;

        var boxes = obstacles.Structures.Near(to + up * HipMetres);
        foreach (ref readonly var box in boxes)
            rise = Math.Max(rise, RiseMetresMax * (1 - box.EntryOf(to + up * RiseMetresMax, to) ?? 0));

        var feet = to + up * rise;
        var (hips, chest) = (feet + up * HipMetres, feet + up * PlayerSize.HeadMetres);
        foreach (ref readonly var box in boxes)
        {
            if (Math.Min(box.SquareMetresTo(hips), box.SquareMetresTo(chest)) < ClearMetres * ClearMetres ||
                box.IsCrossedBy(from + up * HipMetres, hips))
                return null;
        }

        return feet;
    }
}
