using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.Client.Connections;

internal delegate void MessageReceived(ServerConnection connection, ReadOnlySpan<byte> message);

internal delegate void ConnectionEnded(ServerConnection connection, bool byServer, DenyReason deny);

/// <summary>
/// All connections of one client over one socket, driven by whoever polls it: no thread of its own. At most one connection a server.
/// </summary>
internal sealed class ServerConnections(IDatagramSocket socket, TimeSpan silenceMax, MessageReceived received, ConnectionEnded ended) : IDisposable
{
    // A server that lives answers within a round trip; the request is repeated four times a second.
    private static readonly TimeSpan ConnectMax = TimeSpan.FromSeconds(5);

    // Whoever floods the client's port holds up its frame for a millisecond, no longer.
    private const int DatagramsPerPollMax = 1024;

    private readonly List<ServerConnection> _open = [];
    private readonly byte[] _received = new byte[TransportLimits.DatagramBytesMax + 1];
    private readonly byte[] _routed = new byte[TransportLimits.DatagramBytesMax];
    private uint _lastNumber;

    public IReadOnlyList<ServerConnection> Open => _open;

    public long PacketsSent { get; private set; }

    public long PacketsReceived { get; private set; }

    public long BytesSent { get; private set; }

    public long BytesReceived { get; private set; }

    /// <summary>Where a datagram is made before <see cref="Send"/>.</summary>
    public byte[] Buffer { get; } = new byte[TransportLimits.DatagramBytesMax];

    /// <summary>The time of the last call, in microseconds.</summary>
    public long Now { get; private set; }

    /// <summary>Reads what has arrived and tells the owner, on this thread.</summary>
    public void Receive(TimeSpan now)
    {
        Now = Micros(now);
        for (var i = 0; i < DatagramsPerPollMax && socket.Receive(_received) is > 0 and var length; i++)
        {
            PacketsReceived++;
            BytesReceived += length;
            if (Find(_received.AsSpan(0, length)) is { } connection)
                Receive(connection, _received.AsSpan(0, length));
        }
    }

    /// <summary>Sends what is queued, repeats what was not answered and finds out who is gone.</summary>
    public void Update(TimeSpan now)
    {
        Now = Micros(now);
        for (var i = _open.Count - 1; i >= 0; i--)
        {
            // The owner may have closed several when it heard of one.
            if (i >= _open.Count)
                continue;

            var connection = _open[i];
            if (now - connection.SignOfLifeAt > (connection.Connected ? silenceMax : ConnectMax))
                End(connection, byServer: false, DenyReason.None);
            else
                connection.Update(Now);
        }
    }

    public ServerConnection? Find(ServerPlace place)
    {
        foreach (var connection in _open)
        {
            if (connection.Server == place.Server && connection.Place.Endpoint.Equals(place.Endpoint))
                return connection;
        }

        return null;
    }

    /// <summary>Connects. There must be no connection to that place.</summary>
    public ServerConnection Connect(ServerPlace place, ConnectReason reason, byte[] ticket, in TicketSecret secret, TimeSpan now)
    {
        if (Find(place) is not null)
            throw new InvalidOperationException($"A connection to {place.Server} at {place.Endpoint} already exists.");

        var handshake = new ClientHandshake(reason, ticket, secret, ++_lastNumber, Guid.NewGuid());
        var connection = new ServerConnection(this, place, reason, handshake, now);
        _open.Add(connection);
        return connection;
    }

    /// <summary>Closes without telling the owner; the server is told if the connection stands.</summary>
    public void Close(ServerConnection connection)
    {
        if (_open.Remove(connection))
            connection.SayClosed(Now);
    }

    /// <summary>Sends what was made in the <see cref="Buffer"/>.</summary>
    public void Send(int length, ServerWay way)
    {
        if (length == 0)
            return;

        ReadOnlySpan<byte> datagram = Buffer.AsSpan(0, length);
        if (way.Route.Length > 0)
        {
            way.Route.CopyTo(_routed, 0);
            datagram.CopyTo(_routed.AsSpan(way.Route.Length));
            datagram = _routed.AsSpan(0, way.Route.Length + length);
        }

        socket.Send(datagram, way.Address);
        PacketsSent++;
        BytesSent += datagram.Length;
    }

    /// <summary>Closes everything, tells the servers, and gives up the socket.</summary>
    public void Dispose()
    {
        while (_open is [.., var last])
            Close(last);
        socket.Dispose();
    }

    private static long Micros(TimeSpan time) => time.Ticks / TimeSpan.TicksPerMicrosecond;

    // Each datagram from a server names the connection by the client's number, right after its kind.
    private ServerConnection? Find(ReadOnlySpan<byte> datagram)
    {
        if (datagram.Length < 5)
            return null;

        var number = BitConverter.ToUInt32(datagram[1..]);
        foreach (var connection in _open)
        {
            if (connection.Handshake.Number == number)
                return connection;
        }

        return null;
    }

    private void Receive(ServerConnection connection, ReadOnlySpan<byte> datagram)
    {
        connection.Handshake.Read(datagram, Now);
        if (connection.Handshake.Refused is { } refused)
        {
            End(connection, byServer: true, refused);
            return;
        }

        if (connection.Handshake.Connection is not { } end || end.Receive(datagram, default, Now) != DatagramFate.Taken)
            return;

        // The owner may close the connection while it reads.
        while (_open.Contains(connection) && end.TryTake(out var message, out _))
            received(connection, message);
        if (end.Ended is { } reason && _open.Contains(connection))
            End(connection, byServer: true, reason);
    }

    private void End(ServerConnection connection, bool byServer, DenyReason reason)
    {
        _open.Remove(connection);
        connection.Handshake.Connection?.Dispose();
        ended(connection, byServer, reason);
    }
}
