using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;

namespace PlanetarySurvival.Contracts.Transport;

/// <summary>
/// The client side of the handshake. Send the output of <see cref="Write"/> and pass responses to <see cref="Read"/> until <see cref="Connection"/> or
/// <see cref="Refused"/> is set. Times are in microseconds.
/// </summary>
/// <param name="reason">Why the client connects.</param>
/// <param name="ticket">The encrypted ticket.</param>
/// <param name="secret">The ticket's secret.</param>
/// <param name="connection">The client's connection id; different for each of its connections.</param>
/// <param name="nonce">A random value, new for every connection.</param>
public sealed class ClientHandshake(ConnectReason reason, byte[] ticket, TicketSecret secret, uint connection, Guid nonce)
{
    private Guid _cookie;
    private long _writtenAt = long.MinValue / 2;

    /// <summary>The client's connection id, which the server writes into bytes 1 to 4 of each datagram.</summary>
    public uint Number => connection;

    /// <summary>The connection, once the server has accepted.</summary>
    public SealedConnection? Connection { get; private set; }

    /// <summary>Why the server refused the connection; null if it has not.</summary>
    public DenyReason? Refused { get; private set; }

    /// <summary>Writes the request if it is due to be sent or resent. Returns its length, or 0 if nothing is due.</summary>
    public int Write(Span<byte> datagram, long now)
    {
        if (Connection is not null || Refused is not null || now - _writtenAt < TransportLimits.RequestMicros)
            return 0;

        _writtenAt = now;
        return new ConnectRequest(ProtocolLimits.Version, reason, connection, nonce, _cookie, ticket).Write(datagram, secret);
    }

    /// <summary>Processes a response. Datagrams that do not match this request are ignored.</summary>
    public void Read(ReadOnlySpan<byte> datagram, long now)
    {
        if (Connection is not null || Refused is not null)
            return;

        if (ConnectChallenge.TryRead(datagram, out var challenge) && (challenge.Connection, challenge.Nonce) == (connection, nonce))
            (_cookie, _writtenAt) = (challenge.Cookie, now - TransportLimits.RequestMicros);
        else if (ConnectRefused.TryRead(datagram, out var refused) && (refused.Connection, refused.Nonce) == (connection, nonce))
            Refused = refused.Reason;
        else if (ConnectAccepted.TryRead(datagram, out var accepted) && accepted.Connection == connection &&
            ConnectionKeys.Accept(datagram, accepted, secret, nonce) is { } keys)
            Connection = new SealedConnection(keys, accepted.ServerConnection, now);
    }
}
