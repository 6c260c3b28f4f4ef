using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.GameServer.Tests.Mesh;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Storage;

/// <summary>Rule L3, with a real database.</summary>
public sealed class LeaseProlongingTests(WorldDatabase world) : IClassFixture<WorldDatabase>
{
    [Fact]
    public async Task Without_a_leader_the_database_prolongs_until_somebody_else_holds_the_fence()
    {
        await world.ExecuteAsync("DELETE FROM region_fences");
        await using var coordinator = await OneHandCoordinator.StartAsync();
        await using var server = await TestServer.StartAsync(coordinators: [coordinator.Address], database: world.ConnectionString);
        var simulation = server.Get<Simulation.Simulation>();
        await Wait.UntilAsync(() => simulation.Status.Regions.Any(region => region.Acting), "permission");

        coordinator.Leads = false;
        await Task.Delay(TimeSpan.FromSeconds(3));
        await Wait.UntilAsync(() => simulation.Status.Regions.Single().Acting, "permission from the database, since the coordinator's is over");

        await world.ExecuteAsync($"UPDATE region_fences SET epoch = 2, incarnation = '{Guid.NewGuid()}'");
        await Wait.UntilAsync(() => simulation.Status.Regions.All(region => region is { Acting: false, WasGranted: false }), "the end of it, for good");
    }

    [Fact]
    public async Task Only_exactly_ones_own_row_grants_and_only_a_later_one_refuses()
    {
        var (me, other) = (Guid.NewGuid(), Guid.NewGuid());
        var regions = Enumerable.Range(0, 5).Select(i => new RegionId(0, 100 + i, 0, 0)).ToArray();
        foreach (var (region, epoch, holder) in new[] { (regions[0], 7, me), (regions[1], 6, me), (regions[2], 7, other), (regions[3], 8, me) })
            await world.ExecuteAsync($"INSERT INTO region_fences VALUES ({(long)region.Packed}, {epoch}, '{holder}', now())");

        var answers = await new FenceTable(world.Source, me).AskAsync([.. regions.Select(region => (region, 7ul))], default);

        Assert.Equal([LeaseAnswer.Granted, LeaseAnswer.NotYet, LeaseAnswer.Refused, LeaseAnswer.Refused, LeaseAnswer.NotYet], answers);
    }
}
