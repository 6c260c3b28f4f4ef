using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Core;

namespace PlanetarySurvival.Simulation.Tests.Rules;

public sealed class NamedEntityTests
{
    private const string Name = "Bären";
    private const string LookAlike = " BA\u0308\u200Bren";

    private static readonly GameDefinition Game = new(new InlineGame(game =>
    {
        game.Named(1, "clan");
        game.OnAction<Look>((c, _) => c.Log($"{c.Named("clan", LookAlike).Id}"));
        game.OnAction<Flood>((c, _) => c.Named("clan", new string('\u0301', 100_000)));
    }));

    [Fact]
    public void Names_that_look_the_same_are_one_entity_in_a_new_world()
    {
        var rig = new GameRig(Game);

        rig.Join(GameRig.Beside(10, 10)).Perform(new Look());

        Assert.Equal([$"{EntityAddress.Named(1, Name).Id}"], rig.Lines);
    }

    [Fact]
    public void An_earlier_world_finds_what_it_has_stored_under_the_typed_name()
    {
        var rig = new GameRig(Game);
        rig.Owner.ActivateGame(new RecordedComponents { HasLiteralNames = true });

        rig.Join(GameRig.Beside(10, 10)).Perform(new Look());

        Assert.NotEqual(EntityAddress.Named(1, Name), EntityAddress.Named(1, LookAlike));
        Assert.Equal([$"{EntityAddress.Named(1, LookAlike).Id}"], rig.Lines);
    }

    [Fact]
    public void A_handler_pays_for_a_long_name() =>
        Assert.Equal(ActionRefusal.Impossible, new GameRig(Game).Join(GameRig.Beside(10, 10)).Perform(new Flood()));

    [Action(1)]
    private record struct Look;

    [Action(2)]
    private record struct Flood;
}
