using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.Simulation.Core;

namespace PlanetarySurvival.GameServer.Tests.Mesh;

public sealed class LostTimeTests
{
    [Theory]
    [InlineData(400, 400, true)]
    [InlineData(400, 5, false)]
    [InlineData(5, 400, false)]
    public void A_long_tick_counts_against_a_region_only_if_it_computed_there(int millisecondsInRegion, int computed, bool isCostly)
    {
        var lost = new LostTime();
        var cost = new TickCost(millisecondsInRegion * 1000, millisecondsInRegion * 1000, new TickPlace(Region: 7, Player: 9, 0, 0));

        lost.Add(began: 0, ended: 400_000, computed * 1000, cost);

        Assert.Equal(isCostly ? (0ul, 340ul) : (340ul, 0ul), (lost.LostMilliseconds, lost.CostlyMilliseconds));
        Assert.Equal(isCostly ? (7ul, 9ul) : default, (lost.CostlyRegion, lost.CostlyPlayer));
    }

    [Fact]
    public void A_pause_after_a_costly_tick_still_counts_against_the_machine()
    {
        var lost = new LostTime();
        lost.Add(began: 0, ended: 400_000, processorTime: 400_000, new TickCost(400_000, 400_000, new TickPlace(Region: 7, 0, 0, 0)));

        lost.Add(began: 900_000, ended: 901_000, processorTime: 401_000, cost: default);

        Assert.InRange(lost.LostMilliseconds, 400ul, 500ul);
    }
}
