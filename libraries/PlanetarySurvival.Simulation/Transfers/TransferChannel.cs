using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>Sends transfer frames: over a peer link, through the coordinator while that link is down, or to this server itself.</summary>
internal sealed class TransferChannel(ServerWorld world, TransferRelay relay)
{
    /// <summary>The largest frame, apart from a commit's entity or player extension.</summary>
    public const int FrameSizeMax = 1 + 2 * TransferId.Size + 48 + PlayerRecord.SizeMax;

    /// <summary>Frames from one region of this server to another.</summary>
    public Queue<byte[]> Loopback { get; } = new();

    /// <summary>Begins a frame in the output buffer.</summary>
    public WireWriter Begin(PeerFrameKind kind, TransferId id)
    {
        var writer = new WireWriter(world.Output.Reserve(FrameSizeMax));
        writer.Byte((byte)kind);
        id.Write(ref writer);
        return writer;
    }

    /// <summary>Sends the frame in the output buffer under a region's lease.</summary>
    public void Send(OwnedRegion from, string to, int length)
    {
        var frame = world.Output.Reserve(length);
        if (to == world.Server)
        {
            Loopback.Enqueue(frame.ToArray());
            return;
        }

        if (!world.IsLinked(to))
            relay.Add(to, frame);
        world.Output.CommitPeer(to, length, from.Lease.Deadline);
    }
}
