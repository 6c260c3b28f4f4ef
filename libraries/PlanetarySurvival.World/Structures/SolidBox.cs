using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Plants;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Structures;

/// <summary>A box that nothing goes through: a structure, a wall of one, or a part of a piece or plant.</summary>
/// <param name="structure">The id of whatever it is a part of.</param>
/// <param name="centre">Metres from the planet's centre.</param>
/// <param name="shape">A box.</param>
/// <param name="axes">Of the box.</param>
/// <param name="isWall">Whether it is a part of a hollow structure, or has no other use than to stand in the way, like a door.</param>
/// <param name="room">The space that its structure encloses, if any.</param>
/// <param name="kind">What it is a part of.</param>
internal readonly struct SolidBox(
    BodyId structure, DoubleVector centre, BodyShape shape, BodyAxes axes, bool isWall, Room? room, SolidKind kind = SolidKind.Structure)
{
    /// <summary>Things may reach this far into each other when they are placed, so that those which only touch always fit.</summary>
    public const float PlayMetres = 0.03f;

    public readonly SolidKind Kind = kind;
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

    /// <summary>The outer box of a body.</summary>
    public static SolidBox Around(in BodyRecord body) => new(
        body.Id, new DoubleVector(body.X, body.Y, body.Z), body.Shape,
        new BodyRotation(body.Rotation.X, body.Rotation.Y, body.Rotation.Z, body.Rotation.W).ToAxes(), isWall: false, room: null);

    /// <summary>Adds the solid boxes of a piece.</summary>
    public static void Add(in Piece piece, PieceKind kind, List<SolidBox> boxes) =>
        Add(piece.Id, SolidKind.Piece, kind.Boxes, piece.Grid.Out(piece.Spot.Foot), piece.Axes, boxes);

    /// <summary>Adds the solid boxes of a plant.</summary>
    public static void Add(Plant plant, List<SolidBox> boxes) =>
        Add(plant.Id, SolidKind.Plant, plant.Kind.Boxes, DoubleVector.From(plant.Foot), plant.Axes, boxes);

    /// <summary>The square of the distance to a place; 0 inside.</summary>
    public float SquareMetresTo(DoubleVector place)
    {
        var own = Axes.In(FloatVector.From(place - Centre));
        return SquareBeyond(Math.Abs(own.X), Math.Abs(own.Y), Math.Abs(own.Z));
    }

    /// <summary>At most the square of the distance to the line from <c>middle - half</c> to <c>middle + half</c>.</summary>
    public float SquareMetresTo(DoubleVector middle, FloatVector half)
    {
        var (own, line) = (Axes.In(FloatVector.From(middle - Centre)), Axes.In(half));
        return SquareBeyond(Math.Abs(own.X) - Math.Abs(line.X), Math.Abs(own.Y) - Math.Abs(line.Y), Math.Abs(own.Z) - Math.Abs(line.Z));
    }

    /// <summary>Whether a player or walker with its feet at a place reaches into the box.</summary>
    public bool HasBodyAt(DoubleVector feet)
    {
        var (up, way) = (feet.NormalizedOr(new DoubleVector(0, 1, 0)), feet - Centre);
        var reach = Shape.ReachMetres + PlayerSize.HeightMetres;
        return way.LengthSquared < reach * reach && CapsuleShapes.Touch(
            Shape, Axes, FloatVector.From(way + up * PlayerSize.FootMetres), FloatVector.From(way + up * PlayerSize.HeadMetres),
            (float)PlayerSize.RadiusMetres - PlayMetres, 0, out _, out _, out _);
    }

    /// <summary>The point of the box that is nearest to a place.</summary>
    public DoubleVector NearestTo(DoubleVector place)
    {
        var (own, half) = (Axes.In(FloatVector.From(place - Centre)), Shape.Half);
        var nearest = new FloatVector(
            Math.Clamp(own.X, -half.X, half.X), Math.Clamp(own.Y, -half.Y, half.Y), Math.Clamp(own.Z, -half.Z, half.Z));
        return Centre + Axes.Out(nearest).ToDouble();
    }

    /// <summary>Whether no axis separates two boxes by more than a margin, which may be negative.</summary>
    public bool Overlaps(in SolidBox other, float marginMetres = -PlayMetres)
    {
        var way = FloatVector.From(other.Centre - Centre);
        ReadOnlySpan<FloatVector> axes = [Axes.X, Axes.Y, Axes.Z, other.Axes.X, other.Axes.Y, other.Axes.Z];
        for (var i = 0; i < 15; i++)
        {
            var axis = i < 6 ? axes[i] : FloatVector.Cross(axes[(i - 6) / 3], axes[3 + i % 3]);
            if (axis.LengthSquared > 1e-4f &&
                Math.Abs(FloatVector.Dot(way, axis)) > ExtentAlong(axis) + other.ExtentAlong(axis) + marginMetres * axis.Length)
                return false;
        }

        return true;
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

    private static void Add(ulong id, SolidKind kind, IReadOnlyList<ShapeBox> shape, DoubleVector foot, in BodyAxes axes, List<SolidBox> boxes)
    {
        for (var i = 0; i < shape.Count; i++)
        {
            if (shape[i] is not { IsSolid: true } box)
                continue;

            boxes.Add(new SolidBox(
                new BodyId(id), foot + axes.Out(FloatVector.From(box.Middle)).ToDouble(), BodyShape.Box(box.Half.X, box.Half.Y, box.Half.Z),
                box.Tilt == 0 ? axes : axes.Out(box.Axes), isWall: kind == SolidKind.Piece, room: null, kind));
        }
    }

    private float SquareBeyond(float x, float y, float z)
    {
        x -= Shape.HalfX;
        y -= Shape.HalfY;
        z -= Shape.HalfZ;

        // Twice the positive part of each, without a branch.
        return new FloatVector(x + Math.Abs(x), y + Math.Abs(y), z + Math.Abs(z)).LengthSquared * 0.25f;
    }

    private float ExtentAlong(FloatVector axis)
    {
        var own = Axes.In(axis);
        return Math.Abs(own.X) * Shape.HalfX + Math.Abs(own.Y) * Shape.HalfY + Math.Abs(own.Z) * Shape.HalfZ;
    }
}

internal enum SolidKind : byte
{
    Structure,
    Piece,
    Plant,
}
