using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.GameServer.Connections;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World;

namespace PlanetarySurvival.Benchmarks.Transport;

/// <summary>The game server's own connections, with a simulation that never steps: its clients stand by, and their inputs end at the door.</summary>
internal sealed class OurServer : ITransportServer
{
    public const string Secret = "the secret of a benchmark";

    private readonly ServiceProvider _services = new ServiceCollection().AddMetrics().BuildServiceProvider();
    private readonly Simulation.Simulation _simulation;
    private readonly ClientConnections _connections;
    private readonly int _clients;

    public OurServer(Traffic traffic)
    {
        _clients = traffic.Clients;
        using (var socket = PlainClients.Open())
            Port = ((IPEndPoint)socket.LocalEndPoint!).Port;

        var options = new SimulationOptions { StandbyClientsMax = 2 * traffic.Clients };
        var identity = new ServerIdentity("game-server-0", Guid.NewGuid());
        _simulation = new Simulation.Simulation(identity.Name, identity.Incarnation, new Planet(1, 8000), options, new TerrainOptions());
        _connections = new ClientConnections(
            identity, Options.Create(new EndpointOptions { Host = "localhost", Game = Port }), Options.Create(new TicketOptions { Secret = Secret }),
            Options.Create(options), new ServerMetrics(_services.GetRequiredService<IMeterFactory>()), TimeProvider.System,
            NullLogger<ClientConnections>.Instance);
        _connections.StartAsync(default).GetAwaiter().GetResult();
    }

    public int Port { get; }

    public long Received => _connections.DatagramsReceived;

    public long Sent => _connections.DatagramsSent;

    public void Tick(ReadOnlySpan<byte> snapshot)
    {
        _connections.DrainInto(_simulation);
        for (var connection = 1; connection <= _clients; connection++)
            _connections.Send(connection, snapshot, Delivery.Unreliable);
        _connections.Flush();
    }

    public void Dispose()
    {
        _connections.Dispose();
        _services.Dispose();
    }
}

internal sealed class OurClients : ITransportClients
{
    private readonly (Socket Socket, ClientHandshake Handshake)[] _clients;
    private readonly SocketAddress _server;
    private readonly byte[] _datagram = new byte[TransportLimits.DatagramBytesMax];
    private readonly byte[] _received = new byte[2048];

    public OurClients(int port, Traffic traffic)
    {
        _server = new IPEndPoint(IPAddress.Loopback, port).Serialize();
        using var seal = new TicketSeal(OurServer.Secret);
        _clients = [.. Enumerable.Range(1, traffic.Clients).Select(number => (PlainClients.Open(blocking: false), Handshake(number)))];

        ClientHandshake Handshake(int number)
        {
            var ticket = new Ticket(
                new PlayerId((ulong)number), 1, DateTimeOffset.UtcNow + Ticket.LifetimeMax, Guid.NewGuid(), TicketSecret.Create(), Standby: true,
                "game-server-0", "Ada");
            return new ClientHandshake(ConnectReason.Standby, seal.Seal(ticket), ticket.Secret, 1, Guid.NewGuid());
        }
    }

    public void Tick(ReadOnlySpan<byte> input)
    {
        var now = (long)Stopwatch.GetElapsedTime(0).TotalMicroseconds;
        foreach (var (socket, handshake) in _clients)
        {
            while (socket.Receive(_received, SocketFlags.None, out _) is > 0 and var length)
            {
                handshake.Read(_received.AsSpan(0, length), now);
                handshake.Connection?.Receive(_received.AsSpan(0, length), default, now);
            }

            var written = handshake.Connection?.Write(input, _datagram, now) ?? handshake.Write(_datagram, now);
            if (written > 0)
                socket.SendTo(_datagram.AsSpan(0, written), SocketFlags.None, _server);
        }
    }

    public void Dispose()
    {
        foreach (var (socket, handshake) in _clients)
        {
            handshake.Connection?.Dispose();
            socket.Dispose();
        }
    }
}
