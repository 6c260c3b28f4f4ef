using System.Diagnostics.Metrics;
using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using PlanetarySurvival.Contracts.Mesh;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.Gateway.Edge;
using PlanetarySurvival.Gateway.Map;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Gateway.Tests.Edge;

/// <summary>A relay on a free port, a player's socket and a game server's, and a clock that stands still.</summary>
internal sealed class RelayUnderTest : IDisposable
{
    public const string ServerName = "game-server-0";

    private readonly ServiceProvider _services = new ServiceCollection().AddMetrics().BuildServiceProvider();
    private readonly RelayServers _servers;
    private readonly Relay _relay;
    private readonly IPEndPoint _address = new(IPAddress.Loopback, FreePorts.Next());
    private readonly byte[] _buffer = new byte[2048];
    private readonly Queue<(byte[] Datagram, EndPoint From)> _unpacked = [];
    private long _sent;

    public RelayUnderTest(
        string host = "127.0.0.1", int perAddress = 100_000, TimeSpan lingerMax = default, bool batches = true,
        Action<TimeSpan>? sleep = null)
    {
        var board = new MeshBoard(1);
        var offset = ((IPEndPoint)LiteNetServer.LocalEndPoint!).Port - ((IPEndPoint)Server.LocalEndPoint!).Port;
        _servers = new RelayServers(board, Options.Create(new EndpointOptions { LiteNetLibOffset = offset }));
        _relay = new Relay(
            Options.Create(new EdgeOptions { AddressDatagramsPerSecond = perAddress, LingerMax = lingerMax }),
            Options.Create(new EndpointOptions { Host = host, Edge = _address.Port, BatchDatagrams = batches }),
            Options.Create(new TicketOptions { Secret = GatewayUnderTest.TicketSecret }), _servers,
            Metrics = new RelayMetrics(_services.GetRequiredService<IMeterFactory>()), Clock,
            new LoggerFactory([Logs]).CreateLogger<Relay>(), sleep);
        board.Post(0, new CoordinatorView(new Leadership(), Map(), null));
        _relay.StartAsync(default);
    }

    public static RelaySeal Seal { get; } = new(GatewayUnderTest.TicketSecret);

    public HeldClock Clock { get; } = new();

    public CapturedLogs Logs { get; } = new();

    public RelayMetrics Metrics { get; }

    public Socket Player { get; } = Open();

    public Socket Server { get; } = Open();

    public Socket LiteNetServer { get; } = Open();

    public static Socket Open(int port = 0)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        socket.ReceiveTimeout = (int)Wait.Limit.TotalMilliseconds;
        socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
        return socket;
    }

    /// <summary>A datagram with the route of a player before it.</summary>
    public byte[] Routed(byte[] datagram, string server = ServerName, ulong player = 7, TimeSpan age = default)
    {
        var routed = new byte[RelayRoute.Size + datagram.Length];
        new RelayRoute(RelayRoute.NumberOf(server), Seal.Issue(new PlayerId(player), Clock.GetUtcNow() - age)).Write(routed);
        datagram.CopyTo(routed, RelayRoute.Size);
        return routed;
    }

    /// <summary>Sends without waiting for the relay.</summary>
    public void Post(byte[] datagram) => Player.SendTo(datagram, _address);

    /// <summary>Sends, and waits until the relay has decided about it: nothing is lost in a queue.</summary>
    public void Send(byte[] datagram, Socket? from = null)
    {
        (from ?? Player).SendTo(datagram, _address);
        _sent++;
        Assert.True(SpinWait.SpinUntil(() => Decided == _sent, Wait.Limit), $"The relay has decided about {Decided} of {_sent} datagrams.");
    }

    /// <summary>What comes to a socket next, and from where.</summary>
    public (byte[] Datagram, EndPoint From) Receive(Socket socket)
    {
        EndPoint from = new IPEndPoint(IPAddress.Any, 0);
        var length = socket.ReceiveFrom(_buffer, ref from);
        return (_buffer[..length], from);
    }

    /// <summary>The next labelled datagram for the server, whether or not it comes in a bundle.</summary>
    public (byte[] Datagram, EndPoint From) ReceiveUnpacked()
    {
        if (_unpacked.Count == 0)
        {
            var (datagram, from) = Receive(Server);
            if (!RelayBundle.TryRead(datagram, out var entries))
                return (datagram, from);
            while (!entries.IsEmpty)
                _unpacked.Enqueue((RelayBundle.Take(ref entries).ToArray(), from));
        }

        return _unpacked.Dequeue();
    }

    /// <summary>Sends datagrams while the relay is held up by an earlier one, so that it receives them together.</summary>
    public void PostTogether(params byte[][] datagrams)
    {
        lock (Clock.Hold)
        {
            var readings = Clock.Readings;
            Post(Routed([0]));
            Assert.True(SpinWait.SpinUntil(() => Clock.Readings > readings, Wait.Limit), "The relay has not taken the datagram.");
            Array.ForEach(datagrams, Post);
        }

        Assert.Equal([0], ReceiveUnpacked().Datagram[RelayLabel.Size..]);
    }

    public Task StopAsync() => _relay.StopAsync(default);

    public void Dispose()
    {
        _relay.Dispose();
        _servers.Dispose();
        _services.Dispose();
        Player.Dispose();
        Server.Dispose();
        LiteNetServer.Dispose();
    }

    private long Decided => Enum.GetValues<RelayFate>().Where(fate => fate is not (RelayFate.ToPlayer or RelayFate.ForgedLabel)).Sum(fate => Metrics[fate]);

    private MeshMap Map()
    {
        var port = (uint)((IPEndPoint)Server.LocalEndPoint!).Port;
        var map = new MeshMap { Revision = 1 };
        map.Servers.Add(new ServerEntry
        {
            Name = ServerName,
            Incarnation = Google.Protobuf.ByteString.CopyFrom(new byte[16]),
            State = ServerState.Ready,
            Addresses = new ServerAddresses { GameHost = "127.0.0.1", GamePort = port },
        });
        return map;
    }

    /// <summary>Whoever asks it for a timestamp waits for <see cref="Hold"/>.</summary>
    internal sealed class HeldClock() : FakeTimeProvider(DateTimeOffset.UtcNow)
    {
        private int _readings;

        public Lock Hold { get; } = new();

        public int Readings => Volatile.Read(ref _readings);

        public override long GetTimestamp()
        {
            Interlocked.Increment(ref _readings);
            lock (Hold)
                return base.GetTimestamp();
        }
    }
}
