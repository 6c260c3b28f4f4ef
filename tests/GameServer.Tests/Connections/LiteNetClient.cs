using System.Collections.Concurrent;
using System.Net;
using LiteNetLib;
using LiteNetLib.Layers;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Connections;

/// <summary>A LiteNetLib client with the library's own threads and default MTU, which records what happens to it.</summary>
internal sealed class LiteNetClient : PacketLayerBase, IDisposable
{
    private readonly Lock _lock = new();
    private readonly TicketLayer _layer;
    private readonly NetManager _manager;
    private DenyReason? _ended;

    public LiteNetClient(int port, Ticket ticket, string secret = TestServer.TicketSecret)
        : base(TicketLayer.Overhead)
    {
        using var seal = new TicketSeal(secret);
        _layer = new TicketLayer(ticket.Standby ? ConnectReason.Standby : ConnectReason.Join, seal.Seal(ticket), ticket.Secret, Guid.NewGuid());
        var listener = new EventBasedNetListener();
        listener.NetworkReceiveEvent += (_, reader, channel, method) => Received.Enqueue((reader.GetRemainingBytes(), channel, method));
        listener.PeerDisconnectedEvent += (_, info) => _ended = info.AdditionalData.TryGetByte(out var reason) ? (DenyReason)reason : DenyReason.None;
        _manager = new NetManager(listener, this)
        {
            ChannelsCount = TicketLayer.Channels,
            ReconnectDelay = 50,
            MaxConnectAttempts = int.MaxValue,
            DisconnectTimeout = int.MaxValue,
            UnsyncedEvents = true,
            IPv6Enabled = false,
        };
        Port = port;
        Assert.True(_manager.Start(IPAddress.Loopback, IPAddress.IPv6Loopback, 0));
        Peer = _manager.Connect(new IPEndPoint(IPAddress.Loopback, port), "");
    }

    public NetPeer Peer { get; }

    /// <summary>Where its datagrams go.</summary>
    public int Port { get; set; }

    /// <summary>Packets that contain these bytes are lost.</summary>
    public byte[]? Loses { get; set; }

    /// <summary>Why the server refused or ended the connection; null if it has not.</summary>
    public DenyReason? Denied => _layer.Refused ?? _ended;

    public ConcurrentQueue<(byte[] Message, byte Channel, DeliveryMethod Method)> Received { get; } = [];

    /// <summary>The datagrams as they left.</summary>
    public ConcurrentQueue<byte[]> Sent { get; } = [];

    public static LiteNetClient Standby(int port, int player = 77) => new(port, UdpClient.Ticket(standby: true, player: player));

    public async Task<DenyReason?> OutcomeAsync()
    {
        await Wait.UntilAsync(() => Peer.ConnectionState == ConnectionState.Connected || Denied is not null, "an answer");
        return Denied;
    }

    public override void ProcessInboundPacket(ref IPEndPoint endPoint, ref byte[] data, ref int length)
    {
        lock (_lock)
            length = _layer.Unwrap(data.AsSpan(0, length));
        endPoint = _manager.FirstPeer ?? endPoint;
    }

    public override void ProcessOutBoundPacket(ref IPEndPoint endPoint, ref byte[] data, ref int offset, ref int length)
    {
        if (Loses is { } lost && data.AsSpan(offset, length).IndexOf(lost) >= 0)
            length = 0;

        lock (_lock)
            _layer.Wrap(ref data, ref offset, ref length);
        endPoint = new IPEndPoint(IPAddress.Loopback, Port);
        Sent.Enqueue(data[..length]);
    }

    /// <summary>Goes silent, without a disconnect packet.</summary>
    public void Dispose() => _manager.Stop(sendDisconnectMessages: false);
}
