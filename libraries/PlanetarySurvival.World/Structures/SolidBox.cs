using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Structures;

/// <summary>A structure that nothing goes through, or a wall of one.</summary>
/// <param name="structure">Whose it is.</param>
/// <param name="centre">Metres from the planet's centre.</param>
/// <param name="shape">A box.</param>
/// <param name="axes">Of the box.</param>
/// <param name="isWall">Whether it is a part of a hollow structure.</param>
internal readonly struct SolidBox(BodyId structure, DoubleVector centre, BodyShape shape, BodyAxes axes, bool isWall)
{
    public readonly BodyId Structure = structure;
    public readonly DoubleVector Centre = centre;
    public readonly BodyShape Shape = shape;
    public readonly BodyAxes Axes = axes;
    public readonly bool IsWall = isWall;

    /// <summary>The boxes of a structure.</summary>
    public static SolidBox[] Of(BodyId id, StructureKind kind, DoubleVector centre, BodyAxes axes) =>
    [
        .. kind.Solid.Select(part => new SolidBox(id, centre + axes.Out(FloatVector.From(part.Middle)).ToDouble(), part.Shape, axes, kind.WallMetres > 0)),
    ];

    /// <summary>Whether a line segment touches the box (the slab method).</summary>
    public bool IsCrossedBy(DoubleVector from, DoubleVector to)
    {
        var start = Axes.In(FloatVector.From(from - Centre));
        var way = Axes.In(FloatVector.From(to - from));
        var (enter, leave) = (0f, 1f);
        return Clip(start.X, way.X, Shape.HalfX) && Clip(start.Y, way.Y, Shape.HalfY) && Clip(start.Z, way.Z, Shape.HalfZ);

        bool Clip(float at, float along, float half)
        {
            if (along == 0)
                return Math.Abs(at) <= half;

            var (one, other) = ((-half - at) / along, (half - at) / along);
            enter = Math.Max(enter, Math.Min(one, other));
            leave = Math.Min(leave, Math.Max(one, other));
            return enter <= leave;
        }
    }
}
