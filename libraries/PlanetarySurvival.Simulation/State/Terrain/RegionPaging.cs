using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Simulation.State;

/// <summary>The edited chunks of a region that are only in the database, and their way back into memory (rule P1).</summary>
internal sealed class RegionPaging
{
    /// <summary>The rows of these chunks are their newest state. Nothing edits them or moves near them.</summary>
    public ChunkSet PagedOut { get; } = new();

    /// <summary>The chunks for the next request.</summary>
    public List<ChunkId> Wanted { get; } = [];

    /// <summary>The chunks at which orders of the game have waited since the last round.</summary>
    public HashSet<ChunkId> Awaited { get; } = [];

    /// <summary>Rows that were read and are not applied yet.</summary>
    public Queue<ChunkEdits> Arrived { get; } = [];

    /// <summary>The request in flight.</summary>
    public LoadChunks? Request { get; set; }

    /// <summary>
    /// Whether a request may start. With one at a time, a chunk stays paged out from its request until its row is applied, so the row cannot be stale.
    /// </summary>
    public bool IsIdle => Request is null && Arrived.Count == 0;

    /// <summary>Whether the edits around a place are in memory. Otherwise they are paged in.</summary>
    public bool TryUse(WorldPosition place)
    {
        if (!PagedOut.IsNear(place))
            return true;

        Awaited.Add(ChunkId.At(place));
        return false;
    }
}
