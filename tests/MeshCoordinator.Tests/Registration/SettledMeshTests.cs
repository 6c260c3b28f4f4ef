using System.Net;
using Google.Protobuf;
using Grpc.Core;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Testing;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Tests.Registration;

/// <summary>Tests of real coordinators that change nothing, and so share one mesh.</summary>
public sealed class SettledMeshTests(SettledMeshTests.SharedMesh mesh) : IClassFixture<SettledMeshTests.SharedMesh>
{
    [Fact]
    public async Task Three_servers_share_the_spawn_regions_and_each_has_a_synced_backup_elsewhere()
    {
        var cluster = mesh.Cluster;

        var map = await CoordinatorProcessTests.SettledAsync(cluster, mesh.Servers);

        Assert.Equal(8, map.Regions.Count);
        Assert.All(map.Regions, region => Assert.NotEqual(region.Owner, region.Backup));
        Assert.Equal(3, map.Regions.Select(region => region.Owner).Distinct().Count());
    }

    [Fact]
    public async Task Callers_without_the_secret_are_turned_away_and_malformed_or_oversized_requests_are_named()
    {
        var cluster = mesh.Cluster;
        var leader = await cluster.LeaderAsync();

        using var stranger = MeshChannel.Create(cluster.GrpcAddress(leader), "the secret of another mesh");
        var refused = await Assert.ThrowsAsync<RpcException>(async () => await new Wire.MeshCoordinator.MeshCoordinatorClient(stranger).GetMapAsync(new()));
        Assert.True(refused.StatusCode is StatusCode.Unavailable or StatusCode.Internal);

        var malformed = await Assert.ThrowsAsync<RpcException>(
            async () => await cluster.Client(leader).HeartbeatAsync(new() { Server = "x", Incarnation = ByteString.CopyFromUtf8("short") }));
        Assert.Equal(StatusCode.InvalidArgument, malformed.StatusCode);

        var tooLarge = await Assert.ThrowsAsync<RpcException>(
            async () => await cluster.Client(leader).HeartbeatAsync(new() { Server = new string('x', 5_000_000) }));
        Assert.Equal(StatusCode.ResourceExhausted, tooLarge.StatusCode);
        await Wait.UntilAsync(async () => await cluster.TryGetMapAsync(leader) is not null, "the coordinator still answers");
    }

    [Fact]
    public async Task A_heartbeat_stream_answers_each_request_in_order_and_ends_with_its_caller()
    {
        using var call = mesh.Cluster.Client(await mesh.Cluster.LeaderAsync()).Heartbeats();
        var incarnation = ByteString.CopyFrom(Guid.NewGuid().ToByteArray());

        for (var request = 1ul; request <= 4; request++)
            await call.RequestStream.WriteAsync(new() { Server = "x", Incarnation = incarnation, Request = request, Urgent = request % 2 == 0 });
        await call.RequestStream.CompleteAsync();

        var replies = await call.ResponseStream.ReadAllAsync().ToArrayAsync();
        Assert.Equal([1ul, 2ul, 3ul, 4ul], replies.Select(reply => reply.Request));
    }

    [Fact]
    public async Task Every_coordinator_is_ready_and_shows_the_map_and_its_metrics()
    {
        var cluster = mesh.Cluster;
        await CoordinatorProcessTests.SettledAsync(cluster, mesh.Servers);

        using var http = new HttpClient();
        for (var i = 0; i < 3; i++)
        {
            var address = cluster.HttpAddress(i);
            await Wait.UntilAsync(async () => (await http.GetAsync(address + "/ready")).StatusCode == HttpStatusCode.OK, "the coordinator is ready");
            await Wait.UntilAsync(async () => (await http.GetStringAsync(address + "/v1/mesh/map")).Contains("\"0:0,4,0\""), "it has the map");
            var metrics = await http.GetStringAsync(address + "/metrics");
            foreach (var name in (string[])["coordinator_is_leader", "coordinator_term", "coordinator_commits_total",
                "coordinator_servers", "coordinator_regions"])
                Assert.Contains($"\n{name}{{}} ", metrics, StringComparison.Ordinal);
            await Wait.UntilAsync(
                async () => (await http.GetStringAsync(address + "/metrics")).Contains("\ndata_volume_free_bytes{} "), "the free space");
        }
    }

    public sealed class SharedMesh : IAsyncLifetime
    {
        private CoordinatorCluster? _cluster;

        internal CoordinatorCluster Cluster
        {
            get
            {
                PostgresServer.Require();
                return _cluster!;
            }
        }

        internal FakeGameServer[] Servers { get; private set; } = [];

        public async ValueTask InitializeAsync()
        {
            if (!PostgresServer.IsInstalled)
                return;

            _cluster = await CoordinatorCluster.StartAsync(await SharedPostgres.CreateDatabaseAsync());
            Servers = await CoordinatorProcessTests.StartServersAsync(Cluster);
        }

        public async ValueTask DisposeAsync()
        {
            await Task.WhenAll(Servers.Select(server => server.KillAsync()));
            if (_cluster is not null)
                await _cluster.DisposeAsync();
        }
    }
}
