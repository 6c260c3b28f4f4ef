using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.World.Edits;

/// <summary>
/// The incremental changes made by terrain edits, encoded per chunk for replication through <see cref="VoxelField.ApplyChange"/>. Their size depends on
/// the edit, not on earlier edits of the chunk. Reuse one instance across edits. Not thread-safe.
/// </summary>
/// <remarks>The encoding is that of a <see cref="ChunkDelta"/>, except that density -128 resets a voxel to the generated terrain.</remarks>
internal sealed class TerrainChanges
{
    private readonly ChunkDelta _chunk = new();
    private readonly List<(ChunkId Chunk, int Offset, int Length)> _chunks = new(TerrainBrush.ChunksMax);
    private byte[] _bytes = new byte[4096];
    private int _used;

    /// <summary>The number of chunk changes. A chunk that two edits changed counts twice.</summary>
    public int Count => _chunks.Count;

    /// <summary>Returns the chunk of the change at an index. Changes are in the order in which they were made.</summary>
    public ChunkId Chunk(int change) => _chunks[change].Chunk;

    /// <summary>Returns the encoded change at an index.</summary>
    public ReadOnlySpan<byte> Bytes(int change) => _bytes.AsSpan(_chunks[change].Offset, _chunks[change].Length);

    /// <summary>Removes all changes.</summary>
    public void Clear()
    {
        _chunks.Clear();
        _used = 0;
    }

    /// <summary>Changes the scenery of a chunk, and notes that. The caller has checked the limits.</summary>
    internal void Apply(VoxelField field, ChunkId chunk, ChunkScenery change)
    {
        _chunk.Version = (uint)Math.Min((field.DeltaOf(chunk)?.Version ?? 0) + 1L, uint.MaxValue);
        _chunk.PiecesAndPlants = change;
        Close(chunk);
        if (field.ApplyChange(chunk, Bytes(Count - 1)) is not DeltaOutcome.Taken and var outcome)
            throw new InvalidOperationException($"A change of {change.Bytes.Length} bytes to the scenery of chunk {chunk} is {outcome}.");
    }

    internal void Note(int index, sbyte density, byte material, uint version)
    {
        ref var block = ref _chunk.BlockAt(ChunkDelta.BlockOf(index));
        var bit = ChunkDelta.BitOf(index);
        _chunk.Mark(ref block, bit);
        (block.Density[bit], block.Material[bit], block.Version[bit]) = (density, material, version);
        _chunk.Version = version;
    }

    internal void Close(ChunkId chunk)
    {
        int length;
        while ((length = _chunk.Encode(_bytes.AsSpan(_used))) == 0)
            Array.Resize(ref _bytes, 2 * _bytes.Length);
        _chunks.Add((chunk, _used, length));
        _used += length;
        _chunk.Clear();
    }
}
