using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Pieces;

/// <summary>The flat lattice of one base. Its first foundation is in cell 0, 0, 0, whose floor has its middle at the origin.</summary>
internal sealed record PieceGrid
{
    /// <summary>Wider than a storey is high, so that stairs in one cell are not too steep to walk.</summary>
    public const float CellMetres = 4;

    public const float StoreyMetres = 3;

    private readonly DoubleVector _origin;

    public PieceGrid(WorldPosition origin, ushort yaw)
    {
        Origin = origin;
        Yaw = yaw;
        _origin = DoubleVector.From(origin);
        Axes = BodyAxes.Upright(_origin, yaw);
        Key = Math.Max(1, (uint)BodyIds.Mix((ulong)origin.X, (ulong)origin.Y, (ulong)origin.Z << 16 | yaw).Value);
    }

    public WorldPosition Origin { get; }

    /// <summary>In 1/65536 turn.</summary>
    public ushort Yaw { get; }

    /// <summary>Tells it from the grids nearby; never 0.</summary>
    public uint Key { get; }

    public BodyAxes Axes { get; }

    /// <summary>An origin is stored in 32 bits an axis, which is more than any planet's ground needs.</summary>
    public static bool CanBeginAt(WorldPosition origin) => origin == new WorldPosition((int)origin.X, (int)origin.Y, (int)origin.Z);

    public DoubleVector Out(FloatVector own) => _origin + Axes.Out(own).ToDouble();

    public FloatVector In(DoubleVector place) => Axes.In(FloatVector.From(place - _origin));

    public BodyAxes Turned(int turn) => turn switch
    {
        0 => Axes,
        1 => new BodyAxes(-Axes.Z, Axes.Y, Axes.X),
        2 => new BodyAxes(-Axes.X, Axes.Y, -Axes.Z),
        _ => new BodyAxes(Axes.Z, Axes.Y, -Axes.X),
    };

    public bool Equals(PieceGrid? other) => other is not null && Origin == other.Origin && Yaw == other.Yaw;

    public override int GetHashCode() => (int)Key;
}
