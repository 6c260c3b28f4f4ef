using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Structures;

/// <summary>
/// A spatial index of the structures that players and bodies collide with. Server and clients both add them with the quantised values from snapshots, so that
/// collisions are bit-identical. Not thread-safe.
/// </summary>
public sealed partial class SolidStructures
{
    // How far from the place that is asked for something may touch: the way of a tick, a step ahead, and the body itself.
    internal const double ReachMetres = 2.5;

    private const int CellMetres = 8;
    private const int CellBits = 21;
    private const int CellsMax = (1 << (CellBits - 1)) - 1;

    private readonly Dictionary<BodyId, (WorldPosition Place, Rotation Rotation, SolidBox[] Boxes)> _standing = [];

    // Each box is in all cells from which it can be touched: so one look-up finds all that matter.
    private readonly Dictionary<long, List<SolidBox>> _cells = [];

    private readonly List<SolidBox> _close = [];
    private readonly List<SolidBox> _wide = [];

    /// <summary>The pieces and plants, which are solid too; null in a world without any.</summary>
    internal Scenery? Scenery { get; set; }

    internal bool IsEmpty => Count == 0 && Scenery is null;

    /// <summary>The number of structures.</summary>
    public int Count => _standing.Count + _unindexed.Count;

    /// <summary>Adds or moves a structure. Returns false if it is already present with that position and rotation.</summary>
    /// <param name="id">The structure's body id.</param>
    /// <param name="kind">The structure type.</param>
    /// <param name="place">The position of its centre.</param>
    /// <param name="rotation">The rotation from its local axes to the world axes.</param>
    public bool Stand(BodyId id, StructureKind kind, WorldPosition place, in Rotation rotation)
    {
        ArgumentNullException.ThrowIfNull(kind);
        if (_standing.TryGetValue(id, out var known) && (known.Place, known.Rotation) == (place, rotation))
            return false;

        Remove(id);
        var (axes, middle) = (new BodyRotation(rotation.X, rotation.Y, rotation.Z, rotation.W).ToAxes(), DoubleVector.From(place));
        var boxes = SolidBox.Of(id, kind, middle, axes);
        _standing.Add(id, (place, rotation, boxes));
        foreach (var box in boxes)
        {
            foreach (var cell in Cells(box))
            {
                if (!_cells.TryGetValue(cell, out var there))
                    _cells.Add(cell, there = []);
                there.Add(box);
            }
        }

        return true;
    }

    /// <summary>Removes a structure. Returns false if the id is unknown.</summary>
    public bool Remove(BodyId id)
    {
        if (!_standing.Remove(id, out var known))
            return RemoveUnindexed(id);

        foreach (var cell in known.Boxes.SelectMany(Cells))
        {
            if (_cells.TryGetValue(cell, out var there) && there.RemoveAll(box => box.Structure == id) > 0 && there.Count == 0)
                _cells.Remove(cell);
        }

        return true;
    }

    /// <summary>Removes all structures for which the predicate is false. Returns whether any were removed.</summary>
    public bool KeepOnly(Func<BodyId, bool> isKept)
    {
        ArgumentNullException.ThrowIfNull(isKept);
        var hadOthers = false;
        foreach (var id in _standing.Keys)
            hadOthers |= !isKept(id) && Remove(id);
        return hadOthers;
    }

    /// <summary>All that a body may touch within a tick, and some more.</summary>
    /// <param name="place">Metres from the planet's centre.</param>
    internal NearBoxes Near(DoubleVector place) => Scenery is null
        ? new NearBoxes(StructuresNear(place), default, default)
        : new NearBoxes(StructuresNear(place), Scenery.Boxes.PiecesNear(place), Scenery.Boxes.PlantsNear(place));

    /// <summary>
    /// Those of the boxes <see cref="Near"/> a body's feet that come within a distance of its <see cref="BodyLine"/>, and maybe some more.
    /// A body tests each a dozen times in a step, and a house has a hundred near it.
    /// </summary>
    /// <param name="feet">Metres from the planet's centre.</param>
    /// <param name="metres">The distance.</param>
    /// <param name="isWide">Chooses one of two buffers. The result is valid until the next call with the same one.</param>
    /// <param name="ignoresPlants">Whether plants are left out.</param>
    internal ReadOnlySpan<SolidBox> Within(DoubleVector feet, float metres, bool isWide, bool ignoresPlants = false)
    {
        if (Scenery is null)
            return StructuresNear(feet);

        var structures = StructuresNear(feet);
        var pieces = Scenery.Boxes.PiecesNear(feet, metres);
        var plants = ignoresPlants ? default : Scenery.Boxes.PlantsNear(feet);
        if (structures.IsEmpty && pieces.IsEmpty && plants.IsEmpty)
            return default;

        var (boxes, line) = (isWide ? _wide : _close, new BodyLine(feet));
        boxes.Clear();
        line.AddWithin(metres, structures, boxes);
        line.AddWithin(metres, pieces, boxes);
        line.AddWithin(metres, plants, boxes);
        return CollectionsMarshal.AsSpan(boxes);
    }

    private ReadOnlySpan<SolidBox> StructuresNear(DoubleVector place)
    {
        IndexAround(place);
        return _standing.Count > 0 && _cells.TryGetValue(Cell(Index(place.X), Index(place.Y), Index(place.Z)), out var boxes)
            ? CollectionsMarshal.AsSpan(boxes)
            : default;
    }

    private static IEnumerable<long> Cells(SolidBox box)
    {
        var (centre, reach) = (box.Centre, box.Shape.ReachMetres + ReachMetres);
        for (var x = Index(centre.X - reach); x <= Index(centre.X + reach); x++)
        {
            for (var y = Index(centre.Y - reach); y <= Index(centre.Y + reach); y++)
            {
                for (var z = Index(centre.Z - reach); z <= Index(centre.Z + reach); z++)
                    yield return Cell(x, y, z);
            }
        }
    }

    // What is further away than any planet reaches shares the last cells: nobody gets there.
    private static int Index(double metres) => (int)Math.Clamp(Math.Floor(metres / CellMetres), -CellsMax, CellsMax);

    private static long Cell(int x, int y, int z)
    {
        const long mask = (1 << CellBits) - 1;
        return (x & mask) | (y & mask) << CellBits | (z & mask) << (2 * CellBits);
    }
}
