using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.Simulation.Ownership;

namespace PlanetarySurvival.GameServer.Tests.Mesh;

public sealed class RegionReleasesTests
{
    [Fact]
    public void Pending_releases_have_the_same_order_in_every_process()
    {
        var (releases, parts) = (new RegionReleases(), Enumerable.Range(0, 8).Select(new RegionId(0, 0, 4, 0).Child).ToArray());
        foreach (var part in parts)
            Assert.True(releases.TryAdd(new ReleaseRegion(part, 1, Settled: true)));

        Assert.Equal(parts.Select(part => part.Packed).Order(), releases.Pending().Select(pair => pair.Region));
    }
}
