using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using LiteNetLib;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.GameServer.Connections;

/// <summary>The port for LiteNetLib clients. LiteNetLib receives and sends on two threads of its own, so a flood here does not delay the game port.</summary>
internal sealed partial class LiteNetTransport : IClientTransport, INetLogger
{
    // A datagram can hold hundreds of tiny messages, and an ordered channel delivers a whole window at once.
    private const int MessagesQueuedMax = 8 * ConnectionLimits.MessagesQueuedPerClientMax;

    // A player can provoke LiteNetLib's errors, so they must not be a way to fill the log.
    private const long ErrorMicrosMin = 10_000_000;

    private readonly ConcurrentDictionary<int, ClientConnection> _connections;
    private readonly EndpointOptions _endpoints;
    private readonly ClientAdmission _admission;
    private readonly ClientInbox _inbox;
    private readonly ServerMetrics _metrics;
    private readonly ILogger _logger;
    private readonly NetManager _manager;
    private readonly int _port;
    private long _errorLoggedAt = long.MinValue / 2;

    public LiteNetTransport(
        EndpointOptions endpoints, int portOffset, RelaySeal relays, ConcurrentDictionary<int, ClientConnection> connections, ClientAdmission admission,
        ClientInbox inbox, ServerMetrics metrics, ILogger logger)
    {
        (_endpoints, _connections, _admission, _inbox, _metrics, _logger) = (endpoints, connections, admission, inbox, metrics, logger);
        _port = endpoints.Game + portOffset;
        var listener = new EventBasedNetListener();
        listener.ConnectionRequestEvent += Accept;
        listener.NetworkReceiveEvent += Receive;
        listener.NetworkErrorEvent += (_, _) => metrics.PacketDropped(DropReason.SocketError);

        const int Mtu = TransportLimits.DatagramBytesMax - PacketCipher.Overhead;
        var layer = new LiteNetLayer(connections, admission, inbox, relays, portOffset, metrics);
        layer.Manager = _manager = new NetManager(listener, layer)
        {
            ChannelsCount = TicketLayer.Channels,
            MtuOverride = Mtu,
            MaxFragmentsCount = TransportLimits.ServerMessageBytesMax / (Mtu - NetConstants.FragmentedHeaderTotalSize) + 1,
            PingInterval = TransportLimits.KeepAliveMicros / 1000,
            DisconnectTimeout = (int)(ConnectionLimits.SilenceMicrosMax / 1000),

            // While there are peers, Flush wakes LiteNetLib's send thread in every tick.
            UpdateTime = 250,
            ReceivePollingTime = 250_000,
            UnsyncedEvents = true,
            AutoRecycle = true,
            EnableStatistics = true,
        };
    }

    public Traffic Traffic =>
        new(_manager.Statistics.BytesReceived, _manager.Statistics.BytesSent, _manager.Statistics.PacketsReceived, _manager.Statistics.PacketsSent);

    public void Start()
    {
        NetDebug.Logger = this;
        var address = DatagramPort.AddressOf(_endpoints.Host);
        var ipv4 = address.AddressFamily == AddressFamily.InterNetwork ? address : address.Equals(IPAddress.IPv6Any) ? IPAddress.Any : IPAddress.Loopback;
        _manager.IPv6Enabled = address.AddressFamily == AddressFamily.InterNetworkV6;
        if (_port > IPEndPoint.MaxPort || !_manager.Start(ipv4, address, _port))
        {
            throw new InvalidOperationException(
                $"Cannot open UDP port {_port} on {address} for LiteNetLib; it is out of range, or another process is using it. " +
                $"Change {EndpointOptions.Section}:{nameof(EndpointOptions.Game)} or {EndpointOptions.Section}:{nameof(EndpointOptions.LiteNetLibOffset)}.");
        }

        Log.Listening(_logger, _endpoints.Host, _port);
    }

    public void Flush()
    {
        if (_manager.FirstPeer is not null)
            _manager.TriggerUpdate();
    }

    public void Dispose() => _manager.Stop(sendDisconnectMessages: false);

    void INetLogger.WriteNet(NetLogLevel level, string str, params object[] args)
    {
        // This is how the layer discards a datagram, and it has counted the reason.
        var now = MonotonicClock.NowMicroseconds;
        if (str == "[NM] DataReceived: bad!" || now - _errorLoggedAt < ErrorMicrosMin)
            return;

        _errorLoggedAt = now;
        Log.LibraryError(_logger, args.Length == 0 ? str : string.Format(CultureInfo.InvariantCulture, str, args));
    }

    private LiteNetConnection? Find(IPEndPoint alias) => _connections.GetValueOrDefault(LiteNetConnection.IdOf(alias)) as LiteNetConnection;

    // The request came encrypted and from a validated address. A ticket is good for one LiteNetLib connection.
    private void Accept(ConnectionRequest request)
    {
        if (Find(request.RemoteEndPoint) is { } connection)
        {
            lock (connection.Lock)
            {
                if (connection is { IsOver: false, Peer: null })
                {
                    connection.Peer = request.Accept();
                    _admission.Admit(connection, connection.Admission.Ticket, connection.Admission.Reason, connection.Protocol);
                    return;
                }
            }
        }

        request.RejectForce([(byte)DenyReason.TicketUsed]);
    }

    private void Receive(NetPeer peer, NetPacketReader reader, byte channel, DeliveryMethod method)
    {
        if (Find(peer) is not { } connection)
            return;

        var message = reader.GetRemainingBytesSpan();
        var isTooFast = Volatile.Read(ref connection.Queued) >= MessagesQueuedMax;
        if (!isTooFast && message.Length is > 0 and <= TransportLimits.ClientMessageBytesMax)
        {
            connection.Congestion.Received(message, MonotonicClock.NowMicroseconds);
            _inbox.Add(connection, message);
            return;
        }

        // LiteNetLib may have acknowledged the message, so the connection cannot go on without it.
        _metrics.PacketDropped(isTooFast ? DropReason.ClientTooFast : message.IsEmpty ? DropReason.Malformed : DropReason.TooLarge);
        lock (connection.Lock)
            connection.Close(isTooFast ? DenyReason.Misconduct : DenyReason.Malformed, MonotonicClock.NowMicroseconds);
    }

    private static partial class Log
    {
        [LoggerMessage(2001, LogLevel.Information, "Listening for LiteNetLib clients on {Host}, UDP port {Port}.")]
        public static partial void Listening(ILogger logger, string host, int port);

        [LoggerMessage(2002, LogLevel.Warning, "LiteNetLib reported an error: {Error}")]
        public static partial void LibraryError(ILogger logger, string error);
    }
}
