using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Simulator;
using Rules;
using Xunit;

namespace Tests;

public sealed class PastureTests(ITestOutputHelper output)
{
    [Fact]
    public void The_game_survives_crashes_and_network_faults()
    {
        var simulator = MeshSimulator.For<Pasture>()
            .WithBot(x: -3, z: 20, Herd)
            .WithBot(x: 3, z: 22, Herd)
            .Always("no wool is lost or doubled", world => AllWool(world) == world.All<Fleece>().Sum(sheep => sheep.Value.Grown))
            .Always("no fleece outgrows its sheep", world => world.All<Fleece>().All(sheep => sheep.Value.Wool <= Sheep.WoolMax))
            .Sometimes("a sheep is shorn", world => world.Units("wool") > 0);

        output.WriteLine(simulator.Run(seeds: 10));
    }

    private static long AllWool(Census world) =>
        world.All<Fleece>().Sum(sheep => sheep.Value.Wool)
        + world.Pending<Wool>().Sum(wool => wool.Units)
        + world.Units("wool");

    // It walks to and fro over the region boundary at x = 0, and shears twice a second.
    private static PlayerInput Herd(Bot bot)
    {
        var input = bot.Towards(x: bot.Tick / 180 % 2 == 0 ? 4 : -4, z: 20);
        return bot.Tick % 45 == 0 && bot.Nearest("sheep") is { } sheep ? input with { Action = bot.Perform(new Shear(), sheep) } : input;
    }
}
