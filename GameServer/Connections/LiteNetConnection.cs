using System.Net;
using LiteNetLib;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.GameServer.Connections;

/// <summary>A connection on the LiteNetLib transport, from the accepted ticket on. The simulation hears of it once it has a <see cref="Peer"/>.</summary>
internal sealed class LiteNetConnection(LiteNetAdmission admission, ushort protocol, int portOffset) : ClientConnection((int)admission.Connection)
{
    private const int ReliablePacketsMax = 256;
    private const int BulkPacketsMax = 1024;
    private const long LingerMicros = 2_000_000;

    // LiteNetLib encrypts while it holds locks of its own, and the send thread takes those under the connection's lock. So the cipher needs another.
    private readonly Lock _cipherLock = new();
    private readonly long _acceptedAt = MonotonicClock.NowMicroseconds;
    private long? _closedAt;
    private bool _hasKeys = true;
    private DatagramReceipt _receipt;

    public LiteNetAdmission Admission => admission;

    public ushort Protocol => protocol;

    /// <summary>
    /// The address under which LiteNetLib knows the client. It only encodes the id, because the real one may change, and all clients of a relay share it.
    /// </summary>
    public IPEndPoint Alias { get; } = new(new IPAddress(admission.Connection), 1);

    /// <summary>Null until the client has returned a cookie.</summary>
    public LiteNetRoute? Route { get; set; }

    /// <summary>When the last cookie was sent.</summary>
    public long ChallengedAt { get; set; } = long.MinValue / 2;

    /// <summary>Set once, under the lock.</summary>
    public NetPeer? Peer { get; set; }

    public override int PortOffset => portOffset;

    public LiteNetCongestion Congestion { get; } = new(MonotonicClock.NowMicroseconds);

    public override ClientPath PathAt(long now) => Peer is null ? ClientPath.Unknown : Congestion.PathAt(now, Peer);

    /// <summary>The id in an <see cref="Alias"/>.</summary>
    public static int IdOf(IPEndPoint alias)
    {
        Span<byte> bytes = stackalloc byte[sizeof(int)];
        return alias.Address.TryWriteBytes(bytes, out _) ? BitConverter.ToInt32(bytes) : 0;
    }

    /// <summary>See <see cref="PacketCipher.Seal"/>. Returns 0 once the connection is over.</summary>
    public int Seal(ReadOnlySpan<byte> packet, Guid? cookie, Span<byte> datagram)
    {
        lock (_cipherLock)
            return _hasKeys ? admission.Cipher.Seal(packet, cookie, datagram) : 0;
    }

    /// <summary>See <see cref="PacketCipher.Open"/>. Returns null on success.</summary>
    public DropReason? Open(Span<byte> datagram, out Span<byte> packet, out Guid? cookie)
    {
        packet = default;
        cookie = null;
        lock (_cipherLock)
        {
            var reason = _hasKeys ? admission.Cipher.Open(datagram, out packet, out cookie).ToDropReason() : DropReason.Unconnected;
            var (newest, mask) = admission.Cipher.Received;
            var arrivedAt = newest == _receipt.Newest ? _receipt.Clock : (ushort)(MonotonicClock.NowMicroseconds / 1000);
            _receipt = new DatagramReceipt(newest, mask, arrivedAt);
            return reason;
        }
    }

    public override bool TrySend(ReadOnlySpan<byte> message, Delivery delivery, long now, long deadline)
    {
        var (channel, packetsMax) = delivery == Delivery.Bulk ? ((byte)1, BulkPacketsMax) : ((byte)0, ReliablePacketsMax);
        if (delivery != Delivery.Unreliable && Peer?.GetPacketsCountInReliableQueue(channel, ordered: true) >= packetsMax)
            return false;

        Peer?.Send(message, channel, delivery == Delivery.Unreliable ? DeliveryMethod.Unreliable : DeliveryMethod.ReliableOrdered);
        Congestion.Sent(message, delivery, now);
        if (delivery == Delivery.Unreliable && Congestion.OwesReceipts)
            SendReceipt();
        if (delivery == Delivery.Unreliable && Route is { } route && Peer is { } peer &&
            Probe.Due(route.Client, (long)(peer.TimeSinceLastPacket * 1000), now) is [_, ..] probe)
            peer.NetManager.SendUnconnectedMessage(probe, route);
        return true;
    }

    public override void Close(DenyReason reason, long now)
    {
        _closedAt ??= now;
        Peer?.Disconnect([(byte)reason]);
    }

    // LiteNetLib itself disconnects a silent peer.
    public override bool Update(long now) => Peer is null
        ? now - _acceptedAt <= ConnectionLimits.SilenceMicrosMax
        : Peer.ConnectionState != ConnectionState.Disconnected && now - (_closedAt ?? now) <= LingerMicros;

    public override void Dispose()
    {
        base.Dispose();
        Peer?.NetManager.DisconnectPeerForce(Peer);
        lock (_cipherLock)
        {
            _hasKeys = false;
            admission.Cipher.Dispose();
        }
    }

    // LiteNetLib merges it with the snapshot.
    private void SendReceipt()
    {
        Span<byte> receipt = stackalloc byte[DatagramReceipt.Size];
        lock (_cipherLock)
            _receipt.Write(receipt);
        Peer?.Send(receipt, DeliveryMethod.Unreliable);
    }
}
