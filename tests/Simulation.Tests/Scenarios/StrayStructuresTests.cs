using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>Earlier releases put a structure into its builder's region. It moves to the one that contains it, with all that is in it.</summary>
[Trait("Tier", "2")]
public class StrayStructuresTests
{
    [Theory]
    [InlineData("")]
    [InlineData("the owner dies")]
    [InlineData("all die")]
    [InlineData("it moves")]
    public void A_base_that_reaches_beyond_its_region_is_divided_and_goes_on_working(string what)
    {
        foreach (var tick in what == "" ? [0] : Sweep.Ticks(13))
        {
            var mesh = new Scenario(servers: 3, seed: 81, hasDisks: true);
            var owner = new Settler(mesh, 1);
            var (region, material) = (Lay(mesh, owner), mesh.Material());
            mesh.Run(90 - (int)(mesh.Tick % 90) + tick / 3);
            if (what != "")
                BuildersTests.Afflict(mesh, region, what);

            mesh.Run(90 * 30);

            Assert.Equal(3, mesh.AllLumps().Count(lump => lump.Structure is not null));
            Assert.All(mesh.Acting(), owned => Assert.All(
                Enumerable.Range(0, owned.Region.Entities.Count).Select(row => owned.Region.Entities[row]).Where(lump => lump.Structure is not null),
                lump => Assert.True(owned.Region.Id.Contains(lump.Body.Place), $"{mesh.At}: {lump.Body.Id} is in {owned.Region.Id}")));
            Assert.Equal((0u, 64u), (owner.Units(1, Material.Iron), owner.Units(3, Material.Iron)));
            Assert.Equal(material, mesh.Material());
        }
    }

    // A storage with iron, a conveyor and an empty storage, of which the first stands 3 m beyond the border z = 0.
    private static RegionId Lay(Scenario mesh, Settler owner)
    {
        owner.Stand(195, 0.5);
        mesh.Run(180);
        var (region, iron) = (RegionId.At(Settler.Ground(mesh, 200, 3)), new Inventory());
        iron[(int)Material.Iron] = 64;
        var now = mesh.Acting().First().World.Context.MachineTime;
        Lay(1, "storage", -3, new Structure(owner.Id, new MachineState(0, 0, iron)));
        Lay(2, "conveyor", -0.2, new Structure(owner.Id, default, now, now));
        Lay(3, "storage", 2.6, new Structure(owner.Id));
        return region;

        void Lay(ulong id, string name, double z, Structure structure) => mesh.Lay(region, new EntityRecord(
            BuildRules.Standing(Settler.Kind(name), new BodyId(id), Settler.Ground(mesh, 200, z), 0), Settler.Kind(name).Item, 1, structure));
    }
}
