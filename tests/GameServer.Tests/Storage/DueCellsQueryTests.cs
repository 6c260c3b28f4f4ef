using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Simulation.Ownership;

namespace PlanetarySurvival.GameServer.Tests.Storage;

public sealed class DueCellsQueryTests
{
    [Theory]
    [InlineData(0, 2)]
    [InlineData(1, 30)]
    public void All_times_are_searched_every_30_seconds_and_while_something_is_due(int cells, int fullSearches)
    {
        var query = new DueCellsQuery();
        var starts = new List<long>();

        for (var now = 1_000_000; now < 1_060_000; now += 2000)
        {
            var page = new DeadlinePage(now, now, default);
            starts.Add((long)query.For(page).Parameters[4].Value!);
            query.Found(page, cells);
            Assert.True(starts[^1] <= now - 60_000);
        }

        Assert.Equal(fullSearches, starts.Count(start => start == long.MinValue));
    }
}
