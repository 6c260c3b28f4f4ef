using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Tests.Links;
using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Simulation.Tests.Pieces;

public sealed class OccupiedSpaceTests
{
    [Theory]
    [InlineData("rock")]
    [InlineData("goat")]
    public void Nothing_is_built_through_an_entity(string type)
    {
        var plot = WithEntity(type, x: 1);
        var builder = plot.Join(1, -2);

        Assert.Equal(ActionRefusal.Blocked, plot.Build(builder, "storage", Plot.At(1, 1)).Refusal);
        Assert.Equal(ActionRefusal.Blocked, plot.Place(builder, "foundation", 0, 0, 0));
        Assert.Equal(ActionRefusal.None, plot.Build(builder, "storage", Plot.At(3, 1)).Refusal);
    }

    [Fact]
    public void A_static_entity_follows_the_ground_down_and_up()
    {
        var plot = WithEntity("rock", x: 10);
        var digger = plot.Join(10, 4);

        Assert.Equal(ActionRefusal.None, digger.Do(PlayerActionKind.Dig, place: Plot.At(10, 1), size: 24).Refusal);
        Assert.InRange(Height(), -1.4, -0.9);

        var fill = new PlayerAction(PlayerActionKind.Fill, Hand.Right, Material.Soil, 24, 0, -300, -3072, 0);
        Assert.Equal(ActionRefusal.None, digger.Do(fill).Refusal);
        Assert.InRange(Height(), 0.5, 1.7);

        double Height() => plot.Rig.Entities.Single(entity => entity.IsOfGame).Body.Place.MetresFromCentre - GameRig.Planet.RadiusMetres;
    }

    [Fact]
    public void A_player_or_entity_on_another_server_is_in_the_way_and_keeps_its_ground()
    {
        var game = new GameDefinition(new InlineGame(game => game.Static(1, "rock", BodyShape.Sphere(0.5f))));
        using var rig = new LinkRig(game, servers: 2, stored: [GameRig.Entity(game, "rock", 5, GameRig.Beside(-0.3, 9))]);
        var builder = rig.Join(GameRig.Beside(3, 6), NetworkConditions.Named("good"));
        var other = rig.Join(GameRig.Beside(-0.3, 3), NetworkConditions.Named("good"));
        builder.State.Items = new Stock { [Material.Soil] = 1024 };
        var results = new List<ActionRefusal>();
        builder.Client.ActionAnswered += result => results.Add(result.Refusal);
        rig.Run(2);
        Assert.NotEqual(builder.Client.Server, other.Client.Server);

        builder.Client.Build(GameRig.Beside(0.2, 3).RelativeTo(builder.Client.Origin), GameContent.Standard.Structures[0]);
        builder.Client.Build(GameRig.Beside(0.2, 9).RelativeTo(builder.Client.Origin), GameContent.Standard.Structures[0]);
        builder.Client.Dig(GameRig.Beside(0.2, 9).RelativeTo(builder.Client.Origin), 2);
        rig.RunUntil(() => results.Count == 3);

        Assert.Equal([ActionRefusal.Blocked, ActionRefusal.Blocked, ActionRefusal.Blocked], results);
    }

    private static Plot WithEntity(string type, double x) => new(
        game =>
        {
            game.Static(1, "rock", BodyShape.Sphere(0.5f));
            game.Walker(2, "goat");
        },
        stored: game => [GameRig.Entity(game, type, 5, Plot.At(x, 1, type == "rock" ? 0.25 : 0))]);
}
