using System.Net;
using System.Net.Sockets;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.GameServer.Connections;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Connections;

public sealed class NativeSocketTests
{
    [Theory]
    [InlineData(true, 1)]
    [InlineData(true, ClientSender.MessagesOnTickMax + 4)]
    [InlineData(false, 2)]
    public async Task Clients_are_served_whichever_thread_receives_and_sends(bool batches, int count)
    {
        await using var server = await TestServer.StartAsync(settings: [$"--Endpoints:BatchDatagrams={batches}"]);
        await server.Get<TickLoop>().Warm;
        var clients = Enumerable.Range(100, count).Select(player => UdpClient.Standby(server.GamePort, player)).ToArray();
        foreach (var client in clients)
            Assert.Null(await client.OutcomeAsync());

        foreach (var client in clients)
            client.Send([(byte)MessageKind.Leave], Delivery.Reliable);

        foreach (var client in clients)
        {
            await Wait.UntilAsync(() => client.Denied is not null, "the goodbye");
            client.Dispose();
            Assert.Equal(DenyReason.Left, client.Denied);
        }
    }

    [Fact]
    public async Task Clients_are_served_after_the_tick_has_stalled()
    {
        await using var server = await TestServer.StartAsync();
        await server.Get<TickLoop>().Warm;
        using var first = UdpClient.Standby(server.GamePort);
        Assert.Null(await first.OutcomeAsync());

        await server.Get<TickLoop>().StopAsync(CancellationToken.None);

        using var second = UdpClient.Standby(server.GamePort, player: 78);
        Assert.Null(await second.OutcomeAsync());
        second.Send([(byte)MessageKind.Leave], Delivery.Reliable);
        await Wait.UntilAsync(() => server.Get<ClientConnections>().Waiting > 0, "the message to wait for the tick");
    }

    [Fact]
    public async Task A_batch_does_not_leave_after_the_earliest_of_its_deadlines()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        var metrics = server.Get<ServerMetrics>();
        using var socket = new NativeSocket(new EndpointOptions { Host = "127.0.0.1" }, new RelaySeal(TestServer.TicketSecret), metrics);
        Assert.SkipUnless(socket.IsBatched, "Only 64-bit Linux has batches.");
        using var client = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        client.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var route = socket.RouteTo(NetworkAddress.From(client.LocalEndPoint!.Serialize()));

        socket.Send([1], route, deadline: MonotonicClock.NowMicroseconds);
        socket.Send([2], route);
        socket.Flush();
        socket.Send([3], route);
        socket.Flush();

        var received = new byte[1];
        await client.ReceiveAsync(received);
        Assert.Equal(((byte)3, 2L), (received[0], metrics.PacketsDropped(DropReason.PermissionGone)));
    }
}
