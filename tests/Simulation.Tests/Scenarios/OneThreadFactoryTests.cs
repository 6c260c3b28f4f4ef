using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>Machines go on working, whoever has their region and whether or not anybody is near.</summary>
public class OneThreadFactoryTests
{
    private const uint IronPerPlate = 8;
    private const int SecondsPerPlate = 10;
    private static readonly Item Plate = GameContent.Standard.Items.Single(kind => kind.Name == "iron plate").Item;

    [Fact]
    public void Iron_becomes_plates()
    {
        var mesh = new OneThreadMesh(servers: 1, seed: 51);
        var factory = new Factory(mesh, 1);

        factory.Put(10);
        mesh.Run(90 * 60);

        AssertMade(factory, iron: 640, seconds: 60);
    }

    [Fact]
    public void Who_comes_back_finds_what_was_made_meanwhile()
    {
        var mesh = new OneThreadMesh(servers: 1, seed: 52);
        var factory = new Factory(mesh, 1);
        factory.Put(200);
        factory.Leave();
        mesh.Run(90);

        mesh.Time += TimeSpan.FromHours(2);
        mesh.Run(90);

        AssertMade(factory, iron: 12_800, seconds: 7200);
    }

    [Theory]
    [InlineData("the owner dies")]
    [InlineData("all die")]
    [InlineData("it is divided")]
    [InlineData("it moves")]
    public void Whatever_happens_to_the_region_its_machines_go_on(string what)
    {
        var mesh = new OneThreadMesh(servers: 3, seed: 53, hasDisks: true);
        var factory = new Factory(mesh, 1);
        factory.Put(100);
        mesh.Run(90 * 20);
        var region = factory.Owner.Last.Region;

        OneThreadBuildersTests.Afflict(mesh, region, what);
        mesh.Run(90 * 40);

        AssertMade(factory, iron: 6400, seconds: 60);
    }

    /// <summary>A cycle more or less, and those of the seconds in which somebody walks about and looks.</summary>
    private static void AssertMade(Factory factory, uint iron, int seconds)
    {
        var (plates, left) = (factory.Units(Plate), factory.Units(Material.Iron));

        Assert.InRange((int)plates, seconds / SecondsPerPlate - 2, seconds / SecondsPerPlate + 3);
        Assert.InRange(left + plates * IronPerPlate, iron - 2 * IronPerPlate, iron);
    }
}
