using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>Downtime that may still turn out to be a wrong clock destroys nothing (rule F5).</summary>
public sealed class LifetimeTests
{
    [Theory]
    [InlineData(360, 1)]
    [InlineData(1, 0)]
    public void Unsettled_time_ends_only_what_is_short_lived(int minutes, int unitsLeft)
    {
        var rig = Perform(TimeSpan.FromMinutes(minutes), static c => c.DropInventory(), out _);

        PassUnsettled(rig, TimeSpan.FromHours(8));
        Assert.Equal(unitsLeft, rig.Units("brick"));

        rig.Owner.World.UnsettledTime = default;
        rig.RunUntil(() => rig.Units("brick") == 0, seconds: 1);
    }

    [Fact]
    public void Unsettled_time_sends_no_post_back()
    {
        var rig = Perform(TimeSpan.FromHours(6), static c => c.Post(new PlayerId(404), new Knock(), "brick", 1), out var sender);

        PassUnsettled(rig, TimeSpan.FromDays(40));
        Assert.Equal(0u, sender["brick"]);

        rig.Owner.World.UnsettledTime = default;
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
        player = rig.Join(GameRig.Beside(10, 10), items: ("brick", 1));
        Assert.Equal(ActionRefusal.None, player.Perform(new Act()));
        return rig;
    }

    private static void PassUnsettled(GameRig rig, TimeSpan downtime)
    {
        rig.Later = rig.Owner.World.UnsettledTime = downtime;
        rig.Run(3 * ProtocolLimits.TickRate);
    }

    [Action(1)]
    private record struct Act;

    [Message(1)]
    private record struct Knock;
}
