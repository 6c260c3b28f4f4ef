using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Edits;

namespace PlanetarySurvival.Simulation.Streaming;

/// <summary>
/// Bounds the terrain edits in memory (rule P1). Above <see cref="TerrainOptions.EditedChunksKept"/> it pages out saved chunks that nothing is near, and it
/// pages chunks in ahead of players and moving item drops: its own from the database, those of neighbours from their owners.
/// </summary>
internal sealed class TerrainPaging(
    TickContext context, OwnedRegions regions, TerrainLedger terrain, PlayerRoster players, TerrainCopies copies, TerrainFeeds feeds,
    GhostExchange ghosts, TerrainOptions options)
{
    private const uint TicksPerRound = 10;

    /// <summary>One chunk further than clients are sent edits, and four further than the distance at which a player has to wait.</summary>
    private const int PlayerRadiusChunks = 5;

    private const int SceneryRadiusChunks = ProtocolLimits.SceneryMetres / ChunkId.EdgeMetres + 2;
    private const int BodyRadiusChunks = 2;

    /// <summary>A chunk stays this long after it was last needed.</summary>
    private const uint KeepTicks = 10 * ProtocolLimits.TickRate;

    private const int ChunksPerRequest = 256;
    private const int EvictionsPerRound = 512;

    /// <summary>Bytes of rows that a tick applies and logs.</summary>
    private const int BytesPerTick = 64 * 1024;

    /// <summary>What a chunk counts against <see cref="BytesPerTick"/> beside its edits.</summary>
    private const int BytesPerChunk = 256;

    /// <summary>Edited blocks of 4³ voxels that are kept per kept chunk, so that large edits count too.</summary>
    private const int BlocksPerChunk = 8;

    // By the corner of a group, the tick at which it was last needed.
    private readonly Dictionary<ChunkId, uint> _needed = [];
    private readonly HashSet<ChunkId> _centres = [];
    private readonly HashSet<ChunkId> _unreadable = [];
    private readonly List<ChunkId> _evicted = [];

    /// <summary>The most edited chunks that a region loads when it opens from the database. With more, it opens with all of them paged out.</summary>
    public int ChunksPerLoadMax => options.EditedChunksKept / Math.Max(1, regions.Count);

    private bool IsOverBudget =>
        terrain.Chunks.Count > options.EditedChunksKept || terrain.Field.EditedBlocks > BlocksPerChunk * options.EditedChunksKept;

    public void Step()
    {
        var (bytesLeft, pagedOut, isDatabaseSlow) = (BytesPerTick, 0, false);
        foreach (var region in context.Tick % TicksPerRound == 0 ? regions : regions.Due)
        {
            while (bytesLeft > 0 && region.IsAuthoritative && region.Paging.Arrived.TryDequeue(out var row))
                bytesLeft -= BytesPerChunk + PageIn(region, row);
            pagedOut += region.Paging.PagedOut.Count;
            isDatabaseSlow |= region.Durability.IsDatabaseSlow;
        }

        // While nothing can be paged out, only refusing edits bounds the memory.
        terrain.Field.LimitsEdits = isDatabaseSlow;
        if (context.Tick % TicksPerRound == 0 && (pagedOut > 0 || copies.IsAnyMissing || IsOverBudget))
            Round(pagedOut);
    }

    /// <summary>The database answered a <see cref="LoadChunks"/>.</summary>
    public void Loaded(ChunksLoad load)
    {
        if (regions.Of(load.Request.Region)?.Paging is not { } paging || !ReferenceEquals(paging.Request, load.Request))
            return;

        paging.Request = null;
        if (load.Rows?.ToDictionary(row => row.Chunk) is not { } rows)
            return;

        foreach (var chunk in load.Request.Chunks)
            paging.Arrived.Enqueue(rows.GetValueOrDefault(chunk, new ChunkEdits(chunk, 0, null)));
    }

    /// <summary>Drops a chunk's edits from memory, unless this server holds their only copy or may not write the region's log.</summary>
    public void Evict(ChunkId chunk)
    {
        if (!CanEvict(chunk))
            return;

        if (OwnRegion(chunk) is not { } region)
        {
            copies.Evict(chunk);
            return;
        }

        terrain.Forget(chunk);
        region.Paging.PagedOut.Add(chunk);
        region.Log.Append(LogEntryKind.PagedOut, ChunkGroup.Of(chunk));
    }

    private bool CanEvict(ChunkId chunk) => OwnRegion(chunk) is not { } region || (region.IsAuthoritative && !region.Unsaved.Chunks.ContainsKey(chunk));

    // A database that fails over to a lagging standby loses its newest rows (rule C2).
    private bool IsRecentlySaved(ChunkId chunk) =>
        OwnRegion(chunk) is { } region && region.Paging.SavedTicks.TryGetValue(chunk, out var saved) && context.Tick - saved <= KeepTicks;

    private OwnedRegion? OwnRegion(ChunkId chunk) => regions.Around(chunk.Region(RegionId.LevelMax));

    // Returns the bytes that it logged. The replica needs the chunk as the base of later changes.
    private int PageIn(OwnedRegion region, in ChunkEdits row)
    {
        var delta = row.Delta ?? ChunkDelta.None;
        if (!terrain.TryTake(row.Chunk, row.Stamp, isChange: false, delta))
        {
            _unreadable.Add(row.Chunk);
            context.Output.Requests.Add(new ChunkNotLoaded(region.Id, row.Chunk, IsDeleted: false));
            return 0;
        }

        if (row.Delta is null)
            context.Output.Requests.Add(new ChunkNotLoaded(region.Id, row.Chunk, IsDeleted: true));
        region.Paging.PagedOut.Remove(row.Chunk);
        region.Log.Chunk(row.Chunk, row.Stamp, isChange: false, isSaved: true, delta);
        return delta.Length;
    }

    private void Round(int pagedOut)
    {
        // An operator may have repaired them.
        if (context.Tick % KeepTicks == 0)
            _unreadable.Clear();

        FindNeeds();
        if (pagedOut > 0 && HasRoomFor(pagedOut))
        {
            foreach (var region in regions)
            {
                foreach (var group in region.Paging.PagedOut.Groups)
                    Need(group.Corner);
            }
        }

        foreach (var region in regions)
        {
            if (region.Paging is not { Wanted.Count: > 0 } paging)
                continue;

            context.Output.Requests.Add(paging.Request = new LoadChunks(region.Id, [.. paging.Wanted]));
            paging.Wanted.Clear();
        }

        foreach (var (corner, tick) in _needed)
        {
            if (context.Tick - tick > KeepTicks)
                _needed.Remove(corner);
        }

        if (IsOverBudget)
            EvictUnneeded();
    }

    // A world that fits is held whole, so that a database outage stops nobody.
    private bool HasRoomFor(int chunks) =>
        terrain.Chunks.Count + chunks <= options.EditedChunksKept &&
        2 * terrain.Field.EditedBlocks < BlocksPerChunk * options.EditedChunksKept;

    // What players wait for comes first in a request.
    private void FindNeeds()
    {
        _centres.Clear();
        foreach (var player in players.All)
            _centres.Add(ChunkId.At(player.Place));
        NeedAroundCentres(radius: 1);
        foreach (var ghost in ghosts.Ghosts)
            _centres.Add(ChunkId.At(ghost.Place));
        NeedAroundCentres(PlayerRadiusChunks);
        if (context.HasScenery)
            NeedAroundCentres(SceneryRadiusChunks);

        _centres.Clear();
        foreach (var region in regions)
        {
            region.Entities.AddAwakeChunks(_centres);
            foreach (var chunk in region.Paging.Awaited)
                _centres.Add(chunk);
            region.Paging.Awaited.Clear();
        }

        NeedAroundCentres(BodyRadiusChunks);

        foreach (var corner in feeds.Requested)
        {
            if (OwnRegion(corner) is not null)
                Need(corner);
        }

        feeds.Requested.Clear();
    }

    private void NeedAroundCentres(int radius)
    {
        const int edge = ChunkGroup.Edge;
        foreach (var centre in _centres)
        {
            var first = ChunkGroup.Of(centre.Neighbour(-radius, -radius, -radius)).Corner;
            for (var x = first.X; x <= centre.X + radius; x += edge)
            {
                for (var y = first.Y; y <= centre.Y + radius; y += edge)
                {
                    for (var z = first.Z; z <= centre.Z + radius; z += edge)
                    {
                        if (Square(x, centre.X) + Square(y, centre.Y) + Square(z, centre.Z) <= radius * radius + 2)
                            Need(new ChunkId(x, y, z));
                    }
                }
            }
        }

        // Along one axis, the squared distance from a chunk to the nearest one of a group.
        static int Square(int corner, int chunk)
        {
            var distance = chunk - Math.Clamp(chunk, corner, corner + edge - 1);
            return distance * distance;
        }
    }

    private void Need(ChunkId corner)
    {
        if (_needed.GetValueOrDefault(corner) == context.Tick)
            return;

        _needed[corner] = context.Tick;
        if (OwnRegion(corner) is not { } region)
        {
            copies.Fetch(ChunkGroup.Around(corner));
        }
        else if (region is { IsAuthoritative: true, Paging: { IsIdle: true, Wanted.Count: < ChunksPerRequest } paging })
        {
            foreach (var chunk in paging.PagedOut.Within(ChunkGroup.Around(corner)))
            {
                if (!_unreadable.Contains(chunk))
                    paging.Wanted.Add(chunk);
            }
        }
    }

    private void EvictUnneeded()
    {
        _evicted.Clear();
        foreach (var chunk in terrain.Chunks)
        {
            if (!_needed.ContainsKey(ChunkGroup.Of(chunk).Corner) && CanEvict(chunk) && !IsRecentlySaved(chunk))
                _evicted.Add(chunk);
            if (_evicted.Count == EvictionsPerRound)
                break;
        }

        for (var i = 0; i < _evicted.Count && IsOverBudget; i++)
            Evict(_evicted[i]);
    }
}

/// <summary>The row of a paged-out chunk is malformed, so the chunk stays paged out, or was deleted, so the chunk is unedited again.</summary>
public sealed record ChunkNotLoaded(RegionId Region, ChunkId Chunk, bool IsDeleted) : SimulationEvent;
