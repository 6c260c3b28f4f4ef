using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;

namespace PlanetarySurvival.Simulation.Streaming;

/// <summary>
/// Copies of the neighbours' terrain edits near this server's regions, as <see cref="TerrainFeeds"/> sends them. Equal stamps mean equal edits, so a change
/// applies only to the state that it was made from; a server without that state asks for the whole chunk.
/// </summary>
internal sealed class TerrainCopies(TickContext context, OwnedRegions regions, TerrainLedger terrain) : IFrameReceiver
{
    /// <summary>The regions whose owners have listed their edited chunks, each with the listed chunks that are not here.</summary>
    private readonly Dictionary<RegionId, (ulong Epoch, ChunkSet Missing)> _listed = [];

    /// <summary>The regions whose frames came ahead of the map, while this server still held their space, each with its new owner.</summary>
    private readonly Dictionary<RegionId, string> _early = [];
    private RegionId[] _owned = [];

    public bool IsAnyMissing
    {
        get
        {
            foreach (var (_, missing) in _listed.Values)
            {
                if (missing.Count > 0)
                    return true;
            }

            return false;
        }
    }

    public void Register(FrameRouter frames)
    {
        frames.On<ChunkList>(OnChunkList);
        frames.On<ChunkCopy>(OnChunkCopy);
    }

    /// <summary>Whether a chunk is here as its owner has it. Otherwise clients must not be told that it is unedited.</summary>
    public bool IsKnown(ChunkId chunk)
    {
        if (context.Map.RegionAt(chunk.Origin) is not { } view)
            return false;

        return regions.Of(view.Region) is { } ours
            ? ours.Lifecycle.IsLoaded && !ours.Paging.PagedOut.Contains(chunk)
            : MissingIn(view)?.Contains(chunk) == false;
    }

    /// <summary>Drops the lists of former owners, and the copies that are no longer near a region of this server.</summary>
    public void FollowMap()
    {
        foreach (var (region, (epoch, _)) in _listed)
        {
            if (!context.IsCurrent(region, epoch))
                _listed.Remove(region);
        }

        var hasLostRegion = Array.Exists(_owned, region => regions.Of(region) is null);
        _owned = [.. regions.Select(region => region.Id)];
        if (hasLostRegion)
            ForgetFarChunks();

        foreach (var (region, owner) in _early)
        {
            // A new link begins with the list anyway.
            if (!Holds(region) && _early.Remove(region) && context.Peers.ContainsKey(owner))
                context.Output.Send(owner, new ChunkListWanted(region), Deadline.None);
        }
    }

    /// <summary>Drops a copy from memory. <see cref="Fetch"/> gets it again.</summary>
    public void Evict(ChunkId chunk)
    {
        terrain.Forget(chunk);

        // A list can be ahead of the map, so the map cannot say which one has the chunk.
        for (var level = 0; level <= RegionId.LevelMax; level++)
            _listed.GetValueOrDefault(chunk.Region(level)).Missing?.Add(chunk);
    }

    /// <summary>Asks the owner for the missing chunks of a group.</summary>
    public void Fetch(ChunkGroup group)
    {
        if (context.Map.RegionAt(group.Corner.Origin) is not { Owner: { } owner } view || MissingIn(view)?.Within(group) is not { Mask: not 0 } missing ||
            !context.Peers.ContainsKey(owner))
            return;

        context.Output.Send(owner, new ChunkGroupWanted(view.Region, view.Epoch, missing), Deadline.None);
    }

    // A later owner's edits must not mix with the state of a region that is still here: that state may become its replica.
    private bool TryAccept(string from, RegionId region, ulong epoch)
    {
        if (!context.IsCurrent(region, epoch))
            return false;
        if (!Holds(region))
            return true;

        _early[region] = from;
        return false;
    }

    private bool Holds(RegionId space)
    {
        foreach (var region in _owned)
        {
            if (region.Overlaps(space))
                return true;
        }

        return false;
    }

    private ChunkSet? MissingIn(RegionView view) => _listed.TryGetValue(view.Region, out var list) && list.Epoch == view.Epoch ? list.Missing : null;

    private void OnChunkCopy(string from, in ChunkCopy copy, ReadOnlySpan<byte> delta)
    {
        var (region, epoch, chunk, stamp, isChange, before) = copy;
        if (!TryAccept(from, region, epoch) || chunk.Region(region.Level) != region)
            return;

        var missing = _listed.GetValueOrDefault(region).Missing;
        if (!isChange || terrain.StampOf(chunk) == before)
        {
            terrain.TryTake(chunk, stamp, isChange, delta);
            missing?.Remove(chunk);
            return;
        }

        // The owner may page the chunk out before the request reaches it.
        missing?.Add(chunk);
        context.Output.Send(from, new ChunkWanted(region, epoch, chunk), Deadline.None);
    }

    private void OnChunkList(string from, in ChunkList list, ReadOnlySpan<byte> chunks)
    {
        var (region, epoch, count) = list;
        if (!TryAccept(from, region, epoch))
            return;

        var reader = new WireReader(chunks);
        var edited = new ChunkSet();
        for (var i = 0L; i < count || reader.Remaining > 0; i++)
        {
            var group = i < count ? ChunkGroup.Of(reader.Chunk()) : ChunkGroup.Read(ref reader);
            if (reader.Failed || !group.IsIn(region))
                return;
            edited.Add(group);
        }

        foreach (var chunk in terrain.Of(region))
        {
            if (!edited.Contains(chunk))
                terrain.Forget(chunk);
        }

        _listed[region] = (epoch, edited);
    }

    private void ForgetFarChunks()
    {
        foreach (var root in terrain.Roots.Where(root => regions.Of(root) is null).ToArray())
        {
            var near = Array.FindAll(_owned, region => region.Overlaps(root) || region.Touches(root));
            foreach (var chunk in terrain.Of(root))
            {
                if (!Array.Exists(near, region => region.DistanceMetres(TerrainFeeds.Middle(chunk)) < TerrainFeeds.ZoneMetres(context)))
                    terrain.Forget(chunk);
            }
        }
    }
}
