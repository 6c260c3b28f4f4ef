using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;

namespace PlanetarySurvival.Simulation.Streaming;

/// <summary>
/// Sends the terrain edits in border zones to the neighbours (see <see cref="TerrainCopies"/>). A new neighbour gets a list of the edited chunks, then those
/// that are in memory, some in each tick; changes follow as they are made. It asks for paged-out chunks when it needs them.
/// </summary>
internal sealed class TerrainFeeds(TickContext context, OwnedRegions regions, TerrainLedger terrain) : IFrameReceiver
{
    private const int HalfChunkUnits = ChunkId.EdgeMetres * WorldPosition.UnitsPerMetre / 2;

    /// <summary>More than the diagonal of a group.</summary>
    private const int GroupMetres = 2 * ChunkGroup.Edge * ChunkId.EdgeMetres;

    /// <summary>Bytes of lists and whole chunks that all peers together are sent in a tick.</summary>
    private const int BytesPerTick = 128 * 1024;

    /// <summary>What a chunk counts against <see cref="BytesPerTick"/> beside its edits, so that many small ones do not make a tick long.</summary>
    private const int BytesPerChunk = 64;

    private Dictionary<(string Peer, OwnedRegion Region), Feed> _feeds = [];

    /// <summary>The corners of groups in which a neighbour asked for paged-out chunks. It asks again until it has them.</summary>
    public HashSet<ChunkId> Requested { get; } = [];

    private int NearMetres => ZoneMetres(context);

    /// <summary>A server has the neighbours' chunks whose middles are this near to its regions.</summary>
    public static int ZoneMetres(TickContext context) =>
        (context.HasScenery ? ProtocolLimits.SceneryMetres : RegionId.BorderZoneMetres) + ChunkId.EdgeMetres;

    public static WorldPosition Middle(ChunkId chunk) => chunk.Origin.Offset(HalfChunkUnits, HalfChunkUnits, HalfChunkUnits);

    public void Register(FrameRouter frames)
    {
        frames.On<ChunkWanted>((from, in frame) => OnWanted(from, new(frame.Region, frame.Epoch, ChunkGroup.Of(frame.Chunk))));
        frames.On<ChunkGroupWanted>(OnWanted);
        frames.On<ChunkListWanted>((from, in frame) => _feeds.GetValueOrDefault((from, regions.Of(frame.Region)!))?.Restart());
    }

    /// <summary>Starts a feed for each new neighbour.</summary>
    public void FollowMap()
    {
        var feeds = new Dictionary<(string Peer, OwnedRegion Region), Feed>(_feeds.Count);
        foreach (var region in regions)
        {
            // A server that got a region needs what lies around it, also if it had it before: it forgot that in between.
            foreach (var border in region.Borders)
            {
                var key = (border.Peer, region);
                feeds[key] = _feeds.TryGetValue(key, out var feed) && feed.Border.HasEpochsOf(border) ? feed : new Feed(region, border);
            }
        }

        _feeds = feeds;
    }

    /// <summary>A link is new: what was under way on the former one is lost.</summary>
    public void PeerUp(string peer)
    {
        foreach (var feed in _feeds.Values)
        {
            if (feed.Border.Peer == peer)
                feed.Restart();
        }
    }

    public void Step()
    {
        var bytesLeft = BytesPerTick;
        foreach (var feed in _feeds.Values)
        {
            if (!feed.IsListed && bytesLeft > 0 && CanSend(feed))
                bytesLeft -= SendList(feed);
        }

        // A chunk for each border in turn.
        for (var before = int.MaxValue; bytesLeft > 0 && bytesLeft < before;)
        {
            before = bytesLeft;
            foreach (var feed in _feeds.Values)
            {
                if (feed.HasDueChunks && CanSend(feed))
                    bytesLeft -= SendChunk(feed);
            }
        }
    }

    /// <summary>An edit was made in a region of this server.</summary>
    public void Changed(OwnedRegion region, ChunkId chunk, ulong before, ReadOnlySpan<byte> change)
    {
        foreach (var border in region.Borders)
        {
            // A neighbour that has no list yet, or waits for this chunk, gets the whole chunk later.
            var feed = _feeds[(border.Peer, region)];
            if (context.Peers.ContainsKey(border.Peer) && feed.IsListed && border.IsWithin(NearMetres, Middle(chunk)) && !feed.IsDue(chunk))
                Send(border.Peer, region, chunk, before, change);
        }
    }

    private void OnWanted(string from, in ChunkGroupWanted wanted)
    {
        var (id, epoch, group) = wanted;
        if (!context.IsCurrent(id, epoch) || regions.Of(id) is not { } region || region.Epoch != epoch || !group.IsIn(id) ||
            !_feeds.TryGetValue((from, region), out var feed))
            return;

        foreach (var chunk in group)
        {
            if (region.Paging.PagedOut.Contains(chunk))
                Requested.Add(group.Corner);
            else
                feed.Enqueue(chunk);
        }
    }

    private List<ChunkGroup> PagedOutNear(Feed feed)
    {
        var near = new ChunkSet();
        foreach (var group in feed.Region.Paging.PagedOut.Groups.Where(group => feed.Border.IsWithin(NearMetres + GroupMetres, group.Corner.Origin)))
        {
            foreach (var chunk in group)
            {
                if (feed.Border.IsWithin(NearMetres, Middle(chunk)))
                    near.Add(chunk);
            }
        }

        return [.. near.Groups];
    }

    private bool CanSend(Feed feed) => feed.Region.IsAuthoritative && context.Peers.ContainsKey(feed.Border.Peer);

    // Returns its cost, which includes the search through all chunks of the region.
    private int SendList(Feed feed)
    {
        var region = feed.Region;
        var all = terrain.Of(feed.Region.Id);
        var groups = PagedOutNear(feed);
        var chunks = all.FindAll(chunk => feed.Border.IsWithin(NearMetres, Middle(chunk)));
        var list = new ChunkList(region.Id, region.Epoch, (uint)chunks.Count);
        var writer = context.Output.Begin(list, sizeof(ulong) * chunks.Count + ChunkGroup.Size * groups.Count);
        foreach (var chunk in chunks)
        {
            writer.UInt64(chunk.Packed);
            feed.Enqueue(chunk);
        }

        foreach (var group in groups)
            group.Write(ref writer);
        context.Output.CommitPeer(feed.Border.Peer, writer.Length, Deadline.None);
        feed.IsListed = true;
        return writer.Length + 8 * all.Count + region.Paging.PagedOut.Count;
    }

    private int SendChunk(Feed feed)
    {
        // The neighbour counts every queued chunk as missing, and asks again when it needs one that was paged out meanwhile.
        var chunk = feed.Dequeue();
        if (feed.Region.Paging.PagedOut.Contains(chunk))
            return BytesPerChunk;

        var delta = terrain.Encode(chunk);
        Send(feed.Border.Peer, feed.Region, chunk, before: null, delta);
        return BytesPerChunk + delta.Length;
    }

    private void Send(string peer, OwnedRegion region, ChunkId chunk, ulong? before, ReadOnlySpan<byte> delta)
    {
        var copy = new ChunkCopy(region.Id, region.Epoch, chunk, terrain.StampOf(chunk), IsChange: before is not null, before ?? 0);
        context.Output.Send(peer, copy, Deadline.None, delta);
    }

    /// <summary>How far a neighbour has been sent the terrain of one region.</summary>
    private sealed class Feed(OwnedRegion region, Border border)
    {
        private readonly Queue<ChunkId> _queue = [];
        private readonly HashSet<ChunkId> _due = [];

        public OwnedRegion Region => region;

        public Border Border => border;

        public bool IsListed { get; set; }

        public bool HasDueChunks => _queue.Count > 0;

        public bool IsDue(ChunkId chunk) => _due.Contains(chunk);

        public void Enqueue(ChunkId chunk)
        {
            if (_due.Add(chunk))
                _queue.Enqueue(chunk);
        }

        public ChunkId Dequeue()
        {
            _due.Remove(_queue.Peek());
            return _queue.Dequeue();
        }

        public void Restart()
        {
            IsListed = false;
            _queue.Clear();
            _due.Clear();
        }
    }
}
