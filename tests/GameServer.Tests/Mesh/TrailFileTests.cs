using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Mesh;

public sealed class TrailFileTests
{
    [Fact]
    public async Task The_incarnation_file_holds_the_place_of_the_tick_for_a_minute_after_a_failover()
    {
        SystemPart.RequireLinux();
        var path = Path.GetTempFileName();
        await using var server = await TestServer.StartAsync(ticks: false, settings: [$"--Mesh:IncarnationFile={path}"]);
        var file = server.Get<TrailFile>();
        var trail = server.Get<Simulation.Simulation>().Context.Trail;
        var region = new RegionView(new RegionId(0, 0, 4, 0), 1, "other", Guid.NewGuid(), null, default, false, true, false);
        var after = new MeshView(2, [], [region with { OwnerIncarnation = server.Incarnation }]);

        Assert.Equal(server.Incarnation, Guid.Parse(During(new MeshView(1, [], [region]))));
        Assert.Matches($"^{server.Incarnation} [0-9A-F]{{16}}070{{32}}01$", During(after));
        using (trail.Enter(default, new PlayerId(7)))
        {
            trail.MoveTo(region.Region);
            Assert.Contains($" {Convert.ToHexString(BitConverter.GetBytes(region.Region.Packed))}07", File.ReadAllText(path));
        }

        for (var tick = 0; tick < 90 * 60; tick++)
            file.Follow(after);
        Assert.Equal(server.Incarnation, Guid.Parse(During(after)));
        File.Delete(path);

        string During(MeshView map)
        {
            file.Follow(map);
            using (trail.Enter(region.Region, new PlayerId(7)))
                return File.ReadAllText(path);
        }
    }
}
