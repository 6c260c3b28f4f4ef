using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Connections;

/// <summary>A client that connects over real UDP and remembers what happens to it. A thread of its own drives it.</summary>
internal sealed class UdpClient : IDisposable
{
    private readonly Lock _lock = new();
    private readonly byte[] _buffer = new byte[TransportLimits.DatagramBytesMax];
    private readonly ClientHandshake _handshake;
    private EndPoint _server;
    private readonly Thread _thread;
    private Socket _socket = Open();
    private volatile bool _stopping;

    public UdpClient(int port, Ticket ticket, ConnectReason reason = ConnectReason.Join, string secret = TestServer.TicketSecret)
    {
        using var seal = new TicketSeal(secret);
        _server = new IPEndPoint(IPAddress.Loopback, port);
        _handshake = new ClientHandshake(reason, seal.Seal(ticket), ticket.Secret, 1, Guid.NewGuid());
        _thread = new Thread(Drive) { IsBackground = true };
        _thread.Start();
    }

    public bool IsConnected => _handshake.Connection is { Ended: null };

    /// <summary>Why the server refused or ended the connection; null if it has not.</summary>
    public DenyReason? Denied => _handshake.Refused ?? _handshake.Connection?.Ended;

    /// <summary>The messages that came.</summary>
    public ConcurrentQueue<byte[]> Received { get; } = [];

    public SealedConnection End => _handshake.Connection!;

    public static Ticket Ticket(string server = "game-server-0", TimeSpan? lifetime = null, bool standby = false, int player = 77) => new(
        new PlayerId((ulong)player), 1, DateTimeOffset.UtcNow + (lifetime ?? TimeSpan.FromSeconds(20)), Guid.NewGuid(), TicketSecret.Create(), standby,
        server, "Ada");

    /// <summary>A client that stands by: the simulation keeps it without a region.</summary>
    public static UdpClient Standby(int port, int player = 77) => new(port, Ticket(standby: true, player: player), ConnectReason.Standby);

    public async Task<DenyReason?> OutcomeAsync()
    {
        await Wait.UntilAsync(() => IsConnected || Denied is not null, "an answer");
        return Denied;
    }

    public void Send(byte[] message, Delivery delivery)
    {
        lock (_lock)
        {
            if (delivery == Delivery.Unreliable)
                SendDatagram(_buffer.AsSpan(0, End.Write(message, _buffer, MonotonicClock.NowMicroseconds)));
            else
                Assert.True(End.TrySend(message, delivery));
        }
    }

    public void SendDatagram(ReadOnlySpan<byte> datagram) => _socket.SendTo(datagram, _server);

    /// <summary>The client speaks from another port from now on, as behind a router that has forgotten it.</summary>
    /// <param name="port">Where it sends from now on; null if that stays.</param>
    public void Move(int? port = null)
    {
        lock (_lock)
        {
            _server = port is { } other ? new IPEndPoint(IPAddress.Loopback, other) : _server;
            var former = _socket;
            _socket = Open();
            former.Dispose();
        }
    }

    /// <summary>Says no more.</summary>
    public void Dispose()
    {
        _stopping = true;
        _thread.Join();
        _socket.Dispose();
    }

    private static Socket Open()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp) { Blocking = false };
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return socket;
    }

    private void Drive()
    {
        var datagram = new byte[2048];
        while (!_stopping)
        {
            lock (_lock)
            {
                var now = MonotonicClock.NowMicroseconds;
                while (_socket.Receive(datagram, SocketFlags.None, out _) is > 0 and var length)
                    Take(datagram.AsSpan(0, length), now);
                if (_handshake.Write(_buffer, now) is > 0 and var request)
                    SendDatagram(_buffer.AsSpan(0, request));
                while (_handshake.Connection?.WriteDue(_buffer, now) is > 0 and var due)
                    SendDatagram(_buffer.AsSpan(0, due));
            }

            Thread.Sleep(2);
        }
    }

    private void Take(ReadOnlySpan<byte> datagram, long now)
    {
        _handshake.Read(datagram, now);
        if (_handshake.Connection?.Receive(datagram, default, now) != DatagramFate.Taken)
            return;

        while (End.TryTake(out var message, out _))
            Received.Enqueue(message.ToArray());
    }
}
