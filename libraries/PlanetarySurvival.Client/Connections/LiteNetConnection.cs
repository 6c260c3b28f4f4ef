using System.Net;
using System.Net.Sockets;
using LiteNetLib;
using LiteNetLib.Layers;
using PlanetarySurvival.Contracts.Congestion;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.Client.Connections;

/// <summary>A connection on the LiteNetLib transport: a <see cref="NetManager"/> in manual mode, which has a socket of its own and no thread.</summary>
internal sealed class LiteNetConnection : ReceiptConnection
{
    // The server accepts a new address with the second packet from it. At the keep-alive rate, an idle connection could try the next way before that.
    private const int SilentPingMilliseconds = 100;

    private readonly TicketLayer _ticket;
    private readonly TrafficCount _traffic;
    private readonly RebindingPort _manager;

    // Not handled inside LiteNetLib's callback, which would catch and log the game's exceptions.
    private readonly Queue<NetPacketReader> _received = [];
    private readonly NetPeer? _peer;
    private NetPacketReader? _taken;
    private DenyReason? _ended;
    private bool _connected;
    private bool _hasSentMessage;
    private TimeSpan _updatedAt;

    public LiteNetConnection(ServerPlace place, ConnectReason reason, TimeSpan now, TicketLayer ticket, TrafficCount traffic)
        : base(place, reason, now)
    {
        _ticket = ticket;
        _traffic = traffic;
        _updatedAt = now;
        var listener = new EventBasedNetListener();
        listener.PeerConnectedEvent += _ => _connected = true;
        listener.NetworkReceiveEvent += (_, reader, _, _) => _received.Enqueue(reader);
        listener.PeerDisconnectedEvent += (_, info) => _ended = info.AdditionalData.TryGetByte(out var deny) ? (DenyReason)deny : DenyReason.None;
        _manager = new RebindingPort(listener, new Layer(this))
        {
            ChannelsCount = TicketLayer.Channels,
            MtuOverride = TransportLimits.DatagramBytesMax - TicketLayer.Overhead,
            IPv6Enabled = place.Ways.Any(way => way.AddressFamily == AddressFamily.InterNetworkV6),

            // The first attempts carry the ticket, so this delay is part of every connect. The SDK has time-outs of its own.
            ReconnectDelay = 50,
            MaxConnectAttempts = int.MaxValue,
            DisconnectTimeout = int.MaxValue,
        };
        if (_manager.StartInManualMode(0))
            _peer = _manager.Connect(Way, key: "");
        else
            _ended = DenyReason.None;
    }

    public override bool Connected => _connected;

    public override DenyReason? Ended => _ticket.Refused ?? _ended;

    public override TimeSpan RoundTrip => TimeSpan.FromMilliseconds(_peer?.RoundTripTime ?? 0);

    public override (ulong Sent, ulong Received) Incoming => _ticket.Cipher?.Incoming ?? default;

    public override void Poll(TimeSpan now)
    {
        base.Poll(now);
        _manager.PollEvents();
    }

    public override bool TryTake(out ReadOnlySpan<byte> message)
    {
        while (true)
        {
            _taken?.Recycle();
            message = _received.TryDequeue(out _taken) ? _taken.GetRemainingBytesSpan() : default;
            if (!DatagramReceipt.TryRead(message, out var receipt))
                return _taken is not null;

            Receipts.Received(new SnapshotsSeen(receipt.Newest, receipt.Mask), Micros(PolledAt), receipt.Clock);
        }
    }

    public override void Send(ReadOnlySpan<byte> message, Delivery delivery)
    {
        _hasSentMessage |= delivery == Delivery.Unreliable;
        _peer?.Send(message, delivery == Delivery.Unreliable ? DeliveryMethod.Unreliable : DeliveryMethod.ReliableOrdered);
    }

    public override void SayClosed() => _peer?.Disconnect();

    public override void Dispose()
    {
        _manager.Stop(sendDisconnectMessages: false);
        _ticket.Dispose();
    }

    protected override void SendDue(TimeSpan now)
    {
        _manager.PingInterval = IsProbing(now) ? ProbeMilliseconds
            : now - SignOfLifeAt > SilentWayMax ? SilentPingMilliseconds
            : TransportLimits.KeepAliveMicros / 1000;
        _manager.ManualUpdate((float)(now - _updatedAt).TotalMilliseconds);
        _updatedAt = now;
        _hasSentMessage = false;
    }

    protected override void OnSilence() => _manager.Rebind();

    // LiteNetLib merges a step's messages into few datagrams.
    private void Sent(int length)
    {
        _traffic.Sent(length);
        if (_hasSentMessage && _ticket.Cipher is { } cipher)
            Receipts.Sent(cipher.Sent, length + CongestionControl.HeaderBytes, Micros(PolledAt));
        else
            Receipts.SentStream(length + CongestionControl.HeaderBytes);
    }

    private sealed class RebindingPort(INetEventListener listener, PacketLayerBase layer) : NetManager(listener, layer)
    {
        /// <summary>Takes a new IPv4 source port. LiteNetLib gives no access to its IPv6 socket; there, the next connection has a new port.</summary>
        public void Rebind()
        {
            if (UdpSocket.TryOpen(AddressFamily.InterNetwork) is not { } socket)
                return;

            _udpSocketv4?.Dispose();
            _udpSocketv4 = socket;
        }
    }

    // LiteNetLib knows the server by the address of the first way, whichever way the datagrams take.
    private sealed class Layer(LiteNetConnection connection) : PacketLayerBase(TicketLayer.Overhead)
    {
        public override void ProcessInboundPacket(ref IPEndPoint endPoint, ref byte[] data, ref int length)
        {
            connection._traffic.Received(length);
            length = connection._ticket.Unwrap(data.AsSpan(0, length));
            if (length == 0)
                return;

            foreach (var way in connection.Place.Ways)
            {
                if (way.Equals(endPoint))
                    connection.Way = way;
            }

            connection.NoteSignOfLife();
            endPoint = connection._peer!;
        }

        public override void ProcessOutBoundPacket(ref IPEndPoint endPoint, ref byte[] data, ref int offset, ref int length)
        {
            (endPoint, connection._ticket.Route) = (connection.Way, connection.Way.Route);
            connection._ticket.Wrap(ref data, ref offset, ref length);
            connection.Sent(length);
        }
    }
}
