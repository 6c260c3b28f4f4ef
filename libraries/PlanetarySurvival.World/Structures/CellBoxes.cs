using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Structures;

/// <summary>
/// The boxes that can be touched from a cell. In a house they are 20 kB, too much to read in each step, so it remembers for each cubic
/// metre the dozen that a walking body may touch.
/// </summary>
/// <param name="all">The boxes.</param>
/// <param name="centre">Of the cell.</param>
internal sealed class CellBoxes(SolidBox[] all, DoubleVector centre)
{
    public const int EdgeMetres = 4;

    /// <summary>The line through a body reaches this far from its middle: to the centres of its outer spheres, and a step beyond.</summary>
    public const float HalfLineMetres = 1;

    private const float WalkMetres = 0.9f;
    private const float ToCornerMetres = 0.9f;

    private int[]?[]? _byCube;

    public static CellBoxes None { get; } = new([], default);

    public SolidBox[] All => all;

    /// <summary>Adds the boxes within a distance of the line through a body, and maybe some more. Its feet are in the cell.</summary>
    public void AddWithin(DoubleVector feet, DoubleVector up, float metres, List<SolidBox> boxes)
    {
        if (all.Length == 0)
            return;

        var (middle, line) = LineOf(feet, up);
        var some = metres <= WalkMetres ? NearCubeOf(feet) : null;
        for (var i = 0; i < (some?.Length ?? all.Length); i++)
        {
            ref readonly var box = ref all[some?[i] ?? i];
            if (box.SquareMetresTo(middle, line) <= metres * metres)
                boxes.Add(box);
        }
    }

    private static (DoubleVector Middle, FloatVector Half) LineOf(DoubleVector feet, DoubleVector up) =>
        (feet + up * (PlayerSize.HeightMetres / 2), FloatVector.From(up * HalfLineMetres));

    private int[] NearCubeOf(DoubleVector feet)
    {
        var corner = centre - new DoubleVector(1, 1, 1) * (EdgeMetres / 2);
        var (x, y, z) = (Index(feet.X - corner.X), Index(feet.Y - corner.Y), Index(feet.Z - corner.Z));
        _byCube ??= new int[EdgeMetres * EdgeMetres * EdgeMetres][];
        return _byCube[(x * EdgeMetres + y) * EdgeMetres + z] ??= Around(corner + new DoubleVector(x + 0.5, y + 0.5, z + 0.5));

        static int Index(double metres) => Math.Clamp((int)metres, 0, EdgeMetres - 1);
    }

    private int[] Around(DoubleVector feet)
    {
        const float metres = WalkMetres + ToCornerMetres;
        var (middle, line) = LineOf(feet, feet.NormalizedOr(default));
        return [.. Enumerable.Range(0, all.Length).Where(i => all[i].SquareMetresTo(middle, line) <= metres * metres)];
    }
}
