using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.GameServer.Connections;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Connections;

public class ClientConnectionsTests
{
    [Fact]
    public async Task A_good_ticket_lets_in_once()
    {
        await using var server = await TestServer.StartAsync();
        var ticket = UdpClient.Ticket(standby: true);
        using var first = new UdpClient(server.GamePort, ticket, ConnectReason.Standby);
        Assert.Null(await first.OutcomeAsync());

        using var second = new UdpClient(server.GamePort, ticket, ConnectReason.Standby);
        Assert.Equal(DenyReason.TicketUsed, await second.OutcomeAsync());
        Assert.True(first.IsConnected);
    }

    [Fact]
    public async Task Clients_of_another_version_cause_one_warning_that_names_both_versions()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        using var client = UdpClient.Standby(server.GamePort);
        var request = new byte[ConnectRequest.Size];
        new ConnectRequest(99, ConnectReason.Join, 1, Guid.NewGuid(), Guid.NewGuid(), new byte[200]).Write(request, default);

        client.SendDatagram(request);
        client.SendDatagram(request);
        Assert.Null(await client.OutcomeAsync());

        // The server reads datagrams in order, so a handshake that starts now ends after both refusals.
        using var later = UdpClient.Standby(server.GamePort, player: 78);
        Assert.Null(await later.OutcomeAsync());

        Assert.Equal(
            [new CapturedLine(LogLevel.Warning, "Refused a client with protocol version 99; this server accepts 5.")],
            server.Logs.Of(nameof(ClientConnections)).Where(line => line.Level >= LogLevel.Warning));
    }

    [Theory]
    [InlineData(-8)]
    [InlineData(86_400)]
    public async Task A_server_whose_clock_is_wrong_admits_players_and_warns(int secondsAhead)
    {
        await using var server = await TestServer.StartAsync(ticks: false, configure: services => services.AddSingleton(
            all => ActivatorUtilities.CreateInstance<MeshClock>(all, new WrongClock(secondsAhead))));
        using var client = new UdpClient(server.GamePort, UdpClient.Ticket());

        Assert.Null(await client.OutcomeAsync());
        Assert.Contains("off the mesh's time", Assert.Single(server.Logs.Of(nameof(MeshClock))).Text);
    }

    [Fact]
    public async Task What_is_no_good_ticket_is_refused_with_its_reason()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        var good = UdpClient.Ticket();

        foreach (var (client, expected) in new (UdpClient, DenyReason)[]
        {
            (new(server.GamePort, good, secret: "somebody else's long secret"), DenyReason.TicketInvalid),
            (new(server.GamePort, UdpClient.Ticket(lifetime: TimeSpan.FromSeconds(-1))), DenyReason.TicketExpired),
            (new(server.GamePort, UdpClient.Ticket(lifetime: TimeSpan.FromHours(1))), DenyReason.TicketExpired),
            (new(server.GamePort, UdpClient.Ticket(server: "game-server-1")), DenyReason.TicketElsewhere),
            (new(server.GamePort, good, ConnectReason.Standby), DenyReason.TicketInvalid),
            (new(server.GamePort, UdpClient.Ticket(standby: true)), DenyReason.TicketInvalid),
        })
        {
            using (client)
                Assert.Equal(expected, await client.OutcomeAsync());
        }

        Assert.Equal(0, server.Get<ClientConnections>().Count);
    }

    [Fact]
    public async Task The_simulation_may_close_a_connection_with_a_reason()
    {
        // No region is here: the simulation sends a player away.
        await using var server = await TestServer.StartAsync();
        await Wait.UntilAsync(() => server.Get<TickMeter>().Ticks > 1, "the first tick");
        using var client = new UdpClient(server.GamePort, UdpClient.Ticket());

        await Wait.UntilAsync(() => client.Denied is not null, "the refusal");
        Assert.NotEqual(DenyReason.None, client.Denied);
        await Wait.UntilAsync(() => server.Get<ClientConnections>().Count == 0, "nobody connected");
    }

    [Fact]
    public async Task A_client_whose_address_changes_goes_on()
    {
        await using var server = await TestServer.StartAsync();
        using var client = UdpClient.Standby(server.GamePort);
        await client.OutcomeAsync();

        client.Move();

        // The simulation may send there only what it has proven: its reliable answer to the goodbye arrives.
        client.Send([(byte)MessageKind.Leave], Delivery.Reliable);
        await Wait.UntilAsync(() => client.Denied == DenyReason.Left, "the goodbye at the new address");
    }

    [Fact]
    public async Task A_client_may_come_through_a_relay_and_go_on_without_it()
    {
        await using var server = await TestServer.StartAsync();
        using var relay = new FakeRelay(server.GamePort);
        using var client = UdpClient.Standby(relay.Port);
        Assert.Null(await client.OutcomeAsync());
        Assert.True(relay.Answers > 0);

        client.Move(server.GamePort);
        client.Send([(byte)MessageKind.Leave], Delivery.Reliable);
        await Wait.UntilAsync(() => client.Denied == DenyReason.Left, "the goodbye without the relay");
    }

    [Fact]
    public async Task Who_makes_up_a_label_is_not_answered()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        using var relay = new FakeRelay(server.GamePort, "somebody else's long secret");
        using var client = UdpClient.Standby(relay.Port);

        await Wait.UntilAsync(() => server.Get<ServerMetrics>().PacketsDropped(DropReason.Forged) >= 2, "two drops");
        Assert.Equal(0, relay.Answers);
        Assert.False(client.IsConnected);
    }

    [Fact]
    public async Task Messages_that_no_client_sends_are_dropped_and_counted()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        using var client = new UdpClient(server.GamePort, UdpClient.Ticket());
        await client.OutcomeAsync();
        var metrics = server.Get<ServerMetrics>();

        client.Send([(byte)MessageKind.Snapshot, 1, 2], Delivery.Unreliable);
        client.Send([255], Delivery.Reliable);
        await Wait.UntilAsync(() => metrics.PacketsDropped(DropReason.UnknownKind) == 2, "two drops");

        client.Send(new byte[TransportLimits.ClientMessageBytesMax + 1], Delivery.Reliable);
        await Wait.UntilAsync(() => metrics.PacketsDropped(DropReason.TooLarge) == 1 && client.Denied == DenyReason.Malformed, "the end");
    }

    [Fact]
    public async Task A_flood_of_garbage_and_of_half_handshakes_leaves_nothing_and_does_not_stop_the_ticks()
    {
        await using var server = await TestServer.StartAsync();
        var (meter, metrics, connections) = (server.Get<TickMeter>(), server.Get<ServerMetrics>(), server.Get<ClientConnections>());
        await Wait.UntilAsync(() => meter.Ticks > 10, "the first ticks");
        using var client = UdpClient.Standby(server.GamePort);
        await client.OutcomeAsync();
        var random = new Random(1);
        var garbage = new byte[1400];
        var request = new byte[ConnectRequest.Size];
        new ConnectRequest(ProtocolLimits.Version, ConnectReason.Join, 1, Guid.NewGuid(), Guid.NewGuid(), new byte[200]).Write(request, default);
        var ticks = meter.Ticks;

        for (var i = 0; i < 20_000; i++)
        {
            random.NextBytes(garbage);
            garbage[0] = (byte)random.Next(7);
            // Half of it names the client that is there.
            garbage.AsSpan(1, 4).Clear();
            garbage[1] = (byte)(i % 2);
            client.SendDatagram(garbage.AsSpan(0, random.Next(0, garbage.Length)));
            client.SendDatagram(request);
        }

        await Wait.UntilAsync(() => meter.Ticks > ticks + 45, "more ticks");
        Assert.Null(server.Get<TickLoop>().Failure);
        Assert.Equal(1, connections.Count);
        Assert.True(client.IsConnected);
        Assert.All(
            new[] { DropReason.Malformed, DropReason.Forged, DropReason.Unconnected, DropReason.TooLarge },
            reason => Assert.True(metrics.PacketsDropped(reason) > 0, reason.ToString()));

        using var next = UdpClient.Standby(server.GamePort, player: 78);
        Assert.Null(await next.OutcomeAsync());
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task Who_comes_in_and_says_no_more_is_gone_after_five_seconds()
    {
        await using var server = await TestServer.StartAsync();
        var clients = Enumerable.Range(100, 20).Select(player => UdpClient.Standby(server.GamePort, player)).ToArray();
        foreach (var client in clients)
            Assert.Null(await client.OutcomeAsync());
        await Wait.UntilAsync(() => server.Get<ClientConnections>().Count == 20, "all of them");

        foreach (var client in clients)
            client.Dispose();

        await Wait.UntilAsync(() => server.Get<ClientConnections>().Count == 0, "their end");
    }

    [Fact]
    public async Task A_client_that_sends_too_fast_fills_its_own_share_only_and_loses_nothing_reliable()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        using var greedy = new UdpClient(server.GamePort, UdpClient.Ticket());
        await greedy.OutcomeAsync();

        for (var i = 0; i < 200; i++)
            greedy.Send([(byte)MessageKind.Input, 0], Delivery.Reliable);
        await Wait.UntilAsync(() => server.Get<ServerMetrics>().PacketsDropped(DropReason.ClientTooFast) > 0, "a datagram to be dropped");

        // What a single datagram held over the limit is all that there may be.
        Assert.InRange(
            server.Get<ClientConnections>().Waiting, ConnectionLimits.MessagesQueuedPerClientMax,
            ConnectionLimits.MessagesQueuedPerClientMax + TransportLimits.ReliableWindow);
    }

    private sealed class WrongClock(int secondsAhead) : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddSeconds(secondsAhead);
    }
}
