using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Tests.Bodies;

public sealed class BodyExtentTests
{
    private static readonly WorldPosition Sky = WorldPosition.FromMetres(1000, 9500, 1000);

    private readonly RegionEntities _bodies = new(RegionId.At(Sky, 0), new RegionLog(), new UnsavedParts());

    [Fact]
    public void The_extent_covers_a_player_beside_each_item_drop_and_none_far_from_them()
    {
        Assert.False(_bodies.Extent.Contains(Sky));

        _bodies.Add(Drop(1, Sky));
        Assert.True(_bodies.Extent.Contains(East(5)));
        Assert.False(_bodies.Extent.Contains(East(100)));

        _bodies.Add(Drop(2, East(100)));
        Assert.True(_bodies.Extent.Contains(East(105)));
    }

    [Fact]
    public void The_extent_follows_an_item_drop_that_falls()
    {
        var (field, structures) = (new VoxelField(new Planet(seed: 1, radiusMetres: 8000)), new SolidStructures());
        _bodies.Add(Drop(1, Sky));

        for (var tick = 0; tick < 270; tick++)
        {
            Assert.True(_bodies.Extent.Contains(_bodies[0].Body.Place), $"tick {tick}");
            _bodies.Step(field, structures, []);
        }

        Assert.False(_bodies.Extent.Contains(Sky));
    }

    private static WorldPosition East(int metres) => Sky.Offset(metres * WorldPosition.UnitsPerMetre, 0, 0);

    private static EntityRecord Drop(ulong id, WorldPosition place) => EntityRecord.AtRest(new BodyId(id), Material.Stone, 64, place);
}
