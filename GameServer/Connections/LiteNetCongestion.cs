using LiteNetLib;
using PlanetarySurvival.Contracts.Congestion;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.GameServer.Connections;

/// <summary>
/// Congestion control for a LiteNetLib connection. LiteNetLib does not know which unreliable packets arrive, so this reads the snapshot
/// acknowledgements in the client's inputs. The receive and send threads share it.
/// </summary>
internal sealed class LiteNetCongestion(long now)
{
    private readonly Lock _lock = new();
    private readonly ReceiptLog _snapshots = new(now);
    private volatile bool _owesReceipts;

    /// <summary>Whether the client sends input runs, and so understands <see cref="DatagramReceipt"/>.</summary>
    public bool OwesReceipts => _owesReceipts;

    public void Sent(ReadOnlySpan<byte> message, Delivery delivery, long now)
    {
        lock (_lock)
            _snapshots.SentToClient(message, delivery, now);
    }

    public void Received(ReadOnlySpan<byte> message, long now)
    {
        if (message is [(byte)MessageKind.InputRun, ..])
            _owesReceipts = true;
        lock (_lock)
            _snapshots.ReceivedFromClient(message, now);
    }

    public ClientPath PathAt(long now, NetPeer peer)
    {
        var bulk = peer.GetPacketsCountInReliableQueue(1, ordered: true) * peer.Mtu;
        lock (_lock)
        {
            _snapshots.Pass(now);
            var path = ClientPath.Of(_snapshots.Control, bulk, silenceMicros: (long)(peer.TimeSinceLastPacket * 1000));

            // A standby connection has no snapshots to measure.
            return _snapshots.Control.RoundTripMicros == 0 ? path with { RoundTripMilliseconds = peer.RoundTripTime } : path;
        }
    }
}
