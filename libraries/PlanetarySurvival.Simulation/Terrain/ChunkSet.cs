using System.Numerics;
using System.Runtime.InteropServices;

namespace PlanetarySurvival.Simulation.Terrain;

/// <summary>A set of chunks as a sparse bitmap. A 2,000 m region has 8,000 groups, so the set stays small however much of it is edited.</summary>
internal sealed class ChunkSet
{
    private readonly Dictionary<ChunkId, ulong> _masks = [];

    public int Count { get; private set; }

    /// <summary>The groups that have at least one member.</summary>
    public IEnumerable<ChunkGroup> Groups => _masks.Select(group => new ChunkGroup(group.Key, group.Value));

    public bool Contains(ChunkId chunk) => Count > 0 && Within(ChunkGroup.Of(chunk)).Mask != 0;

    /// <summary>The members of a group that are also in this set.</summary>
    public ChunkGroup Within(ChunkGroup group) => group with { Mask = group.Mask & _masks.GetValueOrDefault(group.Corner) };

    /// <summary>Whether the chunk at a place, or one of the 26 around it, is in the set.</summary>
    public bool IsNear(WorldPosition place)
    {
        if (Count == 0)
            return false;

        var centre = ChunkId.At(place);
        for (var i = 0; i < 27; i++)
        {
            if (Contains(centre.Neighbour(i % 3 - 1, i / 3 % 3 - 1, i / 9 - 1)))
                return true;
        }

        return false;
    }

    public void Add(ChunkId chunk) => Add(ChunkGroup.Of(chunk));

    public void Add(ChunkGroup group)
    {
        if (group.Mask == 0)
            return;

        ref var mask = ref CollectionsMarshal.GetValueRefOrAddDefault(_masks, group.Corner, out _);
        Count += BitOperations.PopCount(group.Mask & ~mask);
        mask |= group.Mask;
    }

    public void AddRange(IEnumerable<ChunkGroup> groups)
    {
        foreach (var group in groups)
            Add(group);
    }

    public void Remove(ChunkId chunk)
    {
        if (!Contains(chunk))
            return;

        var group = ChunkGroup.Of(chunk);
        Count--;
        if ((_masks[group.Corner] &= ~group.Mask) == 0)
            _masks.Remove(group.Corner);
    }

    public void Set(ChunkId chunk, bool isMember)
    {
        if (isMember)
            Add(chunk);
        else
            Remove(chunk);
    }

    public void Clear()
    {
        _masks.Clear();
        Count = 0;
    }
}
