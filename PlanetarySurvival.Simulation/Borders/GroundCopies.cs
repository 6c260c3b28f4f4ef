using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Borders;

/// <summary>
/// The edited ground of border zones, for the servers on the other side, so that players near a face stand on what its owner says. A server that a link or a
/// map brings near is sent which chunks are edited there, then these, some in each tick; changes follow as they are made. Equal stamps mean equal edits, so a
/// change counts only on top of the very state that it was made of: who lacks that asks for the chunk.
/// </summary>
/// <remarks>Three frames. The chunks of a region that are edited near the receiver; it forgets the edits of all others:
/// <code>
/// offset  size  field
///      0     1  Kind    8
///      1     8  Region  the sender's
///      9     8  Epoch
///     17     4  Count   chunks that follow, 8 bytes each
/// </code>
/// One chunk:
/// <code>
/// offset  size  field
///      0     1  Kind    9
///      1     8  Region  the sender's
///      9     8  Epoch
///     17     8  Chunk
///     25     8  Stamp
///     33     1  Change  1: on top of the state before
///     34     8  Before  the stamp of that state
///     42     n  Delta
/// </code>
/// Who asks for one sends its kind, 15, and the region, epoch and chunk as they came.</remarks>
internal sealed class GroundCopies(ServerWorld world)
{
    private const int ListHeaderSize = 21;
    private const int ChunkHeaderSize = 42;
    private const int WantedSize = 25;

    private const int NearMetres = RegionId.BorderZoneMetres + ChunkId.EdgeMetres;

    /// <summary>Bytes of lists and whole chunks that all peers together are sent in a tick.</summary>
    private const int BytesPerTick = 128 * 1024;

    /// <summary>What a chunk counts against <see cref="BytesPerTick"/> beside its edits, so that many small ones do not make a tick long.</summary>
    private const int BytesPerChunk = 64;

    private readonly HashSet<(RegionId Region, ulong Epoch)> _heard = [];
    private readonly HashSet<ChunkId> _awaited = [];
    private Dictionary<(string Peer, OwnedRegion Region), Feed> _feeds = [];
    private RegionId[] _owned = [];

    /// <summary>
    /// Whether a chunk is here as its owner has it. Who has just got a region does not know yet what was dug beyond its faces, and must not tell clients that
    /// nobody ever did.
    /// </summary>
    public bool IsKnown(ChunkId chunk)
    {
        if (world.Map.RegionAt(Middle(chunk)) is not { } view)
            return false;

        return world.Region(view.Region) is { } ours ? ours.Lifecycle.IsLoaded : _heard.Contains((view.Region, view.Epoch)) && !_awaited.Contains(chunk);
    }

    /// <summary>Which servers are near changed; copies that nobody needs go.</summary>
    public void FollowMap()
    {
        var feeds = new Dictionary<(string Peer, OwnedRegion Region), Feed>(_feeds.Count);
        foreach (var region in world.Regions)
        {
            // A server that got a region needs what lies around it, also if it had it before: it forgot that in between.
            foreach (var border in region.Borders)
            {
                var key = (border.Peer, region);
                feeds[key] = _feeds.TryGetValue(key, out var feed) && feed.Border.HasEpochsOf(border) ? feed : new Feed(region, border);
            }
        }

        _feeds = feeds;
        _heard.RemoveWhere(one => !world.IsCurrent(one.Region, one.Epoch));
        var hasLostRegion = Array.Exists(_owned, region => world.Region(region) is null);
        _owned = [.. world.Regions.Select(region => region.Id)];
        if (hasLostRegion)
            ForgetFarChunks();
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

    /// <summary>An edit was made in a region of ours.</summary>
    public void Changed(OwnedRegion region, ChunkId chunk, ulong before, ReadOnlySpan<byte> change)
    {
        foreach (var border in region.Borders)
        {
            // Whoever has not been told of the region yet, or waits for the chunk, gets it as it is then.
            var feed = _feeds[(border.Peer, region)];
            if (world.Peers.ContainsKey(border.Peer) && feed.IsListed && border.IsWithin(NearMetres, Middle(chunk)) && !feed.IsDue(chunk))
                Send(border.Peer, region, chunk, before, change);
        }
    }

    /// <summary>One of the three frames arrived.</summary>
    public void OnFrame(string from, ReadOnlySpan<byte> frame)
    {
        var reader = new WireReader(frame);
        var kind = (PeerFrameKind)reader.Byte();
        var packed = reader.UInt64();
        var epoch = reader.UInt64();
        if (reader.Failed || !RegionId.TryUnpack(packed, out var id) || !world.IsCurrent(id, epoch))
            return;

        var region = world.Region(id);
        if (kind == PeerFrameKind.GroundWanted)
        {
            if (region?.Epoch == epoch && TryReadChunk(id, ref reader, out var wanted) && _feeds.TryGetValue((from, region), out var feed))
                feed.Enqueue(wanted);
        }
        else if (region is null && kind == PeerFrameKind.GroundList)
        {
            OnList(id, epoch, ref reader);
        }
        else if (region is null && TryReadChunk(id, ref reader, out var chunk))
        {
            OnChunk(from, frame, chunk, ref reader);
        }
    }

    private static bool TryReadChunk(RegionId region, ref WireReader reader, out ChunkId chunk) =>
        ChunkId.TryUnpack(reader.UInt64(), out chunk) && !reader.Failed && chunk.Region(region.Level) == region;

    private void OnChunk(string from, ReadOnlySpan<byte> frame, ChunkId chunk, ref WireReader reader)
    {
        var (stamp, isChange, before) = (reader.UInt64(), reader.Byte() != 0, reader.UInt64());
        if (reader.Failed)
            return;

        if (!isChange || world.Ground.StampOf(chunk) == before)
        {
            world.Ground.TryTake(chunk, stamp, isChange, reader.Bytes(reader.Remaining));
            _awaited.Remove(chunk);
            return;
        }

        var answer = world.Output.Reserve(WantedSize);
        frame[..WantedSize].CopyTo(answer);
        answer[0] = (byte)PeerFrameKind.GroundWanted;
        world.Output.CommitPeer(from, WantedSize, Deadline.None);
    }

    private void OnList(RegionId region, ulong epoch, ref WireReader reader)
    {
        var count = reader.UInt32();
        if (reader.Remaining != count * 8L)
            return;

        var edited = new HashSet<ChunkId>();
        for (var i = 0u; i < count; i++)
        {
            if (ChunkId.TryUnpack(reader.UInt64(), out var chunk))
                edited.Add(chunk);
        }

        foreach (var chunk in world.Ground.Of(region))
        {
            if (!edited.Contains(chunk))
                world.Ground.Forget(chunk);
        }

        _heard.Add((region, epoch));
        _awaited.RemoveWhere(chunk => chunk.Region(region.Level) == region);
        _awaited.UnionWith(edited);
    }

    private void ForgetFarChunks()
    {
        foreach (var root in world.Ground.Roots.Where(root => world.Region(root) is null).ToArray())
        {
            var near = Array.FindAll(_owned, region => region.Overlaps(root) || region.Touches(root));
            foreach (var chunk in world.Ground.Of(root))
            {
                if (!Array.Exists(near, region => region.DistanceMetres(Middle(chunk)) < NearMetres))
                    world.Ground.Forget(chunk);
            }
        }
    }

    private bool CanSend(Feed feed) => feed.Region.IsAuthoritative && world.Peers.ContainsKey(feed.Border.Peer);

    // Returns its cost, which includes the search through all chunks of the region.
    private int SendList(Feed feed)
    {
        var (region, all) = (feed.Region, world.Ground.Of(feed.Region.Id));
        var chunks = all.FindAll(chunk => feed.Border.IsWithin(NearMetres, Middle(chunk)));
        var writer = new WireWriter(world.Output.Reserve(ListHeaderSize + 8 * chunks.Count));
        writer.Byte((byte)PeerFrameKind.GroundList);
        writer.UInt64(region.Id.Packed);
        writer.UInt64(region.Epoch);
        writer.UInt32((uint)chunks.Count);
        foreach (var chunk in chunks)
        {
            writer.UInt64(chunk.Packed);
            feed.Enqueue(chunk);
        }

        Commit(feed.Border.Peer, region, writer.Length);
        feed.IsListed = true;
        return writer.Length + 8 * all.Count;
    }

    private int SendChunk(Feed feed)
    {
        var chunk = feed.Dequeue();
        var delta = world.Ground.Encode(chunk);
        Send(feed.Border.Peer, feed.Region, chunk, before: null, delta);
        return BytesPerChunk + delta.Length;
    }

    private void Send(string peer, OwnedRegion region, ChunkId chunk, ulong? before, ReadOnlySpan<byte> delta)
    {
        var writer = new WireWriter(world.Output.Reserve(ChunkHeaderSize + delta.Length));
        writer.Byte((byte)PeerFrameKind.Ground);
        writer.UInt64(region.Id.Packed);
        writer.UInt64(region.Epoch);
        writer.UInt64(chunk.Packed);
        writer.UInt64(world.Ground.StampOf(chunk));
        writer.Byte(before is null ? (byte)0 : (byte)1);
        writer.UInt64(before ?? 0);
        writer.Bytes(delta);
        Commit(peer, region, writer.Length);
    }

    private void Commit(string peer, OwnedRegion region, int length)
    {
        world.Output.CommitPeer(peer, length, region.Lease.Deadline);
    }

    private static WorldPosition Middle(ChunkId chunk) => chunk.Origin.Offset(HalfChunkUnits, HalfChunkUnits, HalfChunkUnits);

    private const int HalfChunkUnits = ChunkId.EdgeMetres * WorldPosition.UnitsPerMetre / 2;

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
