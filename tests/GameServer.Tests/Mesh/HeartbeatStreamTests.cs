using Grpc.Core;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Testing;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Tests.Mesh;

public sealed class HeartbeatStreamTests
{

    [Fact]
    public async Task Heartbeats_share_one_stream()
    {
        await using var coordinator = await OneHandCoordinator.StartAsync();
        using var channel = MeshChannel.Create(coordinator.Address, TestServer.MeshSecret);
        var stream = await RegisterAsync(channel);

        for (var request = 1ul; request <= 5; request++)
            Assert.Equal(request, (await stream.SendAsync(new() { Request = request }, Wait.Limit, default)).Request);

        Assert.Equal((1, 5), (coordinator.Streams, coordinator.HeartbeatCount));
    }

    [Fact]
    public async Task The_reply_to_a_heartbeat_that_timed_out_is_never_taken_for_the_next_one()
    {
        await using var coordinator = await OneHandCoordinator.StartAsync();
        using var channel = MeshChannel.Create(coordinator.Address, TestServer.MeshSecret);
        var stream = await RegisterAsync(channel);
        await stream.SendAsync(new() { Request = 1 }, Wait.Limit, default);

        coordinator.Delay = Wait.Limit;
        var late = await Assert.ThrowsAsync<RpcException>(() => stream.SendAsync(new() { Request = 2 }, TimeSpan.FromMilliseconds(50), default));
        coordinator.Delay = TimeSpan.Zero;

        Assert.Equal(StatusCode.DeadlineExceeded, late.StatusCode);
        Assert.Equal(3ul, (await stream.SendAsync(new() { Request = 3 }, Wait.Limit, default)).Request);
    }

    [Fact]
    public async Task A_peer_that_is_stopping_ends_the_idle_stream_and_still_answers()
    {
        await using var coordinator = await OneHandCoordinator.StartAsync();
        using var channel = MeshChannel.Create(coordinator.Address, TestServer.MeshSecret);
        var stream = await RegisterAsync(channel);
        await stream.SendAsync(new() { Request = 1 }, Wait.Limit, default);

        await coordinator.Stopping.CancelAsync();
        await Wait.UntilAsync(() => coordinator.StreamsEnded == 1, "the stream to end");

        Assert.Equal(2ul, (await stream.SendAsync(new() { Request = 2 }, Wait.Limit, default)).Request);
        Assert.Equal((2, 2), (coordinator.Streams, coordinator.HeartbeatCount));
    }

    private static async Task<CallStream<Wire.HeartbeatRequest, Wire.HeartbeatReply>> RegisterAsync(ChannelBase channel)
    {
        var client = new Wire.MeshCoordinator.MeshCoordinatorClient(channel);
        await client.RegisterAsync(new());
        return new(client.Heartbeats, client.HeartbeatAsync);
    }
}
