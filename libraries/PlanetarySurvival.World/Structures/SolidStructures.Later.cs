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

    /// <summary>Has the effect of <see cref="Stand"/> for a structure that never moves.</summary>
    internal void StandLater(BodyId id, StructureKind kind, WorldPosition place, in Rotation rotation)
    {
        var structure = new Unindexed(id, kind, place, rotation);
        if (_standing.ContainsKey(id) || !_unindexed.TryAdd(id.Value, structure))
            return;

        for (var corner = 0; corner < 8; corner++)
        {
            if (!_blocks.TryGetValue(structure.BlockAt(corner), out var there))
                _blocks.Add(structure.BlockAt(corner), there = []);
            if (there.Count == 0 || there[^1].Id != id)
                there.Add(structure);
        }
    }

    private static long Block(DoubleVector place) =>
        Cell(Index(place.X) >> BlockShift, Index(place.Y) >> BlockShift, Index(place.Z) >> BlockShift);

    private void IndexAround(DoubleVector place)
    {
        while (_blocks.Count > 0 && _blocks.TryGetValue(Block(place), out var there))
            Stand(there[0].Id, there[0].Kind, there[0].Place, there[0].Rotation);
    }

    private bool RemoveUnindexed(BodyId id)
    {
        if (!_unindexed.Remove(id.Value, out var structure))
            return false;

        for (var corner = 0; corner < 8; corner++)
        {
            if (_blocks.TryGetValue(structure.BlockAt(corner), out var there) && there.Remove(structure) && there.Count == 0)
                _blocks.Remove(structure.BlockAt(corner));
        }

        return true;
    }

    private sealed record Unindexed(BodyId Id, StructureKind Kind, WorldPosition Place, Rotation Rotation)
    {
        // Neither the middle of a part nor its reach exceeds the reach of the whole.
        private readonly double _metres = 2 * Kind.Shape.ReachMetres + ReachMetres;

        public long BlockAt(int corner) =>
            Block(DoubleVector.From(Place) + new DoubleVector((corner & 1) * 2 - 1, (corner & 2) - 1, (corner & 4) / 2 - 1) * _metres);
    }
}
