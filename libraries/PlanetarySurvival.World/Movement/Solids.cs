using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.World.Movement;

/// <summary>The ground and the structures that a body at one place collides with.</summary>
internal readonly ref struct Solids(VoxelField field, SolidStructures? structures, DoubleVector place)
{
    /// <summary>No shorter push gets a free body past the thinnest wall. Ordinary movement has only such pushes.</summary>
    private const double HarmlessPushMetres = 0.6;

    /// <summary>Deep in rock the field flattens, and a push along it can throw a body hundreds of metres into the air.</summary>
    private const double PushMetresMax = 6;

    public readonly VoxelField Field = field;
    public readonly ReadOnlySpan<SolidBox> Boxes = structures is null ? default : structures.Near(place);
    private readonly SolidStructures? _structures = structures;

    public Solids Around(DoubleVector feet) => new(Field, _structures, feet);

    /// <summary>Whether a push takes the feet from one place to another without passing through a structure.</summary>
    public bool AllowsPush(DoubleVector from, DoubleVector to, DoubleVector up) => (to - from).LengthSquared switch
    {
        < HarmlessPushMetres * HarmlessPushMetres => true,
        > PushMetresMax * PushMetresMax => false,
        _ => _structures?.IsBetween(to + up * Capsule.MiddleMetres, from + up * Capsule.MiddleMetres, default, wallsOnly: false) != true,
    };

    public bool EntersClosedRoom(DoubleVector from, DoubleVector to, DoubleVector up) =>
        _structures?.ClosedRoomAround(to + up * Capsule.MiddleMetres, from + up * Capsule.MiddleMetres) is not null;
}
