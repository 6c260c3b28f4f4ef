using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;

namespace PlanetarySurvival.Contracts.Transport;

/// <summary>
/// What a LiteNetLib client's packet layer must do for one connection: present the ticket, encrypt and decrypt. Call <see cref="Wrap"/> from
/// <c>ProcessOutBoundPacket</c> and <see cref="Unwrap"/> from <c>ProcessInboundPacket</c>. Not thread-safe: lock around both unless the
/// <c>NetManager</c> is in manual mode.
/// </summary>
/// <param name="reason">Why the client connects.</param>
/// <param name="ticket">The encrypted ticket.</param>
/// <param name="secret">The ticket's secret.</param>
/// <param name="nonce">A random value, new for every connection.</param>
public sealed class TicketLayer(ConnectReason reason, byte[] ticket, TicketSecret secret, Guid nonce) : IDisposable
{
    /// <summary>The value for the packet layer's <c>ExtraPacketSizeForLayer</c>.</summary>
    public const int Overhead = RelayRoute.Size + PacketCipher.Overhead + PacketCipher.CookieSize;

    /// <summary>The value for <c>NetManager.ChannelsCount</c>. Channel 1 carries <see cref="Delivery.Bulk"/>, channel 0 all other messages.</summary>
    public const byte Channels = 2;

    // A NetManager has a socket of its own, so the id does not have to tell connections apart.
    private const uint Connection = 1;

    private PacketCipher? _cipher;
    private Guid? _cookie;

    /// <summary>The routing header if the packets go to a relay; null if they go to the server. It may change at any time.</summary>
    public RelayRoute? Route { get; set; }

    /// <summary>Why the server refused the ticket; null if it has not.</summary>
    public DenyReason? Refused { get; private set; }

    /// <summary>Null until the server has accepted the ticket.</summary>
    internal PacketCipher? Cipher => _cipher;

    /// <summary>Turns an outgoing packet into a datagram. Until the server has accepted the ticket, that datagram is the connection request.</summary>
    public void Wrap(ref byte[] data, ref int offset, ref int length)
    {
        var packet = data.AsSpan(offset, length);
        var size = _cipher is null ? RelayRoute.Size + ConnectRequest.Size : length + Overhead;
        if (data.Length < size)
            data = new byte[size];

        var start = Route is null ? 0 : RelayRoute.Size;
        var datagram = data.AsSpan(start);
        length = start + (_cipher?.Seal(packet, _cookie, datagram) ??
            new ConnectRequest(ProtocolLimits.Version, reason, Connection, nonce, default, ticket).Write(datagram, secret));
        Route?.Write(data);
        (offset, _cookie) = (0, null);
    }

    /// <summary>Turns a received datagram into a packet at the start of the same buffer. Returns its length, or 0 if LiteNetLib must not see it.</summary>
    public int Unwrap(Span<byte> datagram)
    {
        if (_cipher is null)
        {
            ReadAnswer(datagram);
            return 0;
        }

        if (_cipher.Open(datagram, out var packet, out var cookie) != DatagramFate.Taken)
            return 0;

        _cookie = cookie ?? _cookie;
        packet.CopyTo(datagram);
        return packet.Length;
    }

    /// <inheritdoc/>
    public void Dispose() => _cipher?.Dispose();

    private void ReadAnswer(ReadOnlySpan<byte> datagram)
    {
        if (ConnectRefused.TryRead(datagram, out var refused) && refused.Nonce == nonce)
            Refused = refused.Reason;
        else if (ConnectAccepted.TryRead(datagram, out var accepted) && ConnectionKeys.Accept(datagram, accepted, secret, nonce) is { } keys)
            _cipher = new PacketCipher(keys.ClientToServer, keys.ServerToClient, accepted.ServerConnection);
    }
}
