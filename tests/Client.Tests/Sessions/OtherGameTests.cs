using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Client.Tests.Sessions;

public sealed class OtherGameTests
{
    [Fact]
    public async Task A_client_is_warned_and_plays_on_if_the_world_runs_another_game()
    {
        using var stage = new Stage(new GameClientOptions { Game = GameDefinition.Of<Chess>() });
        var warnings = new List<string>();
        stage.Client.Warned += warning => warnings.Add(warning.Text);
        stage.Gateway.Answers["GET /v1/game"] = (200, """{"game":"Pasture"}""");
        await stage.PlayAsync();

        stage.RunUntil(() => warnings.Count > 0);

        Assert.Equal(["The world runs the game Pasture, but this client was built for Chess."], warnings);
        Assert.Equal((ClientState.Playing, ProblemReason.OtherGame), (stage.Client.State, stage.Client.Warning.Reason));
    }

    private sealed class Chess : IGame
    {
        public void Define(GameBuilder game) => game.Walker(1, "knight");
    }
}
