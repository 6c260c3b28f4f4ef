using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>Time in which the mesh did not run destroys nothing (rule F5).</summary>
public sealed class LifetimeTests
{
    [Fact]
    public void An_item_drop_lives_for_its_time_whatever_stops_come_before_and_during_it()
    {
        var rig = Perform(TimeSpan.FromMinutes(1), static c => c.DropInventory(), out _);

        Stop(rig, TimeSpan.FromHours(8));
        Assert.Equal(1, rig.Units("brick"));

        rig.Later += TimeSpan.FromMinutes(1);
        rig.RunUntil(() => rig.Units("brick") == 0, seconds: 1);
    }

    [Fact]
    public void A_stop_sends_no_post_back()
    {
        var rig = Perform(TimeSpan.FromHours(6), static c => c.Post(new PlayerId(404), new Knock(), "brick", 1), out var sender);

        Stop(rig, TimeSpan.FromDays(40));
        Assert.Equal(0u, sender["brick"]);

        rig.Later += TimeSpan.FromDays(30);
        rig.RunUntil(() => sender["brick"] == 1, seconds: 3);
    }

    private static GameRig Perform(TimeSpan lootLifetime, Action<GameContext> act, out RigPlayer player)
    {
        var rig = new GameRig(new GameDefinition(new InlineGame(game =>
        {
            game.LootExpiresAfter(lootLifetime);
            game.OnAction<Act>((c, _) => act(c));
            game.OnUndelivered<Knock>(static (_, _) => { });
        })));
        Stop(rig, TimeSpan.FromDays(100));
        player = rig.Join(GameRig.Beside(10, 10), items: ("brick", 1));
        Assert.Equal(ActionRefusal.None, player.Perform(new Act()));
        return rig;
    }

    private static void Stop(GameRig rig, TimeSpan downtime)
    {
        rig.Later += downtime;
        rig.OwnerHost.Input = new() { Downtime = rig.OwnerHost.Input.Downtime + downtime };
        rig.Run(3 * ProtocolLimits.TickRate);
    }

    [Action(1)]
    private record struct Act;

    [Message(1)]
    private record struct Knock;
}
