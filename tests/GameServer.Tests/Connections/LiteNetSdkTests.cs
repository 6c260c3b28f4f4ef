using System.Net;
using System.Net.Sockets;
using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Connections;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.GameServer.Connections;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Connections;

/// <summary>The SDK's end of the LiteNetLib transport, against a real server.</summary>
public class LiteNetSdkTests
{
    [Fact]
    public async Task The_SDK_skips_a_dead_address_and_leaves_a_flow_that_a_load_balancer_has_pinned_to_a_dead_relay()
    {
        await using var server = await TestServer.StartAsync();
        using var nobody = Open();
        using var balancer = Open();
        var (target, buffer) = (new IPEndPoint(IPAddress.Loopback, server.LiteNetLibPort), new byte[2048]);
        var (client, deadFlow, ended) = ((EndPoint?)null, (EndPoint?)null, (DenyReason?)null);
        using var connections = new ServerConnections(
            new GameClientOptions { Transport = GameTransport.LiteNetLib }, (_, _) => { }, (_, _, reason) => ended = reason);
        using var seal = new TicketSeal(TestServer.TicketSecret);
        var ticket = UdpClient.Ticket(standby: true);
        var place = new ServerPlace(server.Name, "", [new((IPEndPoint)nobody.LocalEndPoint!, null), new((IPEndPoint)balancer.LocalEndPoint!, null)]);

        var now = TimeSpan.Zero;
        var connection = connections.Connect(place, ConnectReason.Standby, seal.Seal(ticket), ticket.Secret, now);
        await RunUntilAsync(() => connection.Connected, "the connection");
        deadFlow = client;
        connection.Send([(byte)MessageKind.Leave], Delivery.Reliable);

        await RunUntilAsync(() => ended is not null, "the goodbye");
        Assert.Equal(DenyReason.Left, ended);
        Assert.NotEqual(deadFlow, client);

        Task RunUntilAsync(Func<bool> condition, string what) => Wait.UntilAsync(
            () =>
            {
                // The client's clock runs fast only while it cannot be answered, so a slow machine causes no time-outs.
                now += TimeSpan.FromMilliseconds(connection.Way == place.Ways[0] || Equals(client, deadFlow) ? 250 : 10);
                connections.Receive(now);
                connections.Update(now);
                for (EndPoint from = target; balancer.Poll(0, SelectMode.SelectRead);)
                {
                    var length = balancer.ReceiveFrom(buffer, ref from);
                    client = from.Equals(target) ? client : from;
                    if (!client!.Equals(deadFlow))
                        balancer.SendTo(buffer.AsSpan(0, length), from.Equals(target) ? client : target);
                }

                return condition();
            },
            what);
    }

    [Fact]
    public async Task A_client_that_sends_input_runs_gets_receipts_for_its_congestion_control()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        var messages = 0;
        using var connections = new ServerConnections(
            new GameClientOptions { Transport = GameTransport.LiteNetLib }, (_, message) => messages += message is [_] ? 0 : 1, (_, _, _) => { });
        using var seal = new TicketSeal(TestServer.TicketSecret);
        var ticket = UdpClient.Ticket(standby: true);
        var place = new ServerPlace(server.Name, "", [new(new IPEndPoint(IPAddress.Loopback, server.LiteNetLibPort), null)]);
        var (now, clients) = (TimeSpan.Zero, server.Get<ClientConnections>());
        var connection = connections.Connect(place, ConnectReason.Standby, seal.Seal(ticket), ticket.Secret, now);

        await Wait.UntilAsync(
            () =>
            {
                // The wait's own limit ends before any time-out on this clock.
                now += TimeSpan.FromMilliseconds(1);
                connections.Receive(now);
                connection.Send([(byte)MessageKind.InputRun], Delivery.Unreliable);
                connections.Update(now);
                clients.Send(1, [(byte)MessageKind.Snapshot], Delivery.Unreliable);
                clients.Flush();
                return connection.Control!.RoundTripMicros > 0;
            },
            "a round trip from a receipt");

        // The transport keeps the receipts to itself.
        Assert.Equal(0, messages);
    }

    [Fact]
    public async Task An_idle_connection_moves_to_the_next_relay_at_the_first_attempt_despite_packet_loss()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        using var first = Open();
        using var second = Open();
        var (target, buffer) = (new IPEndPoint(IPAddress.Loopback, server.LiteNetLibPort), new byte[2048]);
        using var connections = new ServerConnections(new GameClientOptions { Transport = GameTransport.LiteNetLib }, (_, _) => { }, (_, _, _) => { });
        using var seal = new TicketSeal(TestServer.TicketSecret);
        var ticket = UdpClient.Ticket(standby: true);
        var place = new ServerPlace(server.Name, "", [new((IPEndPoint)first.LocalEndPoint!, null), new((IPEndPoint)second.LocalEndPoint!, null)]);
        var (now, client) = (TimeSpan.Zero, (EndPoint?)null);
        var connection = connections.Connect(place, ConnectReason.Standby, seal.Seal(ticket), ticket.Secret, now);
        await RelayUntilAsync(first, losses: 0, () => connection.Connected);

        while (connection.Way == place.Ways[0] && connections.Open.Count > 0)
            Step(50);
        var movedAt = now;
        await RelayUntilAsync(second, losses: 2, () => connection.SignOfLifeAt > movedAt || connection.Way == place.Ways[0]);

        Assert.Same(place.Ways[1], connection.Way);

        void Step(int milliseconds)
        {
            now += TimeSpan.FromMilliseconds(milliseconds);
            connections.Receive(now);
            connections.Update(now);
        }

        Task RelayUntilAsync(Socket relay, int losses, Func<bool> condition)
        {
            var awaitsServer = false;
            return Wait.UntilAsync(
                () =>
                {
                    for (EndPoint from = target; relay.Poll(0, SelectMode.SelectRead);)
                    {
                        var length = relay.ReceiveFrom(buffer, ref from);
                        if (losses-- > 0)
                            continue;

                        awaitsServer = !from.Equals(target);
                        client = awaitsServer ? from : client;
                        relay.SendTo(buffer.AsSpan(0, length), awaitsServer ? target : client!);
                    }

                    // The client's clock almost stops until the server answers, so a slow machine causes no time-outs.
                    Step(awaitsServer ? 1 : 25);
                    return condition();
                },
                "an answer through the relay");
        }
    }

    private static Socket Open()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return socket;
    }
}
