using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Terrain;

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

    /// <summary>When each chunk was last saved or deleted, if that was recently.</summary>
    public Dictionary<ChunkId, uint> SavedTicks { get; } = [];

    public void NoteSaved(IReadOnlyList<ChunkEdits> chunks, uint tick)
    {
        foreach (var (chunk, at) in SavedTicks)
        {
            if (tick - at > RegionDurability.RecentTicks)
                SavedTicks.Remove(chunk);
        }

        for (var i = 0; i < chunks.Count; i++)
            SavedTicks[chunks[i].Chunk] = tick;
    }

    /// <summary>Whether the edits around a place are in memory. Otherwise they are paged in.</summary>
    public bool TryUse(WorldPosition place)
    {
        if (!PagedOut.IsNear(place))
            return true;

        Awaited.Add(ChunkId.At(place));
        return false;
    }
}

/// <summary>Read the rows of paged-out chunks; answered with <see cref="ChunksLoad"/>.</summary>
public sealed record LoadChunks(RegionId Region, IReadOnlyList<ChunkId> Chunks) : SimulationRequest;

/// <summary>How a <see cref="LoadChunks"/> ended.</summary>
/// <param name="Request">The request itself, not a copy.</param>
/// <param name="Rows">The rows that exist; null if the database did not answer.</param>
public sealed record ChunksLoad(LoadChunks Request, IReadOnlyList<ChunkEdits>? Rows);

internal static class RegionPagingPart
{
    private static readonly Part<OwnedRegion, RegionPaging> Part = new(_ => new());

    extension(OwnedRegion region)
    {
        public RegionPaging Paging => Part.Of(region);
    }
}
