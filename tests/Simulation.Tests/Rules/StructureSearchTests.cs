using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Simulation.Tests.Rules;

public sealed class StructureSearchTests
{
    /// <summary>Player 9 has 40 storages nearby. Further away, player 8 has storage 41, and player 9 habitat 42.</summary>
    [Theory]
    [InlineData("habitat", null, "42")]
    [InlineData(null, 8ul, "41")]
    [InlineData("storage", 8ul, "41")]
    [InlineData("habitat", 8ul, "")]
    [InlineData("castle", null, "The content has no structure 'castle'. (Parameter 'type')")]
    public void Nearer_structures_do_not_hide_those_of_a_type_or_owner(string? type, ulong? owner, string found)
    {
        var player = owner is { } id ? new PlayerId(id) : default(PlayerId?);
        var game = new GameDefinition(new InlineGame(game => game.OnAction<Search>((c, _) =>
            c.Log(string.Join(' ', c.StructuresNear(80, type, player).ToArray().Select(structure => structure.Id.Value))))));
        var rig = new GameRig(
            game,
            [
                .. Enumerable.Range(1, 40).Select(i => GameRig.Built(game, "storage", (ulong)i, GameRig.Beside(i * 2, 33), owner: 9)),
                GameRig.Built(game, "storage", 41, GameRig.Beside(40, 90), owner: 8),
                GameRig.Built(game, "habitat", 42, GameRig.Beside(50, 90), owner: 9),
            ]);

        rig.Join(GameRig.Beside(40, 30)).Perform(new Search());

        Assert.Equal(found, Assert.Single(rig.Lines.Concat(rig.Failures)));
    }

    [Action(1)]
    private record struct Search;
}
