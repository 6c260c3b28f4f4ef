using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Core;

namespace PlanetarySurvival.Simulation.Tests.Regions;

/// <summary>Which regions touch, and which servers therefore need links.</summary>
public sealed class NeighbourhoodTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void The_regions_that_touch_are_found_at_all_levels(int seed)
    {
        var map = RandomMap(seed);

        Assert.All(map.Regions, region => Assert.Equal(
            map.Regions.Select(other => other.Region).Where(region.Region.Touches).Order(), map.Touching(region.Region).Select(other => other.Region).Order()));
    }

    [Fact]
    public void Both_ends_of_a_link_need_it()
    {
        var map = RandomMap(seed: 3);
        var peers = map.Servers.ToDictionary(server => server.Name, server => LinkPlan.PeersOf(map, server.Name));

        Assert.All(peers, one => Assert.All(one.Value, other => Assert.Contains(one.Key, peers[other])));
        Assert.Contains(peers, one => one.Value.Count > 0 && one.Value.Count < map.Servers.Length / 2);
    }

    [Fact]
    public void A_server_links_to_neighbours_and_replicas_and_keeps_a_former_one_for_a_minute()
    {
        RegionView[] row = [.. Enumerable.Range(0, 5).Select(x => Region(new RegionId(0, x, 4, 0), owner: x, replica: 10 + x))];
        var plan = new LinkPlan("s2");
        var map = new MeshView(1, Servers(20), row);
        Assert.Equal(["s1", "s11", "s12", "s13", "s3"], LinkPlan.PeersOf(map, "s2").Order(StringComparer.Ordinal));
        plan.Update(map, TimeSpan.Zero);

        row[2] = row[2] with { Replica = "s19" };
        map = new MeshView(2, Servers(20), row);
        plan.Update(map, LinkPlan.KeptFor);
        Assert.Equal((true, true, false), (plan.Needs("s12"), plan.Needs("s19"), plan.Needs("s0")));
        plan.Update(map, LinkPlan.KeptFor + TimeSpan.FromSeconds(1));
        Assert.Equal((false, true), (plan.Needs("s12"), plan.Needs("s19")));
    }

    [Fact]
    public void A_small_mesh_is_fully_linked() =>
        Assert.Equal(LinkPlan.FullMeshServersMax - 1, LinkPlan.PeersOf(new MeshView(1, Servers(LinkPlan.FullMeshServersMax), []), "s0").Count);

    private static MeshView RandomMap(int seed)
    {
        const int servers = 400;
        var random = new Random(seed);
        var roots = Enumerable.Range(0, 64).Where(_ => random.Next(4) > 0).Select(i => new RegionId(0, i / 16 - 2, i / 4 % 4 - 2, i % 4 - 2));
        return new MeshView(1, Servers(servers), roots.SelectMany(Split).Select(id => Region(id, random.Next(servers), random.Next(servers))));

        IEnumerable<RegionId> Split(RegionId id) =>
            id.Level < RegionId.LevelMax && random.Next(3) == 0 ? Enumerable.Range(0, 8).Select(id.Child).SelectMany(Split) : [id];
    }

    private static IEnumerable<ServerView> Servers(int count) =>
        Enumerable.Range(0, count).Select(i => new ServerView($"s{i}", default, true, true, "", 1, ""));

    private static RegionView Region(RegionId id, int owner, int replica) => new(id, 1, $"s{owner}", default, $"s{replica}", default, true, true, false);
}
