using System.Net;
using System.Net.Sockets;
using Grpc.Core;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Testing;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Tests.Registration;

public sealed class MeshChannelTests
{
    private static readonly TimeSpan BetweenHeartbeats = TimeSpan.FromMilliseconds(100);

    [Fact]
    [Trait("Tier", "2")]
    public async Task After_a_long_outage_a_channel_reconnects_within_fewer_heartbeats_than_make_a_server_suspect()
    {
        var port = FreePorts.Next();
        using var channel = MeshChannel.Create($"https://127.0.0.1:{port}", CoordinatorCluster.Secret);
        var client = new Wire.MeshCoordinator.MeshCoordinatorClient(channel);

        // With gRPC's default backoff the fourth attempt is made after about 5 s and the fifth after 9 s.
        for (var i = 0; i < 60; i++)
            await MissHeartbeatAsync();
        using var listener = new TcpListener(IPAddress.Loopback, port);
        listener.Start();

        for (var missed = 0; !listener.Pending(); missed++)
        {
            Assert.InRange(missed, 0, 15);
            await MissHeartbeatAsync();
        }

        async Task MissHeartbeatAsync()
        {
            await Assert.ThrowsAsync<RpcException>(async () => await client.HeartbeatAsync(new(), deadline: DateTime.UtcNow + BetweenHeartbeats));
            await Task.Delay(BetweenHeartbeats);
        }
    }

    [Fact]
    public async Task A_deadline_grows_until_a_slow_peer_is_heard_and_returns_to_its_minimum_after_a_quick_answer()
    {
        var deadline = new GrowingDeadline(TimeSpan.FromHours(1), TimeSpan.FromHours(5));
        var hours = new List<double>();

        await CallAsync(Task.FromResult(0));
        for (var i = 0; i < 4; i++)
            await Assert.ThrowsAsync<RpcException>(() => CallAsync(Task.FromException<int>(new RpcException(new(StatusCode.DeadlineExceeded, "")))));
        await CallAsync(Task.FromResult(0));
        await CallAsync(Task.FromResult(0));

        Assert.Equal([5, 1, 2, 4, 5, 5, 1], hours);

        Task<int> CallAsync(Task<int> reply) => deadline.CallAsync(until =>
        {
            hours.Add(Math.Round((until - DateTime.UtcNow).TotalHours));
            return new AsyncUnaryCall<int>(reply, Task.FromResult(new Metadata()), () => default, () => [], () => { });
        });
    }
}
