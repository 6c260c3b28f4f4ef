using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Structures;

// A server that takes over thousands of structures indexes each only when something comes near it.
public sealed partial class SolidStructures
{
    /// <summary>A block has 8 cells along each edge.</summary>
    private const int BlockShift = 3;

    private readonly Dictionary<ulong, Unindexed> _unindexed = [];
    private readonly Dictionary<long, List<Unindexed>> _blocks = [];

    /// <summary>Has the effect of <see cref="Stand"/> for a structure that never moves and has a valid shape.</summary>
    internal void StandLater(BodyId id, StructureKind kind, WorldPosition place, in Rotation rotation)
    {
        var structure = new Unindexed(id, kind, place, rotation);
        if (_standing.ContainsKey(id) || !_unindexed.TryAdd(id.Value, structure))
            return;

        foreach (var block in BlocksOf(structure, stackalloc long[8]))
        {
            if (!_blocks.TryGetValue(block, out var there))
                _blocks.Add(block, there = []);
            there.Add(structure);
        }
    }

    /// <summary>Allocates once for a large batch of calls to <see cref="StandLater"/>.</summary>
    internal void Reserve(int count) => _unindexed.EnsureCapacity(count);

    private static int BlockIndex(double metres) => Index(metres) >> BlockShift;

    // A structure is smaller than a block, so it reaches into two at most along each axis.
    private static Span<long> BlocksOf(Unindexed structure, Span<long> blocks)
    {
        // Neither the middle of a part nor its reach exceeds the reach of the whole.
        var reach = 2 * structure.Kind.Shape.ReachMetres + ReachMetres;
        var centre = DoubleVector.From(structure.Place);
        var low = (X: BlockIndex(centre.X - reach), Y: BlockIndex(centre.Y - reach), Z: BlockIndex(centre.Z - reach));
        var high = (X: BlockIndex(centre.X + reach), Y: BlockIndex(centre.Y + reach), Z: BlockIndex(centre.Z + reach));
        var count = 0;
        for (var x = low.X; x <= high.X; x++)
        {
            for (var y = low.Y; y <= high.Y; y++)
            {
                for (var z = low.Z; z <= high.Z; z++)
                    blocks[count++] = Cell(x, y, z);
            }
        }

        return blocks[..count];
    }

    private void IndexAround(DoubleVector place)
    {
        if (_blocks.Count == 0)
            return;

        var block = Cell(BlockIndex(place.X), BlockIndex(place.Y), BlockIndex(place.Z));
        while (_blocks.TryGetValue(block, out var there))
            Stand(there[0].Id, there[0].Kind, there[0].Place, there[0].Rotation);
    }

    private bool RemoveUnindexed(BodyId id)
    {
        if (!_unindexed.Remove(id.Value, out var structure))
            return false;

        foreach (var block in BlocksOf(structure, stackalloc long[8]))
        {
            if (_blocks[block].Remove(structure) && _blocks[block].Count == 0)
                _blocks.Remove(block);
        }

        return true;
    }

    // Compared by reference, because its blocks are searched for it.
    private sealed class Unindexed(BodyId id, StructureKind kind, WorldPosition place, Rotation rotation)
    {
        public BodyId Id { get; } = id;

        public StructureKind Kind { get; } = kind;

        public WorldPosition Place { get; } = place;

        public Rotation Rotation { get; } = rotation;
    }
}
