using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.GameServer.Tests.Mesh;
using PlanetarySurvival.GameServer.Tests.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Runtime;

public sealed class StatusWatchTests(WorldDatabase world) : IClassFixture<WorldDatabase>
{
    [Fact]
    public async Task A_watcher_hears_of_a_closed_region_without_its_timer()
    {
        await world.ExecuteAsync(
            $"INSERT INTO region_journals (region, epoch, number, server, journal) VALUES ({OneHandCoordinator.Region.Packed}, 1, 9, 'game-server-7', 2)");
        await using var coordinator = await OneHandCoordinator.StartAsync();
        coordinator.Leads = false;
        await using var server = await TestServer.StartAsync(
            coordinators: [coordinator.Address], database: world.ConnectionString,
            configure: services => services.AddSingleton(all => new StatusWatch(all.GetRequiredService<Simulation.Simulation>(), new FakeTimeProvider())));
        using var end = new CancellationTokenSource();
        await using var statuses = server.Get<StatusWatch>().WatchAsync(end.Token).GetAsyncEnumerator();
        Assert.True(await statuses.MoveNextAsync());
        var next = statuses.MoveNextAsync().AsTask();
        Assert.False(next.IsCompleted);

        coordinator.Leads = true;

        try
        {
            await Wait.UntilAsync(() => next.IsCompleted, "the watcher to be woken");
        }
        finally
        {
            await end.CancelAsync();
            await next;
        }

        Assert.False(await statuses.MoveNextAsync());
    }
}
