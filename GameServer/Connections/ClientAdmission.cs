using System.Collections.Concurrent;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.GameServer.Runtime;

namespace PlanetarySurvival.GameServer.Connections;

/// <summary>Answers the connection requests of all transports, so that a ticket is used once and connection ids are unique. Thread-safe.</summary>
internal sealed partial class ClientAdmission(
    ServerHandshake handshake, ConcurrentDictionary<int, ClientConnection> connections, int connectionsMax, ClientInbox inbox, ServerMetrics metrics,
    TimeProvider time, ILogger logger) : IDisposable
{
    // Anyone can send a request with any version, so the warning must not be a way to fill the log.
    private static readonly TimeSpan BetweenVersionWarnings = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private long? _versionWarnedAt;

    public AddressCookies Cookies => handshake.Cookies;

    private bool IsFull => connections.Count >= connectionsMax;

    /// <summary>See <see cref="ServerHandshake.Answer"/>.</summary>
    public HandshakeOutcome Answer(ReadOnlySpan<byte> request, in NetworkAddress from, Span<byte> answer)
    {
        lock (_lock)
            return Count(handshake.Answer(request, from, MonotonicClock.NowMicroseconds, time.GetUtcNow(), IsFull, answer));
    }

    /// <summary>See <see cref="ServerHandshake.AnswerLiteNet"/>.</summary>
    public HandshakeOutcome AnswerLiteNet(ReadOnlySpan<byte> request, Span<byte> answer)
    {
        lock (_lock)
            return Count(handshake.AnswerLiteNet(request, time.GetUtcNow(), IsFull, answer));
    }

    /// <summary>Tells the simulation of a client whose ticket and address are validated.</summary>
    public void Admit(ClientConnection connection, in Ticket ticket, ConnectReason reason, ushort protocol)
    {
        connection.Enter();
        inbox.Admit(connection, ticket, reason);
        Log.Admitted(logger, ticket.Player, reason, protocol, connection.Id);
    }

    public void Dispose() => handshake.Dispose();

    private HandshakeOutcome Count(in HandshakeOutcome outcome)
    {
        if (outcome.Refused == DenyReason.None)
            return outcome;

        metrics.ConnectionRefused(outcome.Refused);
        Log.Refused(logger, outcome.Refused);
        if (outcome.Refused == DenyReason.Version && (_versionWarnedAt is not { } last || time.GetElapsedTime(last) >= BetweenVersionWarnings))
        {
            _versionWarnedAt = time.GetTimestamp();
            Log.VersionMismatch(logger, outcome.Protocol, handshake.Protocols);
        }

        return outcome;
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
