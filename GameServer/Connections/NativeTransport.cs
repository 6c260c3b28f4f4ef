using System.Collections.Concurrent;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.GameServer.Connections;

/// <summary>
/// The game port and its receive thread. The cheap checks come first, so a flood of anything but good datagrams costs one look-up each and leaves no state.
/// </summary>
internal sealed partial class NativeTransport(
    EndpointOptions endpoints, RelaySeal relays, ConcurrentDictionary<int, ClientConnection> connections, ClientAdmission admission, ClientInbox inbox,
    ServerMetrics metrics, ILogger logger) : IClientTransport
{
    /// <summary>Waking the thread costs more than a datagram does. With this many in a millisecond, it lets them gather for one.</summary>
    private const int BusyDatagramsPerMillisecond = 2;

    private const int RateWindowMicroseconds = 100_000;

    private readonly NativeSocket _socket = new(endpoints.Host, relays, metrics);
    private readonly byte[] _answer = new byte[TransportLimits.DatagramBytesMax];
    private readonly byte[] _sent = new byte[TransportLimits.DatagramBytesMax];
    private Thread? _receiving;

    public Traffic Traffic => _socket.Traffic;

    public void Start()
    {
        _socket.Bind(endpoints.Game);
        _receiving = new Thread(Receive) { Name = "Receive", IsBackground = true };
        _receiving.Start();
        Log.Listening(logger, endpoints.Host, endpoints.Game);
    }

    /// <summary>Does nothing: native connections send at once.</summary>
    public void Flush()
    {
    }

    public void Dispose()
    {
        _socket.Dispose();
        _receiving?.Join();
    }

    private void Receive()
    {
        var (windowStart, count, isBusy) = (MonotonicClock.NowMicroseconds, 0L, false);
        while (_socket.TryReceive(out var datagram, out var from))
        {
            var now = MonotonicClock.NowMicroseconds;
            if (datagram.Length > 0 && Take(datagram, from) is { } reason)
                metrics.PacketDropped(reason);

            count++;
            if (now - windowStart >= RateWindowMicroseconds)
                (windowStart, count, isBusy) = (now, 0, 1000 * count >= BusyDatagramsPerMillisecond * (now - windowStart));
            if (isBusy && _socket.IsDrained)
                Thread.Sleep(1);
        }
    }

    // Null if the datagram was of use.
    private DropReason? Take(ReadOnlySpan<byte> datagram, in NetworkAddress from)
    {
        if (datagram.Length > TransportLimits.DatagramBytesMax)
            return DropReason.TooLarge;
        if (datagram[0] == (byte)DatagramKind.Request)
            return Answer(datagram, from);
        if (!SealedConnection.TryReadAddressee(datagram, out var id))
            return DropReason.Malformed;
        if (connections.GetValueOrDefault((int)id) is not NativeConnection connection)
            return DropReason.Unconnected;

        return inbox.ReasonToDrop(connection) ?? Take(connection, datagram, from);
    }

    private DropReason? Take(NativeConnection connection, ReadOnlySpan<byte> datagram, in NetworkAddress from)
    {
        lock (connection.Lock)
        {
            if (connection.IsOver)
                return DropReason.Unconnected;

            var end = connection.End;
            var now = MonotonicClock.NowMicroseconds;
            if (end.Receive(datagram, from, now).ToDropReason() is { } reason)
                return reason;

            while (end.TryTake(out var message, out _))
                inbox.Add(connection, message);

            if (!end.IsBroken || end.IsClosing)
                return null;

            end.Close(DenyReason.Malformed, now);
            return DropReason.TooLarge;
        }
    }

    private DropReason? Answer(ReadOnlySpan<byte> datagram, in NetworkAddress from)
    {
        var outcome = admission.Answer(datagram, from, _answer);

        // In place before the answer leaves: the client may speak at once, and so may the tick.
        if (outcome.Admission is { } accepted)
        {
            var connection = new NativeConnection((int)accepted.Connection, accepted.Sealed, _socket, _sent);
            connections[connection.Id] = connection;
            admission.Admit(connection, accepted.Ticket, accepted.Reason, outcome.Protocol);
        }

        if (outcome.Length == 0)
            return DropReason.HandshakeIgnored;

        _socket.Answer(_answer.AsSpan(0, outcome.Length));
        return null;
    }

    private static partial class Log
    {
        [LoggerMessage(2000, LogLevel.Information, "Listening for clients on {Host}, UDP port {Port}.")]
        public static partial void Listening(ILogger logger, string host, int port);
    }
}
