using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Mesh_Tests.Whole;

public sealed class DuplicatesTests
{
    [Theory]
    [InlineData(new ulong[] { 1, 1, 2 }, 0)]
    [InlineData(new ulong[] { 1, 1, 1, 2 }, 0)]
    [InlineData(new ulong[] { 1, 1 }, 0)]
    [InlineData(new ulong[] { 1, 2 }, 1)]
    [InlineData(new ulong[] { }, 1)]
    public void After_a_forfeit_only_the_spare_copy_of_an_entity_may_vanish(ulong[] now, long allowed)
    {
        var duplicates = new Duplicates([Drop(1), Drop(1), Drop(2)]);
        duplicates.NoteMerge(new BodyId(1));
        duplicates.NoteMerge(new BodyId(2));

        Assert.Equal(allowed, duplicates.MergedMax(now.Select(Drop), _ => 1));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void A_copy_that_was_picked_up_excuses_no_loss(int merges)
    {
        var duplicates = new Duplicates([Drop(1), Drop(1), Drop(1)]);
        for (var i = 0; i < merges; i++)
            duplicates.NoteMerge(new BodyId(1));

        Assert.Equal(merges, duplicates.MergedMax([Drop(1)], _ => 1));
    }

    private static EntityRecord Drop(ulong id) => EntityRecord.AtRest(new BodyId(id), new ItemId(1), units: 1, 0, 0, 0);
}
