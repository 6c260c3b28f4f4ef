using System.Net;
using System.Net.Sockets;
using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.GameServer.Tests.Connections;

/// <summary>Passes the datagrams of one client on to a server, labelled as the relays of the gateway do, and the answers back.</summary>
internal sealed class FakeRelay : IDisposable
{
    private readonly Socket _outside = Open();
    private readonly Socket _inside = Open();
    private readonly RelaySeal _seal;
    private readonly IPEndPoint _server;
    private readonly SocketAddress _client = new(AddressFamily.InterNetwork);
    private int _answers;

    public FakeRelay(int server, string secret = TestServer.TicketSecret)
    {
        (_seal, _server) = (new RelaySeal(secret), new IPEndPoint(IPAddress.Loopback, server));
        new Thread(() => UntilDisposed(PassIn)) { IsBackground = true }.Start();
        new Thread(() => UntilDisposed(PassOut)) { IsBackground = true }.Start();
    }

    public int Port => ((IPEndPoint)_outside.LocalEndPoint!).Port;

    /// <summary>Datagrams that came back.</summary>
    public int Answers => Volatile.Read(ref _answers);

    /// <summary>Whether the client seems silent to the server.</summary>
    public bool DropsClient { get; set; }

    public bool AnswersProbes { get; set; } = true;

    public void Dispose()
    {
        _outside.Dispose();
        _inside.Dispose();
    }

    private static Socket Open()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return socket;
    }

    private void PassIn()
    {
        var datagram = new byte[2048];
        while (_outside.ReceiveFrom(datagram.AsSpan(RelayLabel.Size), SocketFlags.None, _client) is > 0 and var length)
        {
            _seal.Label(NetworkAddress.From(_client), datagram);
            if (!DropsClient)
                _inside.SendTo(datagram.AsSpan(0, RelayLabel.Size + length), SocketFlags.None, _server);
        }
    }

    private void PassOut()
    {
        var (datagram, from) = (new byte[2048], new SocketAddress(AddressFamily.InterNetwork));
        while (_inside.ReceiveFrom(datagram, SocketFlags.None, from) is > 0 and var length)
        {
            if (!RelayBundle.TryRead(datagram.AsSpan(0, length), out var entries))
                PassOut(datagram.AsSpan(0, length), from);
            while (!entries.IsEmpty)
                PassOut(RelayBundle.Take(ref entries), from);
        }
    }

    private void PassOut(ReadOnlySpan<byte> labelled, SocketAddress from)
    {
        Interlocked.Increment(ref _answers);
        Assert.True(_seal.TryRead(labelled, out var client));
        Assert.Equal(NetworkAddress.From(_client), client);
        if (labelled[RelayLabel.Size] != (byte)DatagramKind.RelayProbe)
            _outside.SendTo(labelled[RelayLabel.Size..], SocketFlags.None, _client);
        else if (AnswersProbes)
            _inside.SendTo(labelled, SocketFlags.None, from);
    }

    private static void UntilDisposed(Action pass)
    {
        try
        {
            pass();
        }
        catch (Exception exception) when (exception is SocketException or ObjectDisposedException)
        {
            // The sockets were closed, during a receive or before a send.
        }
    }
}
