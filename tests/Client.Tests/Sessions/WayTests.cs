using System.Net;
using System.Net.Sockets;
using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Tests.Sessions;

/// <summary>How the client finds a way to its server when addresses and ports fail.</summary>
public sealed class WayTests
{
    private const string Host = "play.example";

    [Theory]
    [InlineData(AddressFamily.InterNetworkV6)]
    [InlineData(AddressFamily.InterNetwork)]
    public async Task A_host_with_both_address_families_is_reached_over_the_one_that_works(AddressFamily working)
    {
        var network = new Network { Passes = to => to.AddressFamily == working };
        using var stage = StageOn(network);

        var server = await stage.PlayAsync();
        stage.Run(3 * ProtocolLimits.TickRate);

        stage.AssertAllArrived(server);
        Assert.Equal((1, 0), (stage.Gateway.Tickets, stage.Client.Statistics.SessionsLost));
    }

    [Fact]
    public async Task A_client_that_hears_its_server_but_is_not_heard_tries_the_next_way()
    {
        var network = new Network();
        using var stage = StageOn(network);
        var server = await stage.PlayAsync();

        network.Passes = to => to.AddressFamily == AddressFamily.InterNetworkV6;
        stage.Run(3 * ProtocolLimits.TickRate);

        stage.AssertAllArrived(server);
        Assert.Equal((1, 0), (stage.Gateway.Tickets, stage.Client.Statistics.SessionsLost));
    }

    [Fact]
    public async Task A_flow_that_is_pinned_to_a_dead_relay_is_replaced_by_one_from_a_new_port()
    {
        var network = new Network();
        using var stage = new Stage(new GameClientOptions { OpenSocket = () => network });
        var server = await stage.PlayAsync();

        network.DeadFlows = 1;
        stage.Run(3 * ProtocolLimits.TickRate);

        stage.AssertAllArrived(server);
        Assert.Equal((1, 1, 0), (network.Rebinds, stage.Gateway.Tickets, stage.Client.Statistics.SessionsLost));
    }

    [Fact]
    public async Task A_balancer_that_picks_the_dead_relay_four_times_in_a_row_costs_less_than_two_seconds()
    {
        var network = new Network();
        using var stage = new Stage(new GameClientOptions { OpenSocket = () => network, UseRelay = true });
        var server = stage.Server("game-server-0");
        using var relay = new TestRelay(server);
        stage.Relay = relay;
        stage.Gateway.RelayPort = relay.Port;
        network.Passes = to => to.Port == stage.Gateway.RelayPort;
        await stage.PlayAsync(server);
        stage.Run(ProtocolLimits.TickRate);

        network.DeadFlows = 4;
        stage.Run(19 * ProtocolLimits.TickRate / 10);

        Assert.InRange(stage.Made.Count - stage.Client.Statistics.InputsApplied, 0, 20);
        stage.AssertAllArrived(server);
    }

    [Fact]
    public void A_destination_that_the_system_refuses_does_not_cost_the_port()
    {
        using var server = new UdpClient(new IPEndPoint(IPAddress.Loopback, 0));
        using var socket = new UdpSocket();
        IPEndPoint? from = null;

        var ports = Enumerable.Range(0, 5).Select(_ =>
        {
            socket.Send([1], new IPEndPoint(IPAddress.Loopback, 0).Serialize());
            socket.Send([1], server.Client.LocalEndPoint!.Serialize());
            server.Receive(ref from);
            return from.Port;
        });

        Assert.Single(ports.Distinct());
    }

    [Fact]
    public async Task The_port_stays_while_only_a_standby_is_silent()
    {
        var network = new Network();
        using var stage = new Stage(new GameClientOptions { OpenSocket = () => network });
        var (first, second) = (await stage.PlayAsync(), stage.Server("game-server-1"));
        first.Offer(second);
        stage.RunUntil(() => second.Peer is not null);

        network.Passes = to => to.Port != second.Port;
        second.Dispose();
        stage.Run(3 * ProtocolLimits.TickRate);

        Assert.Equal(0, network.Rebinds);
    }

    [Fact]
    public void Rebinding_a_UDP_socket_changes_its_source_port()
    {
        using var server = new UdpClient(new IPEndPoint(IPAddress.Loopback, 0));
        using var socket = new UdpSocket();
        IPEndPoint? from = null;

        // The system may hand out the same free port again.
        var ports = Enumerable.Range(0, 5).Select(_ =>
        {
            socket.Send([1], server.Client.LocalEndPoint!.Serialize());
            server.Receive(ref from);
            socket.Rebind();
            return from.Port;
        });

        Assert.True(ports.Distinct().Count() > 1);
    }

    [Fact]
    public async Task A_mesh_without_LiteNetLib_is_named_as_the_cause()
    {
        using var stage = new Stage(new GameClientOptions { Transport = GameTransport.LiteNetLib });
        stage.Gateway.Target = stage.Server("game-server-0");
        await stage.GatewayClient.CreateAccountAsync("ada", "a long password", TestContext.Current.CancellationToken);

        stage.Client.Connect();
        stage.RunUntil(() => stage.Client.State == ClientState.Failed);

        Assert.Contains("does not offer the LiteNetLib transport", stage.Client.Problem.Text, StringComparison.Ordinal);
    }

    private static Stage StageOn(Network network)
    {
        var stage = new Stage(new GameClientOptions
        {
            OpenSocket = () => network,
            Resolve = (host, _) => Task.FromResult<IPAddress[]>(host == Host ? [IPAddress.IPv6Loopback, IPAddress.Loopback] : []),
        });
        stage.Gateway.Host = Host;
        return stage;
    }

    // Whatever passes goes to the same port of 127.0.0.1, where the servers listen.
    private sealed class Network : IDatagramSocket
    {
        private readonly UdpSocket _socket = new();

        public Func<IPEndPoint, bool> Passes { get; set; } = _ => true;

        /// <summary>Nothing passes in either direction until the source port has changed so many times.</summary>
        public int DeadFlows { get; set; }

        public int Rebinds { get; private set; }

        public void Send(ReadOnlySpan<byte> datagram, SocketAddress to)
        {
            var target = (IPEndPoint)new IPEndPoint(IPAddress.Any, 0).Create(to);
            if (DeadFlows == 0 && Passes(target))
                _socket.Send(datagram, new IPEndPoint(IPAddress.Loopback, target.Port).Serialize());
        }

        public int Receive(Span<byte> buffer) => DeadFlows > 0 ? 0 : _socket.Receive(buffer);

        public void Rebind()
        {
            (DeadFlows, Rebinds) = (Math.Max(0, DeadFlows - 1), Rebinds + 1);
            _socket.Rebind();
        }

        public void Dispose() => _socket.Dispose();
    }
}
