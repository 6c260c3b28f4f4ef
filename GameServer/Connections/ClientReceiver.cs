using System.Collections.Concurrent;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.GameServer.Runtime;

namespace PlanetarySurvival.GameServer.Connections;

/// <summary>
/// The thread that takes in datagrams. What is cheap to tell is told first: a flood of anything but good datagrams costs one look-up each and leaves
/// nothing behind.
/// </summary>
internal sealed partial class ClientReceiver(
    ClientSocket socket, ConcurrentDictionary<int, ClientConnection> connections, int connectionsMax, ServerHandshake handshake, ClientInbox inbox,
    ServerMetrics metrics, TimeProvider time, ILogger<ClientConnections> logger)
{
    // Anyone can send a request with any version, so the warning must not be a way to fill the log.
    private static readonly TimeSpan BetweenVersionWarnings = TimeSpan.FromSeconds(10);

    /// <summary>Waking the thread costs more than a datagram does. With this many in a millisecond, it lets them gather for one.</summary>
    private const int BusyDatagramsPerMillisecond = 2;

    private const int RateWindowMicroseconds = 100_000;

    private readonly byte[] _answer = new byte[TransportLimits.DatagramBytesMax];
    private long? _versionWarnedAt;

    /// <summary>Runs until the socket is closed.</summary>
    public void Run()
    {
        var (windowStart, count, isBusy) = (MonotonicClock.NowMicroseconds, 0L, false);
        while (socket.TryReceive(out var datagram, out var from))
        {
            var now = MonotonicClock.NowMicroseconds;
            if (datagram.Length > 0 && Take(datagram, from) is { } reason)
                metrics.PacketDropped(reason);

            count++;
            if (now - windowStart >= RateWindowMicroseconds)
                (windowStart, count, isBusy) = (now, 0, 1000 * count >= BusyDatagramsPerMillisecond * (now - windowStart));
            if (isBusy && socket.IsDrained)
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
        if (!connections.TryGetValue((int)id, out var connection))
            return DropReason.Unconnected;

        // Not opened, so not acknowledged either: what must arrive comes again.
        return Volatile.Read(ref connection.Queued) >= ConnectionLimits.MessagesQueuedPerClientMax
            ? DropReason.ClientTooFast
            : Take(connection, datagram, from);
    }

    private DropReason? Take(ClientConnection connection, ReadOnlySpan<byte> datagram, in NetworkAddress from)
    {
        lock (connection.Lock)
        {
            if (connection.IsOver)
                return DropReason.Unconnected;

            var end = connection.End;
            var now = MonotonicClock.NowMicroseconds;
            switch (end.Receive(datagram, from, now))
            {
                case DatagramFate.Malformed:
                    return DropReason.Malformed;
                case DatagramFate.Repeated:
                    return DropReason.Repeated;
                case DatagramFate.Forged:
                    return DropReason.Forged;
                case DatagramFate.BeyondWindow:
                    return DropReason.BeyondWindow;
            }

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
        var outcome = handshake.Answer(
            datagram, from, MonotonicClock.NowMicroseconds, time.GetUtcNow(), connections.Count >= connectionsMax, _answer);
        if (outcome.Refused != DenyReason.None)
        {
            metrics.ConnectionRefused(outcome.Refused);
            Log.Refused(logger, outcome.Refused);
            if (outcome.Refused == DenyReason.Version)
                WarnOfVersion(outcome.Protocol);
        }

        // In place before the answer leaves: the client may speak at once, and so may the tick.
        if (outcome.Admission is { } admission)
        {
            var connection = new ClientConnection((int)admission.Connection, admission.Sealed, socket.RouteTo(admission.Sealed.Address));
            connections[connection.Id] = connection;
            inbox.Admit(connection, admission);
            Log.Admitted(logger, admission.Ticket.Player, admission.Reason, outcome.Protocol, connection.Id);
        }

        if (outcome.Length == 0)
            return DropReason.HandshakeIgnored;

        socket.Answer(_answer.AsSpan(0, outcome.Length));
        return null;
    }

    private void WarnOfVersion(ushort protocol)
    {
        if (_versionWarnedAt is { } last && time.GetElapsedTime(last) < BetweenVersionWarnings)
            return;

        _versionWarnedAt = time.GetTimestamp();
        Log.VersionMismatch(logger, protocol, handshake.Protocols);
    }

    private static partial class Log
    {
        [LoggerMessage(2020, LogLevel.Debug, "Accepted connection {Connection} of player {Player} ({Reason}, protocol version {Protocol}).")]
        public static partial void Admitted(ILogger logger, Contracts.Players.PlayerId player, ConnectReason reason, ushort protocol, int connection);

        [LoggerMessage(2021, LogLevel.Warning, "Refused a client with protocol version {Protocol}; this server accepts {Accepted}.")]
        public static partial void VersionMismatch(ILogger logger, ushort protocol, VersionRange accepted);

        [LoggerMessage(2022, LogLevel.Debug, "Refused a client connection: {Reason}.")]
        public static partial void Refused(ILogger logger, DenyReason reason);
    }
}
