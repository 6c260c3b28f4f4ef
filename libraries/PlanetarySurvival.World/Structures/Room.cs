using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Structures;

/// <summary>
/// The space inside a hollow structure. Its walls alone do not seal it: they leave gaps above uneven ground, and a door is smaller than
/// the doorway.
/// </summary>
internal sealed class Room(BodyId structure, StructureKind kind, DoubleVector centre, BodyAxes axes)
{
    /// <summary>The terrain is protected this far below the walls. A thinner floor could lie between two layers of voxels.</summary>
    public const double FoundationMetres = 2;

    /// <summary>The room reaches this far below its walls.</summary>
    private const float FloorMetres = 1;

    /// <summary>A door may stand this far before or behind the middle of the wall. A body then stays on its own side of that.</summary>
    private const float DoorPlayMetres = 0.35f;

    private readonly FloatVector _half = new(
        kind.Shape.HalfX - kind.WallMetres / 2, kind.Shape.HalfY - kind.WallMetres / 2, kind.Shape.HalfZ - kind.WallMetres / 2);

    public BodyId Structure => structure;

    public DoubleVector Doorway => InDoorway(0, 0);

    public bool Contains(DoubleVector place)
    {
        var own = axes.In(FloatVector.From(place - centre));
        return Math.Abs(own.X) < _half.X && Math.Abs(own.Z) < _half.Z && own.Y < _half.Y && own.Y > -kind.Shape.HalfY - FloorMetres;
    }

    /// <summary>Whether a box covers the middle half of the doorway, so that nobody fits past it.</summary>
    public bool IsClosedBy(in SolidBox box) =>
        box.Structure != structure && Covers(box, SolidPart.DoorWidthMetres / 4) && Covers(box, -SolidPart.DoorWidthMetres / 4);

    /// <summary>Grows from the doorway to the back wall.</summary>
    public float DepthOf(DoubleVector place) => axes.In(FloatVector.From(place - centre)).Z;

    private bool Covers(in SolidBox box, float right) =>
        box.IsCrossedBy(InDoorway(right, -DoorPlayMetres), InDoorway(right, DoorPlayMetres));

    private DoubleVector InDoorway(float right, float inwards) =>
        centre + axes.Out(new FloatVector(right, SolidPart.DoorHeightMetres / 2 - kind.Shape.HalfY, inwards - _half.Z)).ToDouble();
}
