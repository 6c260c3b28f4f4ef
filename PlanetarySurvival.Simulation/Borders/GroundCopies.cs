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

    /// <summary>Bytes of whole chunks that one peer is sent in a tick.</summary>
    private const int BytesPerTick = 64 * 1024;

    private readonly Dictionary<string, Queue<(OwnedRegion Region, ChunkId Chunk)>> _toSend = new(StringComparer.Ordinal);
    private readonly HashSet<(string Peer, RegionId Region, ulong Epoch)> _told = [];
    private readonly HashSet<(RegionId Region, ulong Epoch)> _heard = [];
    private readonly HashSet<ChunkId> _awaited = [];
    private Dictionary<string, (RegionId Region, ulong Epoch)[]> _regionsOf = [];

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
        var owned = world.Map.Regions.Where(view => view.Owner is not null && view.Owner != world.Server)
            .GroupBy(view => view.Owner!, view => (view.Region, view.Epoch)).ToDictionary(group => group.Key, group => group.ToArray());
        foreach (var (peer, regions) in owned)
        {
            // A server that got a region needs what lies around it, also if it had it before: it forgot that in between.
            if (!_regionsOf.TryGetValue(peer, out var known) || !known.SequenceEqual(regions))
                PeerUp(peer);
        }

        _regionsOf = owned;
        _heard.RemoveWhere(one => !world.IsCurrent(one.Region, one.Epoch));
        foreach (var chunk in world.Ground.Chunks.Where(chunk => !IsNear(chunk, world.Regions.Select(region => (region.Id, region.Epoch)))).ToArray())
            world.Ground.Forget(chunk);
    }

    /// <summary>A link is new: what was under way on the former one is lost.</summary>
    public void PeerUp(string peer)
    {
        _told.RemoveWhere(told => told.Peer == peer);
        _toSend.Remove(peer);
    }

    public void Step()
    {
        foreach (var (peer, regions) in _regionsOf)
        {
            if (!world.Peers.ContainsKey(peer))
                continue;

            foreach (var region in world.Regions)
            {
                if (region.IsAuthoritative && _told.Add((peer, region.Id, region.Epoch)))
                    Begin(peer, region, regions);
            }

            if (_toSend.TryGetValue(peer, out var chunks))
                SendSome(peer, chunks);
        }
    }

    /// <summary>An edit was made in a region of ours.</summary>
    public void Changed(OwnedRegion region, ChunkId chunk, ulong before, ReadOnlySpan<byte> change)
    {
        foreach (var (peer, regions) in _regionsOf)
        {
            // Whoever has not been told of the region yet, or waits for the chunk, gets it as it is then.
            if (world.Peers.ContainsKey(peer) && _told.Contains((peer, region.Id, region.Epoch)) && IsNear(chunk, regions) && !IsDue(peer, region, chunk))
                Send(peer, region, chunk, before, change);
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
            if (region?.Epoch == epoch && TryReadChunk(id, ref reader, out var wanted) && !IsDue(from, region, wanted))
                Queue(from).Enqueue((region, wanted));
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

    private Queue<(OwnedRegion Region, ChunkId Chunk)> Queue(string peer)
    {
        if (!_toSend.TryGetValue(peer, out var chunks))
            _toSend.Add(peer, chunks = new Queue<(OwnedRegion, ChunkId)>());
        return chunks;
    }

    private bool IsDue(string peer, OwnedRegion region, ChunkId chunk) => _toSend.TryGetValue(peer, out var chunks) && chunks.Contains((region, chunk));

    private void Begin(string peer, OwnedRegion region, (RegionId Region, ulong Epoch)[] regions)
    {
        var chunks = world.Ground.Of(region.Id).Where(chunk => IsNear(chunk, regions)).ToArray();
        var writer = new WireWriter(world.Output.Reserve(ListHeaderSize + 8 * chunks.Length));
        writer.Byte((byte)PeerFrameKind.GroundList);
        writer.UInt64(region.Id.Packed);
        writer.UInt64(region.Epoch);
        writer.UInt32((uint)chunks.Length);
        foreach (var chunk in chunks)
            writer.UInt64(chunk.Packed);
        Commit(peer, region, writer.Length);

        var queue = Queue(peer);
        foreach (var chunk in chunks)
            queue.Enqueue((region, chunk));
    }

    private void SendSome(string peer, Queue<(OwnedRegion Region, ChunkId Chunk)> chunks)
    {
        for (var left = BytesPerTick; left > 0 && chunks.TryDequeue(out var next);)
        {
            var delta = world.Ground.Encode(next.Chunk);
            if (next.Region.IsAuthoritative)
                Send(peer, next.Region, next.Chunk, before: null, delta);
            left -= delta.Length;
        }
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

    private static bool IsNear(ChunkId chunk, IEnumerable<(RegionId Region, ulong Epoch)> regions)
    {
        var middle = Middle(chunk);
        return regions.Any(near => near.Region.DistanceMetres(middle) < RegionId.BorderZoneMetres + ChunkId.EdgeMetres);
    }

    private static WorldPosition Middle(ChunkId chunk) => chunk.Origin.Offset(HalfChunkUnits, HalfChunkUnits, HalfChunkUnits);

    private const int HalfChunkUnits = ChunkId.EdgeMetres * WorldPosition.UnitsPerMetre / 2;
}
