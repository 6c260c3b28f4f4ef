using LiteNetLib;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.GameServer.Connections;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Connections;

/// <summary>The tick stalls until the queue that all clients share is full.</summary>
public class FullInboxTests
{
    private static readonly byte[] Leave = [(byte)MessageKind.Leave];

    [Fact]
    [Trait("Tier", "2")]
    public async Task A_reliable_native_message_arrives_after_the_stall()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        using var client = UdpClient.Standby(server.GamePort);
        Assert.Null(await client.OutcomeAsync());

        await AssertLogoutArrivesAsync(server, message => client.Send(message, Delivery.Reliable));
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task A_reliable_LiteNetLib_message_arrives_after_the_stall()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        using var client = LiteNetClient.Standby(server.LiteNetLibPort);
        Assert.Null(await client.OutcomeAsync());

        await AssertLogoutArrivesAsync(server, message => client.Peer.Send(message, DeliveryMethod.ReliableOrdered));
    }

    private static async Task AssertLogoutArrivesAsync(TestServer server, Action<byte[]> send)
    {
        var (connections, metrics, simulation) = (server.Get<ClientConnections>(), server.Get<ServerMetrics>(), server.Get<Simulation.Simulation>());
        for (var player = 100; connections.Waiting < ConnectionLimits.MessagesQueuedMax; player++)
            await FillShareAsync(server, player);

        // Each client still gets one message in, which is its sign of life.
        send([(byte)MessageKind.Input]);
        await Wait.UntilAsync(() => connections.Waiting > ConnectionLimits.MessagesQueuedMax, "the first message to pass");

        var dropped = metrics.PacketsDropped(DropReason.QueueFull);
        send(Leave);
        await Wait.UntilAsync(() => metrics.PacketsDropped(DropReason.QueueFull) > dropped, "the full queue to refuse a datagram");

        await Wait.UntilAsync(HasLeft, "the logout to reach the simulation");

        bool HasLeft()
        {
            connections.DrainInto(simulation);
            return simulation.Output.Requests.Any(request => request is DisconnectClient { Reason: DenyReason.Left });
        }
    }

    private static async Task FillShareAsync(TestServer server, int player)
    {
        var connections = server.Get<ClientConnections>();
        using var client = UdpClient.Standby(server.GamePort, player);
        Assert.Null(await client.OutcomeAsync());

        var before = connections.Waiting;
        var count = Math.Min(ConnectionLimits.MessagesQueuedPerClientMax, ConnectionLimits.MessagesQueuedMax - before);
        for (var i = 0; i < count; i++)
            client.Send([(byte)MessageKind.Input], Delivery.Reliable);
        await Wait.UntilAsync(() => connections.Waiting >= before + count, "the client's messages");
    }
}
