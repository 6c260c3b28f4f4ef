using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Mesh_Tests.Whole;

/// <summary>With <c>PLANETARY_SOAK=1</c> it compares 1,000 players on 25 servers with 100 on three.</summary>
[Trait("Tier", "2")]
public sealed class LargeRunTests(ITestOutputHelper output)
{
    [Fact]
    public void A_larger_mesh_costs_about_the_same_for_each_player()
    {
        var small = Run(players: Soak.Or(40, 100), servers: 3);
        var large = Run(players: Soak.Or(80, 1000), servers: Soak.Or(6, 25));

        foreach (var phase in new[] { "settlements", "crowd" })
        {
            Assert.InRange(large[phase].PeerBytesPerPlayer / small[phase].PeerBytesPerPlayer, 0.5, 1.3);
            Assert.InRange(large[phase].RequestsPerPlayer / small[phase].RequestsPerPlayer, 0.5, 1.3);
        }

        // The busier its boundaries, the more often a region saves all its players, but about once a second at most.
        Assert.InRange(large["settlements"].RowsPerPlayer / small["settlements"].RowsPerPlayer, 0.5, 1.3);
        Assert.InRange(large["crowd"].RowsPerPlayer, 0.2, 1.2);
        Assert.InRange(large["rolling update"].LongestPause.TotalMilliseconds, 0, 100);
    }

    private Dictionary<string, PhaseCost> Run(int players, int servers)
    {
        var run = new LargeRun(players, servers, output.WriteLine);
        Assert.Null(run.Run());
        return run.Costs;
    }
}
