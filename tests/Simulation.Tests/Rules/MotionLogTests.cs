using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples;

namespace PlanetarySurvival.Simulation.Tests.Rules;

public sealed class MotionLogTests
{
    [Fact]
    public void The_motion_of_players_and_walkers_is_logged_in_the_same_fifteen_ticks_a_second()
    {
        var game = GameDefinition.Of<Survival>();
        var crawlers = Enumerable.Range(7, 4).Select(id => GameRig.Entity(game, Crawlers.Type, (ulong)id, GameRig.Beside(93 + id, 205)));
        var rig = new GameRig(game, crawlers);
        var player = rig.Join(GameRig.Beside(100, 220));
        player.Input = new PlayerInput(0, 127, 0, 0, PlayerButtons.None);
        rig.Run(Survival.Second);

        // Handlers and checkpoints log a few entries in between.
        var log = player.State.Region.Log;
        var ticks = Enumerable.Range(0, 2 * Survival.Second).Count(_ =>
        {
            var before = log.Number;
            rig.Run(1);
            return log.Number > before;
        });

        Assert.InRange(ticks, 30, 45);
    }
}
