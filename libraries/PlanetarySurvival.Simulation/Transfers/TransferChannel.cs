using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>Sends transfer frames: over a peer link, through the coordinator while that link is down, or to this server itself.</summary>
internal sealed class TransferChannel(ServerWorld world, TransferRelay relay)
{
    /// <summary>Frames from one region of this server to another.</summary>
    public Queue<byte[]> Loopback { get; } = new();

    /// <summary>Sends a frame under a region's lease.</summary>
    public void Send<TFrame>(OwnedRegion from, string to, in TFrame frame)
        where TFrame : struct, IPeerFrame<TFrame>
    {
        if (to == world.Server)
        {
            Loopback.Enqueue(PeerFrames.ToBytes(frame));
            return;
        }

        if (TFrame.MayBeRelayed && !world.IsLinked(to))
            relay.Add(to, PeerFrames.ToBytes(frame));
        world.Output.Send(to, frame, from.Lease.Deadline);
    }
}
