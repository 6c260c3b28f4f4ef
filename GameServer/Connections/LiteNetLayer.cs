using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using LiteNetLib;
using LiteNetLib.Layers;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.GameServer.Runtime;

namespace PlanetarySurvival.GameServer.Connections;

/// <summary>
/// The packet layer between LiteNetLib and its socket: the server's counterpart of <see cref="TicketLayer"/>. It answers connection requests, encrypts,
/// decrypts, validates addresses and handles relay headers. LiteNetLib parses only what a ticket's holder has sent.
/// </summary>
internal sealed class LiteNetLayer(
    ConcurrentDictionary<int, ClientConnection> connections, ClientAdmission admission, ClientInbox inbox, RelaySeal relays, int portOffset,
    ServerMetrics metrics)
    : PacketLayerBase(RelayLabel.Size + PacketCipher.Overhead)
{
    private const long ChallengeMicros = 20_000;

    // No LiteNetLib packet starts with it. LiteNetLib returns an invalid packet's buffer to its pool, but not that of a packet of length 0.
    private const byte Invalid = 0xff;

    private readonly byte[] _answer = new byte[ConnectRequest.Size];

    /// <summary>The manager that this layer belongs to.</summary>
    public NetManager Manager { get; set; } = null!;

    /// <summary>Called by LiteNetLib's receive thread.</summary>
    public override void ProcessInboundPacket(ref IPEndPoint endPoint, ref byte[] data, ref int length)
    {
        if (Take(ref endPoint, data.AsSpan(0, length), out var packet) is { } reason)
            metrics.PacketDropped(reason);

        packet.CopyTo(data);
        length = packet.Length;
        if (length == 0)
            (data[0], length) = (Invalid, 1);
    }

    /// <summary>Called by any thread.</summary>
    public override void ProcessOutBoundPacket(ref IPEndPoint endPoint, ref byte[] data, ref int offset, ref int length)
    {
        var packet = data.AsSpan(offset, length);
        offset = 0;
        if (endPoint is LiteNetRoute answered)
        {
            // From Answer: a finished datagram after the header of an unconnected message.
            packet[NetConstants.HeaderSize..].CopyTo(data.AsSpan(answered.Label.Length));
            answered.Label.CopyTo(data, 0);
            length += answered.Label.Length - NetConstants.HeaderSize;
        }
        else if (connections.GetValueOrDefault(LiteNetConnection.IdOf(endPoint)) is LiteNetConnection { Route: { } route } connection &&
            connection.Seal(packet, null, data.AsSpan(route.Label.Length)) is > 0 and var size)
        {
            route.Label.CopyTo(data, 0);
            (endPoint, length) = (route, route.Label.Length + size);
        }
        else
        {
            // The connection has just ended. A layer cannot cancel a send, and an alias is nobody's address.
            (endPoint, length) = (new IPEndPoint(IPAddress.Loopback, Manager.LocalPort), 0);
        }
    }

    private static NetworkAddress AddressOf(IPEndPoint sender)
    {
        Span<byte> bytes = stackalloc byte[16];
        sender.Address.TryWriteBytes(bytes, out var length);
        var scope = sender.AddressFamily == AddressFamily.InterNetworkV6 ? (uint)sender.Address.ScopeId : 0;
        return NetworkAddress.From(bytes[..length], (ushort)sender.Port) with { Scope = scope };
    }

    // Null if the datagram was of use. The packet is empty unless it is for LiteNetLib, and then the sender becomes the connection's alias.
    private DropReason? Take(ref IPEndPoint sender, Span<byte> datagram, out Span<byte> packet)
    {
        packet = default;
        var from = AddressOf(sender);
        var label = datagram[..(RelayLabel.IsOn(datagram) ? RelayLabel.Size : 0)];
        if (!label.IsEmpty)
        {
            if (!relays.TryRead(datagram, out var client))
                return DropReason.Forged;
            from = client with { Relay = (from.High, from.Low, from.Port) };
            datagram = datagram[label.Length..];
        }

        if (datagram.Length > TransportLimits.DatagramBytesMax)
            return DropReason.TooLarge;
        if (datagram[0] == (byte)DatagramKind.Request)
            return AnswerRequest(datagram, sender, from, label);
        if (RelayProbe.TryTake(datagram, from, connections))
            return null;
        if (!PacketCipher.TryReadAddressee(datagram, out var id))
            return DropReason.Malformed;
        if (connections.GetValueOrDefault((int)id) is not LiteNetConnection connection)
            return DropReason.Unconnected;

        if (inbox.ReasonToDrop(connection) is { } refusal)
            return refusal;
        if (connection.Open(datagram, out var opened, out var cookie) is { } reason)
            return reason;

        if (connection.Route?.Client != from)
            Validate(connection, new LiteNetRoute(sender, from, label), cookie);
        if (connection.Route is null)
            return null;

        packet = opened;
        sender = connection.Peer ?? connection.Alias;
        return null;
    }

    private DropReason? AnswerRequest(ReadOnlySpan<byte> request, IPEndPoint sender, in NetworkAddress from, ReadOnlySpan<byte> label)
    {
        var outcome = admission.AnswerLiteNet(request, _answer);
        if (outcome.Length == 0)
            return DropReason.HandshakeIgnored;

        var route = new LiteNetRoute(sender, from, label);
        var connection = outcome.LiteNet is { } accepted ? new LiteNetConnection(accepted, outcome.Protocol, portOffset) : null;
        if (connection is not null)
            connections[connection.Id] = connection;
        Answer(outcome.Length, route);

        // Saves the client a round trip.
        if (connection is not null)
            Validate(connection, route, null);
        return null;
    }

    // A source address can be forged. Only a cookie goes to a new one until the client has returned it, or the server could be used to flood a third party.
    private void Validate(LiteNetConnection connection, LiteNetRoute route, Guid? cookie)
    {
        var (nonce, now) = (connection.Admission.Nonce, MonotonicClock.NowMicroseconds);
        if (cookie is { } returned && admission.Cookies.Check(returned, route.Client, nonce, now))
        {
            connection.Route = route;
        }
        else if (now - connection.ChallengedAt >= ChallengeMicros)
        {
            connection.ChallengedAt = now;
            Answer(connection.Seal([], admission.Cookies.Create(route.Client, nonce, now), _answer), route);
        }
    }

    private void Answer(int length, LiteNetRoute route)
    {
        if (length > 0)
            Manager.SendUnconnectedMessage(_answer.AsSpan(0, length), route);
    }
}
