using System.Net;
using System.Net.Sockets;
using LiteNetLib;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.GameServer.Connections;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Connections;

public class LiteNetTests
{
    private static readonly byte[] Leave = [(byte)MessageKind.Leave];

    [Fact]
    public async Task A_ticket_is_good_once_on_both_transports_together_and_a_bad_one_is_refused_with_its_reason()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        var ticket = UdpClient.Ticket(standby: true);
        using var first = new LiteNetClient(server.LiteNetLibPort, ticket);
        Assert.Null(await first.OutcomeAsync());

        using var again = new LiteNetClient(server.LiteNetLibPort, ticket);
        using var native = new UdpClient(server.GamePort, ticket, ConnectReason.Standby);
        using var forged = new LiteNetClient(server.LiteNetLibPort, UdpClient.Ticket(), "somebody else's long secret");
        using var expired = new LiteNetClient(server.LiteNetLibPort, UdpClient.Ticket(lifetime: TimeSpan.FromSeconds(-1)));

        Assert.Equal(
            [DenyReason.TicketUsed, DenyReason.TicketUsed, DenyReason.TicketInvalid, DenyReason.TicketExpired],
            await Task.WhenAll(again.OutcomeAsync(), native.OutcomeAsync(), forged.OutcomeAsync(), expired.OutcomeAsync()));
        Assert.Equal(1, server.Get<ClientConnections>().Count);
    }

    [Fact]
    public async Task Messages_of_the_largest_sizes_arrive_on_their_channels_and_an_offer_names_the_LiteNetLib_port()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        using var relay = new FakeRelay(server.LiteNetLibPort);
        using var client = LiteNetClient.Standby(relay.Port);
        var connections = server.Get<ClientConnections>();
        await Wait.UntilAsync(() => connections.Count == 1, "the connection");
        await client.OutcomeAsync();
        var bytes = new byte[TransportLimits.ServerMessageBytesMax];
        new Random(1).NextBytes(bytes);

        connections.Send(1, bytes, Delivery.Bulk);
        connections.Offer(new OfferStandby(1, new PlayerId(77), 1, "Ada", "game-server-1", "10.0.0.2", 7777));
        await Wait.UntilAsync(
            () =>
            {
                connections.Send(1, bytes.AsSpan(0, ProtocolLimits.DatagramBytesMax), Delivery.Unreliable);
                connections.Flush();
                return client.Received.DistinctBy(received => (received.Channel, received.Method)).Count() == 3;
            },
            "a message of each kind");

        Assert.Equal(bytes, client.Received.Single(received => received is (_, 1, DeliveryMethod.ReliableOrdered)).Message);
        Assert.Equal(bytes[..ProtocolLimits.DatagramBytesMax], client.Received.First(received => received.Method == DeliveryMethod.Unreliable).Message);
        Assert.True(StandbyOffer.TryRead(client.Received.Single(received => received is (_, 0, DeliveryMethod.ReliableOrdered)).Message, out var offer));
        Assert.Equal(7777 + TestServer.LiteNetLibOffset, offer.Port);
    }

    [Fact]
    public async Task A_client_may_come_through_a_relay_and_go_on_without_it()
    {
        await using var server = await TestServer.StartAsync();
        var relay = new FakeRelay(server.LiteNetLibPort);
        using var client = LiteNetClient.Standby(relay.Port);
        using (relay)
            Assert.Null(await client.OutcomeAsync());

        client.Port = server.LiteNetLibPort;
        client.Peer.Send(Leave, DeliveryMethod.ReliableOrdered);

        await Wait.UntilAsync(() => client.Denied == DenyReason.Left, "the goodbye without the relay");
    }

    [Fact]
    public async Task Recorded_datagrams_are_unreadable_and_have_no_effect_when_replayed_or_changed()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        var (metrics, connections) = (server.Get<ServerMetrics>(), server.Get<ClientConnections>());
        using var client = LiteNetClient.Standby(server.LiteNetLibPort);
        await client.OutcomeAsync();
        byte[] message = [(byte)MessageKind.Say, .. "a secret between players"u8];
        client.Peer.Send(message, DeliveryMethod.ReliableOrdered);
        await Wait.UntilAsync(() => connections.Waiting == 2, "the connection and its message");
        var recorded = client.Sent.Where(datagram => datagram[0] != (byte)DatagramKind.Request).ToArray();

        // A datagram is recorded just before it leaves, and no copy may overtake it.
        client.Peer.Send(Leave, DeliveryMethod.ReliableOrdered);
        await Wait.UntilAsync(() => connections.Waiting == 3, "a later message");

        using var stranger = Open(server.LiteNetLibPort);
        foreach (var datagram in recorded)
        {
            Assert.Equal(-1, datagram.AsSpan().IndexOf(message));
            stranger.Send(datagram);
            datagram[7]++; // a sequence number that is still unused
            stranger.Send(datagram);
        }

        await Wait.UntilAsync(() => metrics.PacketsDropped(DropReason.Forged) == recorded.Length, "the changed datagrams to be dropped");
        Assert.Equal((recorded.Length, 3, 0), (metrics.PacketsDropped(DropReason.Repeated), connections.Waiting, stranger.Available));
    }

    [Fact(Timeout = 180_000)]
    public async Task An_address_that_returns_no_cookie_is_not_admitted_and_gets_less_than_it_sent()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        using var tap = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        tap.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        using var client = LiteNetClient.Standby(((IPEndPoint)tap.LocalEndPoint!).Port);
        using var victim = Open(server.LiteNetLibPort);
        var (buffer, connections) = (new byte[2048], server.Get<ClientConnections>());
        var request = await tap.ReceiveFromAsync(buffer, new IPEndPoint(IPAddress.Any, 0), TestContext.Current.CancellationToken);

        // The client's datagrams appear to come from the victim. The client learns the keys, but none of the cookies.
        var (sent, answered) = (0, 0);
        for (var cookies = 0; cookies < 3;)
        {
            while (victim.Available == 0)
                sent += victim.Send(buffer.AsSpan(0, await tap.ReceiveAsync(buffer, TestContext.Current.CancellationToken)));

            var length = await victim.ReceiveAsync(buffer, TestContext.Current.CancellationToken);
            answered += length;
            if (buffer[0] == (byte)DatagramKind.Accepted)
            {
                tap.SendTo(buffer.AsSpan(0, length), request.RemoteEndPoint);
                continue;
            }

            Assert.Equal(DatagramKind.LiteNetCookie, (DatagramKind)buffer[0]);
            cookies++;
        }

        Assert.InRange(answered, 1, sent);
        Assert.Equal((0, 0), (connections.Count, connections.Waiting));
    }

    [Fact]
    public async Task A_message_over_the_limit_ends_the_connection()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        using var client = LiteNetClient.Standby(server.LiteNetLibPort);
        await client.OutcomeAsync();

        client.Peer.Send(new byte[TransportLimits.ClientMessageBytesMax + 1], DeliveryMethod.ReliableOrdered);

        await Wait.UntilAsync(() => client.Denied == DenyReason.Malformed, "the end");
    }

    [Fact]
    public async Task A_client_cannot_fill_the_queue_of_all_clients_with_one_window_of_tiny_messages()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        using var client = LiteNetClient.Standby(server.LiteNetLibPort);
        await client.OutcomeAsync();

        // The others wait in the ordered channel until the first message arrives.
        client.Loses = [.. Enumerable.Repeat((byte)MessageKind.Say, 900)];
        client.Peer.Send(client.Loses, DeliveryMethod.ReliableOrdered);
        for (var i = 0; i < ConnectionLimits.MessagesQueuedMax; i++)
            client.Peer.Send([(byte)MessageKind.Input], DeliveryMethod.ReliableOrdered);
        await Wait.UntilAsync(() => client.Sent.Sum(datagram => datagram.Length) > 3 * ConnectionLimits.MessagesQueuedMax, "the tiny messages to leave");
        client.Loses = null;

        await Wait.UntilAsync(() => client.Denied == DenyReason.Misconduct, "the end");
        Assert.Equal(0, server.Get<ServerMetrics>().PacketsDropped(DropReason.QueueFull));
    }

    [Fact]
    public async Task A_flood_leaves_no_state_and_clients_of_both_transports_go_on()
    {
        await using var server = await TestServer.StartAsync();
        var (metrics, connections) = (server.Get<ServerMetrics>(), server.Get<ClientConnections>());
        using var client = LiteNetClient.Standby(server.LiteNetLibPort);
        await client.OutcomeAsync();
        using var native = UdpClient.Standby(server.GamePort, player: 78);
        await native.OutcomeAsync();
        var (random, garbage, request) = (new Random(1), new byte[1500], new byte[ConnectRequest.Size]);
        new ConnectRequest(ProtocolLimits.Version, ConnectReason.Join, 1, Guid.NewGuid(), default, new byte[200]).Write(request, default);

        using var stranger = Open(server.LiteNetLibPort);
        for (var i = 0; i < 20_000; i++)
        {
            // A third of it names each client that is there.
            random.NextBytes(garbage);
            garbage[0] = (byte)random.Next(20);
            BitConverter.TryWriteBytes(garbage.AsSpan(1), i % 3);
            stranger.Send(garbage.AsSpan(0, i % 100 == 0 ? 0 : random.Next(garbage.Length)));
            stranger.Send(request);
        }

        using var next = LiteNetClient.Standby(server.LiteNetLibPort, player: 79);
        Assert.Null(await next.OutcomeAsync());
        await Wait.UntilAsync(() => connections.Count == 3, "the three clients");
        Assert.All(
            new[] { DropReason.Malformed, DropReason.Forged, DropReason.Unconnected, DropReason.TooLarge },
            reason => Assert.True(metrics.PacketsDropped(reason) > 0, reason.ToString()));
        client.Peer.Send(Leave, DeliveryMethod.ReliableOrdered);
        native.Send(Leave, Delivery.Reliable);
        await Wait.UntilAsync(() => (client.Denied, native.Denied) == (DenyReason.Left, DenyReason.Left), "both goodbyes");
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task A_client_that_goes_silent_is_dropped()
    {
        await using var server = await TestServer.StartAsync();
        var connections = server.Get<ClientConnections>();
        using (LiteNetClient.Standby(server.LiteNetLibPort))
            await Wait.UntilAsync(() => connections.Count == 1, "the connection");

        await Wait.UntilAsync(() => connections.Count == 0, "its end");
    }

    [Fact]
    public async Task A_port_that_is_taken_stops_the_start_with_a_message_that_names_the_setting()
    {
        var ports = new TestServer.Ports();
        using var taken = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        taken.Bind(new IPEndPoint(IPAddress.Loopback, ports.Game + TestServer.LiteNetLibOffset));

        var failure = await Assert.ThrowsAsync<InvalidOperationException>(() => TestServer.StartAsync(ticks: false, ports: ports));

        Assert.Contains("Endpoints:LiteNetLibOffset", failure.Message, StringComparison.Ordinal);
    }

    private static Socket Open(int port)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        socket.Connect(IPAddress.Loopback, port);
        return socket;
    }
}
