using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World.Edits;

namespace PlanetarySurvival.Simulation.Ownership;

/// <summary>
/// The edits with which a region opens, on their way into the server's field: some in each tick, however many there are. The region acts when all are
/// there. What the field has already, since it lies near a border or the region was here before, stays as it is.
/// </summary>
internal sealed class TerrainLoad
{
    /// <summary>Bytes of deltas that one tick takes in, for all regions together: about 2 ms.</summary>
    public const int BytesPerTick = 256 * 1024;

    /// <summary>The same for the regions whose players wait, and right after a handover.</summary>
    public const int BytesWhilePlayersWait = 4 * BytesPerTick;

    /// <summary>What a chunk counts beside its edits, so that many small ones do not make a tick long.</summary>
    private const int BytesPerChunk = 512;

    /// <summary>Pieces are only checked and copied, so this many of their bytes count as one.</summary>
    private const int SceneryBytesPerByte = 8;

    private readonly TerrainLedger _here;
    private readonly Replica? _replica;
    private readonly Queue<ChunkEdits> _edits;

    /// <summary>From the database.</summary>
    public TerrainLoad(TerrainLedger here, RegionId region, IEnumerable<ChunkEdits> stored)
    {
        _here = here;
        _edits = new Queue<ChunkEdits>(stored);

        // Copies of what a former owner did and nobody kept.
        var arriving = _edits.Select(edits => edits.Chunk).ToHashSet();
        foreach (var chunk in here.Of(region))
        {
            if (!arriving.Contains(chunk))
                _edits.Enqueue(new ChunkEdits(chunk, 0, null));
        }
    }

    /// <summary>From a replica of ours.</summary>
    public TerrainLoad(TerrainLedger here, RegionId region, Replica replica)
        : this(here, region, replica.EditedChunks.Select(chunk => new ChunkEdits(chunk, replica.Terrain.StampOf(chunk), null))) =>
        _replica = replica;

    /// <summary>The first chunk whose edits were malformed; null if there was none.</summary>
    public ChunkId? Malformed { get; private set; }

    /// <summary>Takes the next ones in. True once all were tried.</summary>
    public bool Step(ref int bytesLeft)
    {
        while (bytesLeft > 0 && _edits.TryDequeue(out var edits))
        {
            if (_here.StampOf(edits.Chunk) == edits.Stamp)
                continue;

            var delta = edits.Stamp == 0 ? ChunkDelta.None : edits.Delta is { } stored ? stored : _replica!.Terrain.Encode(edits.Chunk);
            if (!_here.TryTake(edits.Chunk, edits.Stamp, isChange: false, delta))
                Malformed ??= edits.Chunk;
            var scenery = Math.Min(delta.Length, _here.Field.SceneryOf(edits.Chunk)?.Bytes.Length ?? 0);
            bytesLeft -= BytesPerChunk + delta.Length - scenery + scenery / SceneryBytesPerByte;
        }

        return _edits.Count == 0;
    }
}
