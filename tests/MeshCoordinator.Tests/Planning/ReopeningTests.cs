using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;

namespace PlanetarySurvival.MeshCoordinator.Tests.Planning;

public sealed class ReopeningTests
{
    [Fact]
    public void A_reopened_player_begins_anew_although_the_planner_runs_before_the_commit()
    {
        var trials = new IsolationTrials(new MeshReports(electedAt: TimeSpan.Zero), TimeSpan.FromMinutes(1), []);
        var player = new WorldPart(Player: new PlayerId(1));
        trials.Isolated(player, ["build"], TimeSpan.Zero);

        trials.Forget(player);
        trials.Step(MeshState.Empty, [new Isolation(player, "It ended servers in turn.")], _ => true, TimeSpan.FromSeconds(1));
        trials.Step(MeshState.Empty, [], _ => true, TimeSpan.FromSeconds(2));

        Assert.False(trials.Remembers(player));
    }
}
