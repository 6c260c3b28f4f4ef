using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>Machines go on working, whoever has their regions, wherever the borders lie and whether or not anybody is near.</summary>
[Trait("Tier", "2")]
public class FactoryTests
{
    private const uint IronPerPlate = 8;
    private const int SecondsPerPlate = 10;
    private static readonly Item Plate = Settler.Item("iron plate");

    public static TheoryData<string, string> Troubles => new(
        from site in new[] { "in one region", "where four regions meet" }
        from what in new[] { "the owner dies", "all die", "it is divided", "it moves" }
        select (site, what));

    [Theory]
    [InlineData("in one region", 1)]
    [InlineData("with a border before the smelter", 1)]
    [InlineData("with a border before the smelter", 3)]
    [InlineData("with a border behind the smelter", 3)]
    [InlineData("with a border before the generator", 3)]
    [InlineData("where four regions meet", 3)]
    public void Iron_becomes_plates(string site, int servers)
    {
        var mesh = new Scenario(servers, seed: 51);
        var factory = Build(mesh, site);

        factory.Put(10);
        mesh.Run(90 * 60);

        AssertMade(factory, iron: 640, seconds: 60);
        Assert.Equal(127u, factory.Owner.Units(factory.Generator, Material.Coal));
        Assert.DoesNotContain(factory.Owner.Client.BodiesSeen, body => body.Item == Plate);
    }

    [Theory]
    [InlineData("in one region", 1, 0)]
    [InlineData("with a border before the smelter", 3, 82)]
    [InlineData("where four regions meet", 3, 82)]
    public void Who_comes_back_finds_what_was_made_meanwhile(string site, int servers, int secondsToCatchUp)
    {
        var mesh = new Scenario(servers, seed: 52, hasDisks: true);
        var factory = Build(mesh, site);
        factory.Put(200);
        factory.Leave();
        mesh.Run(90);

        mesh.Time += TimeSpan.FromHours(2);
        factory.Return();
        mesh.Run(90 * secondsToCatchUp);

        AssertMade(factory, iron: 12_800, seconds: 7200 + secondsToCatchUp);
    }

    [Fact]
    public void Machines_go_on_after_all_clocks_were_set_back()
    {
        var mesh = new Scenario(servers: 1, seed: 57);
        var factory = Build(mesh, "in one region");
        factory.Put(10);

        mesh.Time -= TimeSpan.FromDays(365);
        mesh.Run(90 * 60);

        AssertMade(factory, iron: 640, seconds: 60);
    }

    [Theory]
    [MemberData(nameof(Troubles))]
    public void Whatever_happens_to_the_region_its_machines_go_on(string site, string what)
    {
        var mesh = new Scenario(servers: 3, seed: 53, hasDisks: true);
        var factory = Build(mesh, site);
        factory.Put(100);
        mesh.Run(90 * 20);

        var region = mesh.Acting().Single(owned => owned.Region.Entities.TryGet(new(factory.Smelter), out _)).Region.Id;
        BuildersTests.Afflict(mesh, region, what);
        mesh.Run(90 * 40);

        AssertMade(factory, iron: 6400, seconds: 60);
    }

    [Theory]
    [InlineData(50, 4)]
    [InlineData(300, 4)]
    [InlineData(300, 34)]
    public void A_network_does_not_catch_up_without_the_generator_of_a_neighbour_that_is_late(int secondsBehind, int secondsLate)
    {
        var mesh = new Scenario(servers: 3, seed: 58, hasDisks: true);
        var factory = Build(mesh, "with a border before the generator");
        factory.Put(100);
        TotalCrashTests.KillAll(mesh);
        mesh.Time += TimeSpan.FromSeconds(secondsBehind);
        mesh.Carries = (_, _, frame) => frame[0] != EntityList.Kind;
        mesh.Run(90 * secondsLate);

        // A new link brings all copies again.
        mesh.Carries = (_, _, _) => true;
        Assert.NotEqual(ServerOf(factory.Smelter), ServerOf(factory.Generator));
        mesh.Cut(ServerOf(factory.Smelter), ServerOf(factory.Generator), ticks: 1);
        mesh.Run(90 * 11);

        AssertMade(factory, iron: 6400, secondsBehind + secondsLate + 11);

        string ServerOf(ulong structure) => mesh.Acting().Single(owned => owned.Region.Entities.TryGet(new(structure), out _)).World.Context.Server;
    }

    [Fact]
    public void A_network_that_waits_for_its_neighbour_can_be_used_as_it_is()
    {
        var mesh = new Scenario(servers: 3, seed: 58, hasDisks: true);
        var factory = Build(mesh, "with a border before the generator");
        factory.Put(10);
        TotalCrashTests.KillAll(mesh);
        mesh.Time += TimeSpan.FromMinutes(5);
        mesh.Carries = (_, _, frame) => frame[0] != EntityList.Kind;
        mesh.Run(90 * 15);

        factory.Put(10);

        AssertMade(factory, iron: 1280, seconds: 0);
    }

    [Theory]
    [InlineData(5, ActionRefusal.None)]
    [InlineData(55, ActionRefusal.TooSoon)]
    [InlineData(3600, ActionRefusal.None)]
    public void A_network_across_a_border_catches_up_before_it_is_used_unless_that_takes_long(int secondsBehind, ActionRefusal refusal)
    {
        var mesh = new Scenario(servers: 3, seed: 56);
        var factory = Build(mesh, "with a border before the generator");
        factory.Put(100);
        factory.Owner.Use(factory.Smelter, PlayerActionKind.Store);
        var look = new PlayerAction(PlayerActionKind.Store, Hand.Right, default, 0, 0, 0, 0, factory.Smelter);

        mesh.Time += TimeSpan.FromSeconds(secondsBehind);

        Assert.Equal(refusal, CraftersTests.Do(mesh, factory.Owner.Client, look).Refusal);
        Assert.Equal(ActionRefusal.None, CraftersTests.Do(mesh, factory.Owner.Client, look).Refusal);
    }

    [Fact]
    public void A_conveyor_waits_for_a_neighbour_that_is_cut_off()
    {
        var mesh = new Scenario(servers: 3, seed: 54, hasDisks: true);
        var factory = Build(mesh, "with a border before the smelter");
        factory.Put(10);
        var isAway = true;
        mesh.Carries = (_, _, frame) => !(isAway && frame[0] == EntityCommit.Kind);

        mesh.Run(90 * 60);
        Assert.DoesNotContain(mesh.AllLumps(), lump => lump.Structure?.Contents[Plate.Number] > 0);
        isAway = false;
        mesh.Run(90 * 60);

        AssertMade(factory, iron: 640, seconds: 60);
    }

    private static Factory Build(Scenario mesh, string site)
    {
        var factory = new Factory(mesh, site switch
        {
            "in one region" => i => (200 + i % 30 * 4, 200 + i / 30 * 4),
            "with a border before the smelter" => i => (30 + i, 1.5),
            "with a border behind the smelter" => i => (30 + i, -1.5),
            "with a border before the generator" => i => (-2, 30 + i),
            _ => i => (-1 - i % 10 * 0.3, -1.5 + i / 10 * 0.1),
        });
        var regions = mesh.Acting().Select(owned => owned.Region).Where(region => region.Entities.StructureCount > 0).ToArray();
        Assert.Equal(site == "in one region", regions.Length == 1);
        Assert.All(regions, region => Assert.All(Structures(region), lump => Assert.True(region.Id.Contains(lump.Body.Place))));
        return factory;

        static IEnumerable<EntityRecord> Structures(OwnedRegion region) =>
            Enumerable.Range(0, region.Entities.Count).Select(row => region.Entities[row]).Where(lump => lump.Structure is not null);
    }

    /// <summary>A cycle more or less, and those of the seconds in which somebody walks about and looks.</summary>
    private static void AssertMade(Factory factory, uint iron, int seconds)
    {
        var (plates, left) = (factory.Units(Plate), factory.Units(Material.Iron));
        Assert.InRange((int)plates, seconds / SecondsPerPlate - 2, seconds / SecondsPerPlate + 3);
        Assert.InRange(left + plates * IronPerPlate, iron - 2 * IronPerPlate, iron);
    }
}
