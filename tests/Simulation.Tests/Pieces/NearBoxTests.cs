using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Tests.Pieces;

public sealed class NearBoxTests
{
    [Theory]
    [InlineData(0.8f)]
    [InlineData(0.9f)]
    [InlineData(1.5f)]
    [Trait("Tier", "2")]
    public void A_step_in_a_house_is_given_every_box_near_the_body_and_few_others(float metres)
    {
        var (grid, field, random) = (Town.GridAt(GameRig.Planet, 3000, -2000), new VoxelField(GameRig.Planet), new Random(1));
        foreach (var row in Town.Rows(Town.Base(grid)))
            field.LoadDelta(row.Chunk, row.Delta);
        var solids = new SolidStructures { Scenery = new Scenery(field, Town.Content, 0) };

        for (var i = 0; i < 2000; i++)
        {
            var feet = grid.Out(new(random.NextSingle() * 12, random.NextSingle() * 9, random.NextSingle() * 12));
            var up = feet.NormalizedOr(default);
            var given = solids.Within(feet, metres, isWide: false).ToArray().Select(box => box.Centre).ToHashSet();
            foreach (var box in solids.Near(feet))
            {
                var gap = MathF.Sqrt(Enumerable.Range(-1, 21).Min(tenth => box.SquareMetresTo(feet + up * (tenth / 10.0))));
                Assert.True(given.Contains(box.Centre) ? gap < metres + 0.1 : gap > metres - 0.001, $"A box is {gap} m away.");
            }
        }
    }
}
