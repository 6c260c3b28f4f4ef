using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Mesh_Tests.Whole;

/// <summary>
/// A crowd in a 100 m square goes through a rolling update and the death of its busiest server, in the simulator. With
/// <c>PLANETARY_SOAK=1</c> it has 1,000 players.
/// </summary>
[Trait("Tier", "2")]
public sealed class CrowdRunTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData(0)]
    [InlineData(250)]
    public void A_crowd_loses_nothing_in_a_rolling_update_or_with_its_server(double metresFromCorner)
    {
        var run = new LargeRun(players: Soak.Or(80, 1000), servers: 4, output.WriteLine);

        Assert.Null(run.RunCrowd(metresFromCorner));

        Assert.InRange(run.Costs["crowd"].RowsPerPlayer, 0.1, Soak.Or(2, 1.5));
        Assert.InRange(run.Costs["rolling update"].LongestPause.TotalMilliseconds, 0, 100);
        Assert.InRange(run.Costs["death of a server"].LongestPause.TotalMilliseconds, 1, 1000);
    }
}
