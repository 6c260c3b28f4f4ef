using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Tests.Links;
using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Simulation.Tests.Pieces;

/// <summary>Today's SDK with an earlier build of the game.</summary>
public sealed class OutdatedClientTests
{
    private const string Slab = """
        {
          "pieces": [{
            "number": 1, "name": "slab", "slot": "floor", "takes": { "soil": 1 }, "strength": 1,
            "boxes": [{ "size": [400, 20, 400], "at": [0, -10, 0], "colour": "#808080" }]
          }]
        }
        """;

    private const string Bush = """
        {
          "plants": [{
            "number": 1, "name": "bush", "perHectare": 1, "gives": { "soil": 1 }, "regrowsSeconds": 1200,
            "boxes": [{ "size": [80, 80, 80], "at": [0, 40, 0], "colour": "#808080" }]
          }]
        }
        """;

    [Theory]
    [InlineData(false, false, ClientState.Failed)]
    [InlineData(true, true, ClientState.Failed)]
    [InlineData(true, false, ClientState.Playing)]
    public void A_build_that_cannot_show_what_the_world_has_is_told_to_update(bool hasPieces, bool isPlanted, ClientState expected)
    {
        var earlier = hasPieces ? GameContent.Standard.Extend(Slab) : GameContent.Standard;
        using var rig = new LinkRig(Define(GameContent.Standard.Extend(Slab).Extend(Bush))) { ClientGame = Define(earlier) };
        rig.Servers[0].Simulation.Plant(isPlanted ? 2u : 0);

        var client = rig.Join(GameRig.Beside(100, 100), NetworkConditions.ByName["good"]).Client;
        rig.Run(1);

        Assert.Equal((expected, expected == ClientState.Failed), (client.State, client.Problem.Reason == ProblemReason.UpdateNeeded));
    }

    private static GameDefinition Define(GameContent content) => new(new InlineGame(game => game.Content(content)));
}
