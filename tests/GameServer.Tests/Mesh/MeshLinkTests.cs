using System.Net;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.GameServer.Tests.Storage;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Mesh;

public sealed class MeshLinkTests(WorldDatabase world) : IClassFixture<WorldDatabase>
{
    [Fact]
    [Trait("Tier", "2")]
    public async Task A_server_with_permission_and_tables_is_ready_and_leaves_cleanly()
    {
        await using var coordinator = await OneHandCoordinator.StartAsync();
        await using var server = await StartAsync(coordinator.Address);
        using var http = new HttpClient { BaseAddress = server.Http };

        await Wait.UntilAsync(async () => (await http.GetAsync("/ready")).StatusCode == HttpStatusCode.OK, "readiness");
        await Wait.UntilAsync(() => server.Get<Simulation.Simulation>().Status.Regions.Single().Acting, "the lease");
        await server.StopAsync();

        var release = coordinator.Releases[^1];
        Assert.True(release.Leaving);
        Assert.Equal((OneHandCoordinator.Region.Packed, 1ul), release.Regions.Select(pair => (pair.Region, pair.Epoch)).Single());
        Assert.Null(server.Get<TickLoop>().Failure);
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task A_server_that_stops_waits_until_its_regions_are_moved_away_and_have_other_backups()
    {
        await using var coordinator = await OneHandCoordinator.StartAsync();
        (coordinator.OtherServer, coordinator.KeepsAsBackup) = ("game-server-9", true);
        await using var server = await StartAsync(coordinator.Address);
        await Wait.UntilAsync(() => server.Get<Simulation.Simulation>().Status.Regions.Any(region => region.Acting), "permission");

        var (stopping, heartbeats) = (server.StopAsync(), coordinator.HeartbeatCount);
        await Wait.UntilAsync(() => coordinator.HeartbeatCount > heartbeats + 15, "it stays as the backup");
        coordinator.KeepsAsBackup = false;
        await stopping;

        Assert.True(coordinator.LastHeartbeat.Draining);
        Assert.Empty(coordinator.Releases[^1].Regions);
        Assert.Equal(3ul, server.Get<MeshInbox>().Map.Revision);
    }

    [Fact]
    public async Task A_server_whose_incarnation_was_replaced_stops_so_that_it_is_restarted()
    {
        await using var coordinator = await OneHandCoordinator.StartAsync();
        await using var server = await StartAsync(coordinator.Address);
        await Wait.UntilAsync(() => coordinator.HeartbeatCount > 0, "a heartbeat");

        (coordinator.Retires, coordinator.Forgets) = (true, true);

        await Wait.UntilAsync(() => server.Lifetime.ApplicationStopping.IsCancellationRequested, "the stop");
        Assert.True(server.Get<ServerNode>().IsRetired);
    }

    [Fact]
    public async Task The_leader_is_found_by_the_hint_of_another_coordinator_and_again_when_it_changes()
    {
        await using var a = await OneHandCoordinator.StartAsync();
        await using var b = await OneHandCoordinator.StartAsync();
        (a.Leads, a.LeaderAddress) = (false, b.Address);
        await using var server = await TestServer.StartAsync(
            coordinators: [$"https://127.0.0.1:{FreePorts.Next()}", a.Address, b.Address]);

        await Wait.UntilAsync(() => b.HeartbeatCount > 5, "heartbeats at b");
        Assert.Equal(0, a.HeartbeatCount);
        (a.Leads, b.Leads, b.LeaderAddress) = (true, false, a.Address);

        await Wait.UntilAsync(() => a.Registrations > 0 && a.HeartbeatCount > 5, "heartbeats at a");
    }

    [Fact]
    public async Task A_server_goes_on_when_its_leader_dies_and_registers_where_it_is_unknown()
    {
        var a = await OneHandCoordinator.StartAsync();
        await using var b = await OneHandCoordinator.StartAsync();
        (b.Leads, b.LeaderAddress) = (false, a.Address);
        await using var server = await StartAsync(a.Address, b.Address);
        await Wait.UntilAsync(() => server.Get<Simulation.Simulation>().Status.Regions.Any(region => region.Acting), "permission");

        await a.DisposeAsync();
        b.Leads = true;

        await Wait.UntilAsync(() => b.Registrations > 0 && b.HeartbeatCount > 5, "heartbeats at b");
        await Wait.UntilAsync(() => server.Get<Simulation.Simulation>().Status.Regions.Single().Acting, "the lease");
    }

    [Fact]
    public async Task A_server_that_cannot_read_what_is_new_keeps_its_map_and_asks_for_everything()
    {
        await using var coordinator = await OneHandCoordinator.StartAsync();
        await using var server = await TestServer.StartAsync(coordinators: [coordinator.Address]);
        await Wait.UntilAsync(() => coordinator.HeartbeatCount > 0 && coordinator.LastHeartbeat.MapRevision == 1, "the map");

        coordinator.Confuses = true;
        await Wait.UntilAsync(() => coordinator.LastHeartbeat.MapRevision == 0, "a request for everything");
        Assert.NotNull(server.Get<MeshInbox>().Map.Region(OneHandCoordinator.Region));
        coordinator.Confuses = false;

        await Wait.UntilAsync(() => coordinator.LastHeartbeat.MapRevision == 1, "the map was read again");
    }

    [Fact]
    public async Task A_leader_that_forgot_the_server_gets_it_registered_again()
    {
        await using var coordinator = await OneHandCoordinator.StartAsync();
        await using var server = await TestServer.StartAsync(coordinators: [coordinator.Address]);
        await Wait.UntilAsync(() => coordinator.HeartbeatCount > 3, "heartbeats");

        // A first call that is slow is repeated, so there may have been several registrations.
        var before = coordinator.Registrations;
        coordinator.Forgets = true;

        await Wait.UntilAsync(() => coordinator.Registrations > before && server.Get<ServerNode>().IsRegistered, "another registration");
    }

    [Fact]
    public async Task A_released_region_is_told_to_the_leader_until_it_takes_it()
    {
        await using var coordinator = await OneHandCoordinator.StartAsync();
        await using var server = await TestServer.StartAsync(coordinators: [coordinator.Address]);
        await Wait.UntilAsync(() => coordinator.HeartbeatCount > 3, "heartbeats");
        coordinator.Leads = false;

        server.Get<RegionReleases>().TryAdd(new ReleaseRegion(OneHandCoordinator.Region, 1));
        await Wait.UntilAsync(() => coordinator.ReleasesRefused > 0, "a refused release");
        coordinator.Leads = true;

        await Wait.UntilAsync(() => coordinator.Releases.Count > 0, "the release");
        await Wait.UntilAsync(() => server.Get<RegionReleases>().Pending().Length == 0, "nothing to release");
        Assert.False(coordinator.Releases[0].Leaving);
    }

    /// <summary>A server with a database, from which a region without a backup has its ground. No other server of these tests has had the region.</summary>
    private async Task<TestServer> StartAsync(params string[] coordinators)
    {
        await world.ExecuteAsync("DELETE FROM region_fences");
        return await TestServer.StartAsync(
            coordinators: coordinators, database: world.ConnectionString, settings: ["--Mesh:DrainingMax=00:03:00"]);
    }
}
