using System.Numerics;
using PlanetarySurvival.Client.Views;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Client.Tests.Views;

public sealed class TrailTests
{
    [Fact]
    public void Who_stands_still_again_and_again_is_shown_where_it_last_was()
    {
        var trail = new Trail(1);
        var placements = new Placement[1];
        for (var i = 0; i < 3 * Trail.MomentsMax; i++)
        {
            // More than a third of a second between two moments: a standstill is put between them.
            var place = new WorldPosition(i * 100, 0, 0);
            trail.Add(60.0 * i, place, [new Placement(Vector3.Zero, Quaternion.Identity)]);
            trail.Show(60.0 * i + 59, 59, place, placements, out _);
        }

        Assert.InRange(placements[0].Position.Length(), 0, 0.2f);
    }

    [Fact]
    public void A_body_that_has_rested_for_long_begins_to_move_without_a_jump()
    {
        var trail = new Trail(1);
        var shown = new Placement[1];
        for (var tick = 0; tick < 2000; tick++)
        {
            var before = shown[0].Position.X;
            var place = WorldPosition.FromMetres(Math.Clamp(tick - 1000, 0, 100) * 0.02, 0, 0);
            if (tick % 24 == 0 || tick is > 1000 and < 1110)
                trail.Add(tick, place, [new(default, Quaternion.Identity)]);

            trail.Show(tick, 1, default, shown, out _);
            Assert.InRange(shown[0].Position.X - before, -0.005f, 0.03f);
        }

        Assert.Equal(2, shown[0].Position.X, 0.001);
    }
}
