using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Tests.Mesh;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Storage;

/// <summary>A server that starts on the world of an earlier release, or among its processes.</summary>
public sealed class UpgradeTests(WorldDatabase world) : IClassFixture<WorldDatabase>
{
    private const string Step = "Stop all gateways, game servers and coordinators, make a backup";

    [Fact]
    public async Task One_coordinator_of_an_earlier_release_stops_the_server_before_it_changes_the_world()
    {
        await StoreAsync(format: 3);
        await world.ExecuteAsync("DELETE FROM schema_migration WHERE number = 19");
        await using var upgraded = await OneHandCoordinator.StartAsync();
        await using var earlier = await OneHandCoordinator.StartAsync(isOfEarlierRelease: true);

        await using var server = await StartAsync(upgraded.Address, earlier.Address);

        await Wait.UntilAsync(() => server.Lifetime.ApplicationStopping.IsCancellationRequested, "the server stops");
        var refusal = Assert.Single(server.Get<MigrationGate>().Conflicts);
        Assert.StartsWith($"The coordinator at {earlier.Address} runs another release", refusal, StringComparison.Ordinal);
        Assert.Contains(Step, refusal, StringComparison.Ordinal);
        Assert.Equal(3, await world.ScalarAsync<int>(WorldSettingsSql.Format));
        Assert.Equal(0, await world.ScalarAsync<long>("SELECT count(*) FROM schema_migration WHERE number = 19"));
    }

    [Fact]
    public async Task Without_a_coordinator_the_server_waits_until_another_one_has_raised_the_format()
    {
        await StoreAsync(format: 3);
        await using var waiting = await StartAsync($"https://127.0.0.1:{FreePorts.Next()}");
        await Wait.UntilAsync(() => waiting.Logs.Of("UpgradeCheck").Count > 0, "the server waits");
        Assert.False(waiting.Get<MigrationGate>().IsOpen);

        await using var coordinator = await OneHandCoordinator.StartAsync();
        await using var first = await StartAsync(coordinator.Address);

        await Wait.UntilAsync(() => waiting.Get<MigrationGate>().IsOpen, "the waiting server opens the world");
        Assert.Equal(4, await world.ScalarAsync<int>(WorldSettingsSql.Format));
    }

    [Fact]
    public async Task In_a_raised_world_the_server_names_the_step_and_does_not_register_with_an_earlier_release()
    {
        await StoreAsync(format: 4);
        await using var earlier = await OneHandCoordinator.StartAsync(isOfEarlierRelease: true);

        await using var server = await TestServer.StartAsync(
            coordinators: [earlier.Address], database: world.ConnectionString, settings: ["--Planet:Seed=7"]);

        await Wait.UntilAsync(() => server.Logs.Of(nameof(MeshLink)).Any(line => line.Text.Contains(Step)), "the step is logged");
        Assert.False(server.Get<ServerNode>().IsRegistered);
    }

    private Task StoreAsync(int format) =>
        world.ExecuteAsync($"DELETE FROM world_settings; INSERT INTO world_settings VALUES (1, 7, 8000, 1, {format})");

    private Task<TestServer> StartAsync(params string[] coordinators) =>
        TestServer.StartAsync(ticks: false, coordinators: coordinators, database: world.ConnectionString, settings: ["--Planet:Seed=7"]);
}
