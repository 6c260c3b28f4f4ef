using PlanetarySurvival.Client.Actions;
using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Client.Tests.Actions;

public sealed class TooSoonTests
{
    [Theory]
    [InlineData(3, ActionRefusal.None, 4)]
    [InlineData(int.MaxValue, ActionRefusal.TooSoon, OpenActions.AttemptsMax)]
    public async Task An_action_is_repeated_until_the_server_is_ready_but_not_for_ever(int refusals, ActionRefusal result, int attempts)
    {
        using var stage = new Stage();
        var server = await stage.PlayAsync();
        var results = new List<ActionResult>();
        stage.Client.ActionAnswered += results.Add;
        stage.Client.Fetch(new BodyId(7), Material.Soil, 64);
        stage.RunUntil(() =>
        {
            server.Refusal = Attempts() < refusals ? ActionRefusal.TooSoon : ActionRefusal.None;
            return results.Count > 0;
        });

        Assert.Equal((result, attempts), (Assert.Single(results).Refusal, Attempts()));

        int Attempts() => server.Acting!.History.Count(input => input.Action.Kind == PlayerActionKind.Fetch);
    }
}
