using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.Benchmarks.Capacity;

/// <summary>The least that the same datagrams can cost: one thread receives, the tick sends.</summary>
internal sealed class PlainServer : ITransportServer
{
    private readonly Socket _socket = PlainClients.Open();
    private readonly ConcurrentDictionary<SocketAddress, SocketAddress> _clients = new();
    private readonly byte[] _datagram;
    private long _received;

    public PlainServer(Traffic traffic)
    {
        _datagram = new byte[traffic.SnapshotBytes + SealedConnection.Overhead];
        new Thread(Receive) { IsBackground = true }.Start();
    }

    public int Port => ((IPEndPoint)_socket.LocalEndPoint!).Port;

    public long Received => Volatile.Read(ref _received);

    public long Sent { get; private set; }

    public void Tick(ReadOnlySpan<byte> snapshot)
    {
        snapshot.CopyTo(_datagram);
        foreach (var (_, address) in _clients)
        {
            _socket.SendTo(_datagram, SocketFlags.None, address);
            Sent++;
        }
    }

    // The socket stays open until the process ends: the thread that receives waits in it.
    public void Dispose()
    {
    }

    private void Receive()
    {
        var (buffer, from) = (new byte[2048], new SocketAddress(AddressFamily.InterNetwork));
        while (true)
        {
            _socket.ReceiveFrom(buffer, SocketFlags.None, from);
            _received++;
            if (_clients.ContainsKey(from))
                continue;

            var address = new SocketAddress(from.Family, from.Size);
            from.Buffer.CopyTo(address.Buffer);
            _clients[address] = address;
        }
    }
}

internal sealed class PlainClients(int port, Traffic traffic) : ITransportClients
{
    private readonly Socket[] _sockets = [.. Enumerable.Range(0, traffic.Clients).Select(_ => Open(blocking: false))];
    private readonly SocketAddress _server = new IPEndPoint(IPAddress.Loopback, port).Serialize();
    private readonly byte[] _datagram = new byte[traffic.InputBytes + SealedConnection.Overhead];
    private readonly byte[] _received = new byte[2048];

    public static Socket Open(bool blocking = true)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp) { Blocking = blocking, ReceiveBufferSize = 8 << 20 };
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return socket;
    }

    public void Tick(ReadOnlySpan<byte> input)
    {
        foreach (var socket in _sockets)
        {
            while (socket.Receive(_received, SocketFlags.None, out _) > 0)
            {
            }

            socket.SendTo(_datagram, SocketFlags.None, _server);
        }
    }

    public void Dispose()
    {
        foreach (var socket in _sockets)
            socket.Dispose();
    }
}
