using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.World.Movement;

/// <summary>The ground and the boxes that a body at one place collides with.</summary>
internal readonly ref struct Solids
{
    /// <summary>No shorter push gets a free body past the thinnest wall. Ordinary movement has only such pushes.</summary>
    private const double HarmlessPushMetres = 0.6;

    /// <summary>Deep in rock the field flattens, and a push along it can throw a body hundreds of metres into the air.</summary>
    private const double PushMetresMax = 6;

    /// <summary>How far from its axis a body can touch a box: its radius, the contact margin, and room to be pushed aside.</summary>
    private const float CloseMetres = 0.8f;

    public readonly VoxelField Field;
    public readonly ReadOnlySpan<SolidBox> Boxes;
    private readonly SolidStructures? _structures;
    private readonly bool _ignoresPlants;

    /// <summary>For a body that moves so far from its place. Only one is valid at a time, beside one from <see cref="Around"/>.</summary>
    public Solids(VoxelField field, SolidStructures? structures, DoubleVector place, double travelMetres = 0, bool ignoresPlants = false)
        : this(field, structures, place, travelMetres, ignoresPlants, isWide: false)
    {
    }

    private Solids(VoxelField field, SolidStructures? structures, DoubleVector place, double metres, bool ignoresPlants, bool isWide)
    {
        Field = field;
        Boxes = structures is null ? default : structures.Within(place, CloseMetres + (float)metres, isWide, ignoresPlants);
        _structures = structures;
        _ignoresPlants = ignoresPlants;
    }

    /// <summary>For a search that reaches so far from a place. It is valid until the next call.</summary>
    public Solids Around(DoubleVector feet, double metres) => new(Field, _structures, feet, metres, _ignoresPlants, isWide: true);

    /// <summary>The same in a world with pieces or plants. Without them, nothing near was left out.</summary>
    public Solids Widened(DoubleVector feet, double metres) => _structures?.Scenery is null ? this : Around(feet, metres);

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
