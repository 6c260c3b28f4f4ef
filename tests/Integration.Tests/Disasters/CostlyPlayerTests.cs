using PlanetarySurvival.Integration.Tests.Crashes;
using PlanetarySurvival.Testing;
using static PlanetarySurvival.FaultyServer.FaultyGame;

namespace PlanetarySurvival.Integration.Tests.Disasters;

/// <summary>Rule F9 on real processes, whose ticks are timed by real clocks.</summary>
[Collection("whole mesh")]
[Trait("Tier", "2")]
[Trait("Run", "Soak")]
public sealed class CostlyPlayerTests
{
    [Fact]
    public async Task The_others_move_away_from_a_player_who_costs_400_ms_a_second_and_no_server_is_excluded()
    {
        using var builds = new FaultyBuilds();
        await using var mesh = new MeshApplication { HasOneCoordinator = true, HasPlay = false, Lease = null, Customize = builds.Use };
        await mesh.InitializeAsync();
        await using var costly = await FaultyBuilds.EnterAsync(mesh, "costly", Spawn.At(200, 200));
        await using var first = await FaultyBuilds.EnterAsync(mesh, "first", Spawn.At(-200, 200));
        await using var second = await FaultyBuilds.EnterAsync(mesh, "second", Spawn.At(200, -200));
        await using var third = await FaultyBuilds.EnterAsync(mesh, "third", Spawn.At(-200, -200));
        await MeshMap.UntilAsync([mesh.CreateCoordinatorClient()], map => map is { IsSettled: true, ReadyServers: 3 }, Wait.Limit);

        // The first 30 s of a process do not count, and an exclusion would follow within 10 s.
        for (var action = 0; action < 60; action++)
        {
            costly.Read(client => client.Perform(new Provoke(Bug.Costly)));
            await Task.Delay(TimeSpan.FromSeconds(1));
        }

        var decisions = mesh.LoggedLines("mesh-coordinator").Where(line => line.Contains("HealingLog")).ToList();
        decisions.ForEach(line => TestContext.Current.TestOutputHelper?.WriteLine(line));
        Assert.DoesNotContain(decisions, line => line.Contains("Excluded the"));
        Assert.Contains(decisions, line => line.Contains("is costly on any server"));
        Assert.DoesNotContain(ServerOf(costly), new[] { first, second, third }.Select(ServerOf));
    }

    private static string ServerOf(Walker player) => player.Read(client => client.Server);
}
