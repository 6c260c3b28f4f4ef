using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Structures;

/// <summary>A structure that nothing goes through, or a wall of one.</summary>
/// <param name="structure">Whose it is.</param>
/// <param name="centre">Metres from the planet's centre.</param>
/// <param name="shape">A box.</param>
/// <param name="axes">Of the box.</param>
/// <param name="isWall">Whether it is a part of a hollow structure, or has no other use than to stand in the way, like a door.</param>
/// <param name="room">The space that its structure encloses, if any.</param>
internal readonly struct SolidBox(BodyId structure, DoubleVector centre, BodyShape shape, BodyAxes axes, bool isWall, Room? room)
{
    public readonly BodyId Structure = structure;
    public readonly DoubleVector Centre = centre;
    public readonly BodyShape Shape = shape;
    public readonly BodyAxes Axes = axes;
    public readonly bool IsWall = isWall;
    public readonly Room? Room = room;

    /// <summary>The boxes of a structure.</summary>
    public static SolidBox[] Of(BodyId id, StructureKind kind, DoubleVector centre, BodyAxes axes)
    {
        var room = kind.WallMetres > 0 ? new Room(id, kind, centre, axes) : null;
        var isWall = room is not null || kind is { Machine: null, Stacks: 0, ReachMetres: 0 };
        return [.. kind.Solid.Select(part => new SolidBox(id, Middle(part), part.Shape, axes, isWall, room))];

        DoubleVector Middle(SolidPart part) => centre + axes.Out(FloatVector.From(part.Middle)).ToDouble();
    }

    /// <summary>Whether a line segment touches the box.</summary>
    public bool IsCrossedBy(DoubleVector from, DoubleVector to) => EntryOf(from, to) is not null;

    /// <summary>The share of a line segment that lies before the box; null if it misses it (the slab method).</summary>
    public float? EntryOf(DoubleVector from, DoubleVector to)
    {
        var start = Axes.In(FloatVector.From(from - Centre));
        var way = Axes.In(FloatVector.From(to - from));
        var (enter, leave) = (0f, 1f);
        return Clip(start.X, way.X, Shape.HalfX) && Clip(start.Y, way.Y, Shape.HalfY) && Clip(start.Z, way.Z, Shape.HalfZ) ? enter : null;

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
