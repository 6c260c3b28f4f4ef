using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>Sends transfer frames: over a peer link, through the coordinator while that link is down, or to this server itself.</summary>
internal sealed class TransferChannel(TickContext context, TransferRelay relay)
{
    /// <summary>Frames from one region of this server to another.</summary>
    public Queue<byte[]> Loopback { get; } = new();

    /// <summary>Sends a frame under a region's lease.</summary>
    public void Send<TFrame>(OwnedRegion from, string to, in TFrame frame)
        where TFrame : struct, IPeerFrame<TFrame>
    {
        if (to == context.Server)
        {
            Loopback.Enqueue(PeerFrames.ToBytes(frame));
            return;
        }

        if (TFrame.MayBeRelayed && !context.IsLinked(to))
            relay.Add(to, PeerFrames.ToBytes(frame));
        context.Output.Send(to, frame, from.Lease.Deadline);
    }
}
