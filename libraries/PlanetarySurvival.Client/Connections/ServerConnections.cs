using System.Net.Sockets;
using System.Runtime.CompilerServices;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.Client.Connections;

internal delegate void MessageReceived(ServerConnection connection, ReadOnlySpan<byte> message);

internal delegate void ConnectionEnded(ServerConnection connection, bool byServer, DenyReason deny);

internal delegate ServerConnection OpenConnection(
    ServerPlace place, ConnectReason reason, TimeSpan now, byte[] ticket, TrafficCount traffic);

/// <summary>
/// All connections of one client, driven by whoever polls it: no thread of its own. At most one connection a server.
/// </summary>
internal sealed class ServerConnections(GameClientOptions options, MessageReceived received, ConnectionEnded ended) : IDisposable
{
    // A server that lives answers within a round trip; the request is repeated four times a second.
    private static readonly TimeSpan ConnectMax = TimeSpan.FromSeconds(5);

    // Whoever floods the client's port holds up its frame for a millisecond, no longer.
    private const int DatagramsPerPollMax = 1024;

    // A handshake's cookie is bound to the source port, so a slow handshake needs the port for longer.
    private static readonly TimeSpan SilentHandshakeMax = TimeSpan.FromSeconds(2.5);

    private readonly IDatagramSocket? _socket =
        options is { Transport: GameTransport.LiteNetLib } or { OpenConnection: not null } ? null : options.OpenSocket();
    private readonly List<ServerConnection> _open = [];
    private readonly byte[] _received = new byte[TransportLimits.DatagramBytesMax + 1];
    private uint _lastNumber;
    private TimeSpan _reboundAt;

    // That of the last way that led to a server. A new connection starts with it.
    private AddressFamily _family = AddressFamily.InterNetwork;

    public IReadOnlyList<ServerConnection> Open => _open;

    public TrafficCount Traffic { get; } = new();

    /// <summary>Reads what has arrived and tells the owner, on this thread.</summary>
    public void Receive(TimeSpan now)
    {
        for (var i = _open.Count - 1; i >= 0; i = Math.Min(i, _open.Count) - 1)
        {
            _open[i].Poll(now);
            Deliver(_open[i]);
        }

        for (var i = 0; i < DatagramsPerPollMax && _socket?.Receive(_received) is > 0 and var length; i++)
        {
            Traffic.Received(length);
            if (Find(_received.AsSpan(0, length)) is { } connection)
            {
                connection.Receive(_received.AsSpan(0, length), now);
                Deliver(connection);
            }
        }
    }

    /// <summary>Sends what is queued, repeats what was not answered and finds out who is gone.</summary>
    public void Update(TimeSpan now)
    {
        RebindIfSilent(now);

        // The owner may close several when it hears of one.
        for (var i = _open.Count - 1; i >= 0; i = Math.Min(i, _open.Count) - 1)
        {
            var connection = _open[i];
            if (now - connection.SignOfLifeAt > (connection.Connected ? options.ConnectionSilenceMax : ConnectMax))
                End(connection, byServer: false, DenyReason.None);
            else
                Update(connection, now);
        }
    }

    public ServerConnection? Find(ServerPlace place)
    {
        foreach (var connection in _open)
        {
            if (connection.Server == place.Server && connection.Place.Address == place.Address)
                return connection;
        }

        return null;
    }

    /// <summary>Connects. There must be no connection to that place.</summary>
    public ServerConnection Connect(ServerPlace place, ConnectReason reason, byte[] ticket, in TicketSecret secret, TimeSpan now)
    {
        if (Find(place) is not null)
            throw new InvalidOperationException($"A connection to {place.Server} at {place.Address} already exists.");

        place = place with { Ways = [.. place.Ways.OrderBy(way => way.Route is null).ThenBy(way => way.AddressFamily != _family)] };
        var connection = options.OpenConnection is { } open ? open(place, reason, now, ticket, Traffic)
            : _socket is null ? ConnectLiteNet(place, reason, now, new TicketLayer(reason, ticket, secret, Guid.NewGuid()))
            : new NativeConnection(place, reason, now, new ClientHandshake(reason, ticket, secret, ++_lastNumber, Guid.NewGuid()), _socket, Traffic);
        _open.Add(connection);
        return connection;
    }

    /// <summary>Closes without telling the owner; the server is told if the connection stands.</summary>
    public void Close(ServerConnection connection)
    {
        if (!_open.Remove(connection))
            return;

        connection.SayClosed();
        connection.Dispose();
    }

    /// <summary>Closes everything, tells the servers, and gives up the socket.</summary>
    public void Dispose()
    {
        while (_open is [.., var last])
            Close(last);
        _socket?.Dispose();
    }

    // On standby connections too, so that the extensions hold from the moment at which a server takes over.
    private void Update(ServerConnection connection, TimeSpan now)
    {
        if (connection is { Connected: true, HasOfferedExtensions: false } && options.Extensions != ProtocolExtensions.None)
        {
            Span<byte> offer = stackalloc byte[ExtensionList.Size];
            connection.Send(offer[..new ExtensionList(IsAnswer: false, options.Extensions).Write(offer)], Delivery.Reliable);
            connection.HasOfferedExtensions = true;
        }

        connection.Update(now);
    }

    // A load balancer pins a UDP flow to one relay, even a dead one, and a new source port is a new flow. The port is shared, so it stays while any server
    // is heard.
    private void RebindIfSilent(TimeSpan now)
    {
        ServerConnection? last = null;
        var patience = SilentHandshakeMax;
        foreach (var connection in _open)
        {
            last = last?.SignOfLifeAt >= connection.SignOfLifeAt ? last : connection;
            patience = connection.Connected ? ServerConnection.SilentWayMax : patience;
        }

        if (last is null || last.IsOnTrial(now))
            return;

        // Each new flow may meet the dead relay again, until the balancer has noticed.
        var silence = now - last.SignOfLifeAt;
        var isDue = last is { Connected: true, IsRelayed: true } && silence < ServerConnection.QuickSearchMax
            ? silence > ServerConnection.SilentRelayMax && now - _reboundAt > last.AnswerMax
            : silence > patience && now - _reboundAt > patience;
        if (!isDue)
            return;

        _reboundAt = now;
        _socket?.Rebind();
    }

    // Each datagram from a server names the connection by the client's number, right after its kind.
    private NativeConnection? Find(ReadOnlySpan<byte> datagram)
    {
        if (datagram.Length < 5)
            return null;

        var number = BitConverter.ToUInt32(datagram[1..]);
        foreach (var connection in _open)
        {
            if (connection is NativeConnection native && native.Number == number)
                return native;
        }

        return null;
    }

    private void Deliver(ServerConnection connection)
    {
        // The owner may close the connection while it reads.
        while (_open.Contains(connection) && connection.TryTake(out var message))
        {
            _family = connection.Way.AddressFamily;
            if (ExtensionList.TryRead(message, out var list) && list.IsAnswer)
                connection.Extensions = list.Extensions & options.Extensions;
            else if (ServerStatus.TryRead(message, out var status))
                connection.Status = status;
            else
                received(connection, message);
        }

        if (connection.Ended is { } reason && _open.Contains(connection))
            End(connection, byServer: true, reason);
    }

    private void End(ServerConnection connection, bool byServer, DenyReason reason)
    {
        _open.Remove(connection);
        connection.Dispose();
        ended(connection, byServer, reason);
    }

    // A method of its own, so that a game on the native transport never loads LiteNetLib.dll and need not ship it.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private ServerConnection ConnectLiteNet(ServerPlace place, ConnectReason reason, TimeSpan now, TicketLayer ticket) =>
        new LiteNetConnection(place, reason, now, ticket, Traffic);
}
