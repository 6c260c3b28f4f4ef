using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>An order counts as one call and gets one reply, whatever borders it touches.</summary>
public sealed class ReplyTests
{
    private readonly List<(int Job, ActionRefusal Outcome, string? Structure)> _replies = [];

    [Theory]
    [InlineData(0, 0)]
    [InlineData(100, 100)]
    public void A_handler_can_dig_32_times_and_hears_of_each_dig_once(double x, double z)
    {
        var rig = Rig(c =>
        {
            for (var i = 0; i < GameContext.EffectsMax; i++)
                c.Dig(GameRig.Beside(x, z), 2, default, new Done(i));
        });

        Assert.Equal(ActionRefusal.None, rig.Join(GameRig.Beside(x + 10, z + 10)).Perform(new Act()));
        rig.RunUntil(() => !rig.Entities.Any());

        Assert.Equal(Enumerable.Range(0, 32), _replies.Select(reply => reply.Job).Order());
        Assert.Equal([ActionRefusal.None, ActionRefusal.Nothing], _replies.Select(reply => reply.Outcome).Distinct().Order());
    }

    [Theory]
    [InlineData(20)]
    [InlineData(-20)]
    public void A_build_names_its_structure_and_one_that_is_refused_returns_its_price(double x)
    {
        var rig = Rig(c => c.Build("storage", GameRig.Beside(x, 10), 0, default, "brick", 1, new Done(1)));
        var player = rig.Join(GameRig.Beside(10, 10), items: ("brick", 2));

        for (var count = 1; count <= 2; count++)
        {
            player.Perform(new Act());
            rig.RunUntil(() => _replies.Count == count && !rig.Messages.Any());
        }

        rig.Run(5);
        Assert.Equal([(1, ActionRefusal.None, "storage"), (1, ActionRefusal.Blocked, null)], _replies);
        Assert.Equal(1u, player["brick"]);
    }

    [Fact]
    public void An_order_for_a_structure_that_is_gone_says_so()
    {
        var rig = Rig(c => c.Remove(new Entity { Id = new BodyId(404), Place = c.Self.Place }, default, new Done(2)));

        rig.Join(GameRig.Beside(10, 10)).Perform(new Act());

        Assert.Equal([(2, ActionRefusal.Gone, null)], _replies);
    }

    private GameRig Rig(Action<GameContext> act) => new(new GameDefinition(new InlineGame(game =>
    {
        game.Players.With<Builder>();
        game.OnAction<Act>((c, _) => act(c));
        game.OnMessage<Done, Builder>((c, done, ref _) => _replies.Add((done.Job, c.Outcome, c.ConditionOf(c.Sender)?.Type)));
    })));

    [Component(1, Seen.Never)]
    private record struct Builder(int Jobs);

    [Action(1)]
    private record struct Act;

    [Message(1)]
    private record struct Done(int Job);
}
