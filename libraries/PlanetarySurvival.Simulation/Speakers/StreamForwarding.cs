using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Speakers;

/// <summary>
/// Sends the frames of streams to the owners of the regions in range, in one batch a tick. They share each link with replication, and
/// are dropped before they could delay it.
/// </summary>
internal sealed class StreamForwarding(TickContext context)
{
    /// <summary>A listener can be outside its region, or enter another one while the frame is on its way.</summary>
    private const double MarginMetres = 20;

    /// <summary>Nothing is added to a link on which so much of earlier ticks still waits.</summary>
    private const int BacklogBytesMax = 16 * 1024;

    /// <summary>It holds a tick's frames of 700 voices. Tracking may fill half of it.</summary>
    private const int BatchBytesMax = 32 * 1024;

    private const int EntryHeaderSize = 32 + SpokenFrame.HeaderSize;

    private readonly Dictionary<string, Batch> _batches = new(StringComparer.Ordinal);

    /// <summary>Before a tick: how much a link has queued.</summary>
    public void NoteBacklog(string peer, int bytes) => _batches.GetValueOrDefault(peer)?.IsBehind = bytes > BacklogBytesMax;

    /// <summary>Returns false if a link that should carry the frame has no room for it.</summary>
    public bool TryAdd(OwnedRegion region, GameStream stream, Speaker speaker, in SpokenFrame frame)
    {
        var hasRoom = true;
        foreach (var border in region.Borders)
        {
            if (!border.IsWithin(stream.Metres + MarginMetres, speaker.Place) || !context.Peers.ContainsKey(border.Peer))
                continue;

            var batch = _batches.GetOrAdd(border.Peer);
            var bytesMax = stream.Kind == StreamKind.Voice ? BatchBytesMax : BatchBytesMax / 2;
            if (batch.IsBehind || batch.Length + EntryHeaderSize + frame.Bytes.Length > bytesMax)
            {
                hasRoom = false;
                continue;
            }

            var writer = new WireWriter(batch.Bytes.AsSpan(batch.Length));
            frame.Write(ref writer.Put(speaker.Player).Put(speaker.Place));
            batch.Length += writer.Length;
        }

        return hasRoom;
    }

    public void Flush()
    {
        foreach (var (peer, batch) in _batches)
        {
            if (!context.Peers.ContainsKey(peer))
                _batches.Remove(peer);
            else if (batch.Length > 0)
                context.Output.Send(peer, new StreamBatch(), Deadline.None, batch.Bytes.AsSpan(0, batch.Length));
            batch.Length = 0;
        }
    }

    private sealed class Batch
    {
        public byte[] Bytes { get; } = new byte[BatchBytesMax];

        public int Length { get; set; }

        public bool IsBehind { get; set; }
    }
}

/// <summary>Its body has for each frame the speaker, its place and a <see cref="SpokenFrame"/>.</summary>
internal readonly record struct StreamBatch : IPeerFrame<StreamBatch>
{
    public static byte Kind => 44;

    public static bool IsDroppable => true;

    public static StreamBatch Read(ref WireReader reader) => default;

    public void Write(ref WireWriter writer)
    {
    }
}
