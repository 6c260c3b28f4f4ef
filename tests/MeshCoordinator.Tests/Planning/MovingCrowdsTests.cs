using PlanetarySurvival.Testing;

namespace PlanetarySurvival.MeshCoordinator.Tests.Planning;

public sealed class MovingCrowdsTests(ITestOutputHelper output)
{
    [Fact]
    public void While_crowds_move_load_is_spread_better_than_by_a_static_grid_and_players_are_rarely_moved()
    {
        var crowds = new MovingCrowds(seed: 1);

        crowds.Pass(TimeSpan.FromHours(Soak.Or(1, 4)));

        output.WriteLine(crowds.ToString());
        Assert.True(crowds.Planned.Spread < 0.75 * crowds.Grid.Spread, "load is not spread much better");
        Assert.True(crowds.MovedPlayers / crowds.PlayerHours < 1, "players are moved too often");
    }
}
