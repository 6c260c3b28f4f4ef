using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Terrain;

/// <summary>
/// Which chunks of a field have edits, and a stamp for the state of each: who has the same stamp has the same edits. In the server's own field, regions
/// of ours are the truth, and what lies near them in regions of others is a copy; each replica has a field of its own.
/// </summary>
internal sealed class TerrainLedger(VoxelField field)
{
    private readonly Dictionary<ChunkId, ulong> _stamps = [];
    private readonly Dictionary<RegionId, HashSet<ChunkId>> _byRoot = [];
    private readonly ChunkSet _onlyScenery = new();
    private byte[] _buffer = [];

    /// <summary>The voxels. Only the tick touches them.</summary>
    public VoxelField Field { get; } = field;

    /// <summary>Grows with every change.</summary>
    public uint Revision { get; private set; }

    /// <summary>Chunks that have edits, in no order.</summary>
    public Dictionary<ChunkId, ulong>.KeyCollection Chunks => _stamps.Keys;

    /// <summary>Those of them that have pieces or harvested plants.</summary>
    public ChunkSet WithScenery { get; } = new();

    /// <summary>The stamp of a chunk; 0 if it is as the planet has it.</summary>
    public ulong StampOf(ChunkId chunk) => _stamps.GetValueOrDefault(chunk);

    /// <summary>The stamp of a chunk without its scenery, which no whole state has.</summary>
    public ulong PlainStampOf(ChunkId chunk) =>
        _onlyScenery.Contains(chunk) ? 0 : WithScenery.Contains(chunk) ? ~StampOf(chunk) : StampOf(chunk);

    /// <summary>The edited chunks of a region.</summary>
    public List<ChunkId> Of(RegionId region) => _byRoot.TryGetValue(region.Around(0), out var chunks)
        ? new List<ChunkId>(chunks).FindAll(chunk => chunk.Region(region.Level) == region)
        : [];

    /// <summary>The regions of level 0 that have edited chunks.</summary>
    public Dictionary<RegionId, HashSet<ChunkId>>.KeyCollection Roots => _byRoot.Keys;

    /// <summary>Notes that an edit made another state of a chunk.</summary>
    public void Changed(ChunkId chunk, ulong stamp)
    {
        Revision++;
        WithScenery.Set(chunk, Field.SceneryOf(chunk) is not null);
        _onlyScenery.Set(chunk, Field.DeltaOf(chunk) is { Voxels: 0 });
        var root = chunk.Region();
        if (Field.DeltaOf(chunk) is not null)
        {
            _stamps[chunk] = stamp;
            _byRoot.GetOrAdd(root).Add(chunk);
        }
        else if (_stamps.Remove(chunk) && _byRoot[root].Remove(chunk) && _byRoot[root].Count == 0)
        {
            _byRoot.Remove(root);
        }
    }

    /// <summary>Takes a state from elsewhere: all edits of a chunk, or a change on top of those that are here. False if it is none or has no room.</summary>
    public bool TryTake(ChunkId chunk, ulong stamp, bool isChange, ReadOnlySpan<byte> delta)
    {
        if ((isChange ? Field.ApplyChange(chunk, delta) : Field.LoadDelta(chunk, delta)) != DeltaOutcome.Taken)
            return false;

        Changed(chunk, stamp);
        return true;
    }

    /// <summary>Forgets the edits of a chunk.</summary>
    public void Forget(ChunkId chunk) => TryTake(chunk, 0, isChange: false, ChunkDelta.None);

    /// <summary>All edits of a chunk, in a buffer that holds them until the next call.</summary>
    public ReadOnlySpan<byte> Encode(ChunkId chunk)
    {
        if (Field.DeltaOf(chunk) is not { } delta)
            return ChunkDelta.None;

        int length;
        while ((length = delta.Encode(_buffer)) == 0)
            Array.Resize(ref _buffer, Math.Max(4096, 2 * _buffer.Length));
        return _buffer.AsSpan(0, length);
    }
}

internal static class TerrainEntries
{
    /// <summary>Logs all edits of a chunk, or a change to its former state, and whether the database has the result.</summary>
    public static ulong Chunk(this RegionLog log, ChunkId chunk, ulong stamp, bool isChange, bool isSaved, ReadOnlySpan<byte> delta)
    {
        var writer = log.Begin(LogEntryKind.Chunk, RegionLog.EntrySizeMax + delta.Length);
        writer.Put(chunk).Put(stamp).Put((byte)((isChange ? 1 : 0) | (isSaved ? 2 : 0))).Put((uint)delta.Length).Bytes(delta);
        return log.End(writer.Length);
    }
}
