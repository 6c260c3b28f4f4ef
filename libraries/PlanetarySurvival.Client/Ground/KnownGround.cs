using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Client.Ground;

/// <summary>
/// The edits of the ground that the client has heard of, and which chunks' meshes they change. Ground that nobody edited costs nothing: the planet has it.
/// </summary>
internal sealed class KnownGround
{
    private readonly Dictionary<ChunkId, ulong> _stamps = [];
    private readonly HashSet<ChunkId> _changed = [];
    private readonly byte[] _message = new byte[GroundHeld.SizeMax];

    public Dictionary<ChunkId, ulong>.KeyCollection Chunks => _stamps.Keys;

    /// <summary>Puts edits into the ground. False if they cannot be read, or there is no more room for edits.</summary>
    public bool Take(in GroundDelta delta, VoxelField field)
    {
        // Pieces and plants are in no mesh.
        var hasMesh = ChunkDelta.HasVoxels(delta.Delta) || (!delta.IsChange && field.DeltaOf(delta.Chunk) is { Voxels: > 0 });
        if (hasMesh)
            Mark(delta.Chunk, field);
        var outcome = delta.IsChange ? field.ApplyChange(delta.Chunk, delta.Delta) : field.LoadDelta(delta.Chunk, delta.Delta);
        if (outcome != DeltaOutcome.Taken)
            return false;

        if (hasMesh)
            Mark(delta.Chunk, field);
        if (delta.Stamp == 0)
            _stamps.Remove(delta.Chunk);
        else
            _stamps[delta.Chunk] = delta.Stamp;
        return true;
    }

    /// <summary>
    /// What to tell a server that begins to act for the player, so that it sends only what is missing. What does not fit is forgotten: the farthest.
    /// </summary>
    public ReadOnlySpan<byte> Tell(WorldPosition place, VoxelField field)
    {
        while (_stamps.Count > ProtocolLimits.GroundChunksMax)
        {
            var farthest = _stamps.Keys.MaxBy(chunk => chunk.Origin.DistanceMetres(place));
            _stamps.Remove(farthest);
            Mark(farthest, field);
            field.LoadDelta(farthest, ChunkDelta.None);
        }

        Span<GroundStamp> held = stackalloc GroundStamp[ProtocolLimits.GroundChunksMax];
        var count = 0;
        foreach (var (chunk, stamp) in _stamps)
            held[count++] = new GroundStamp(chunk, stamp);
        held[..count].Sort((a, b) => a.Chunk.Origin.DistanceMetres(place).CompareTo(b.Chunk.Origin.DistanceMetres(place)));
        return _message.AsSpan(0, GroundHeld.Write(_message, held[..count]));
    }

    /// <summary>Another planet: nothing is known of it.</summary>
    public void Clear()
    {
        _stamps.Clear();
        _changed.Clear();
    }

    /// <summary>A chunk whose mesh has to be made anew.</summary>
    public bool TryTakeChanged(out ChunkId chunk)
    {
        using var changed = _changed.GetEnumerator();
        chunk = changed.MoveNext() ? changed.Current : default;
        return _changed.Remove(chunk);
    }

    // A mesh reaches one voxel into each neighbour.
    private void Mark(ChunkId chunk, VoxelField field)
    {
        _changed.Add(chunk);
        if (field.DeltaOf(chunk) is not { } edits)
            return;

        for (var side = 0; side < 27; side++)
        {
            var (dx, dy, dz) = (side % 3 - 1, side / 3 % 3 - 1, side / 9 - 1);
            if (edits.Touches(dx, dy, dz) && chunk.Neighbour(dx, dy, dz) is { IsNone: false } neighbour)
                _changed.Add(neighbour);
        }
    }
}
