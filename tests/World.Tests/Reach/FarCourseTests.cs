using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Reach;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.World.Tests.Reach;

public sealed class FarCourseTests
{
    private const int RoundTicks = 90;

    private static readonly Planet Planet = new(7, 9000);

    private readonly Obstacles _obstacles = new(new VoxelField(Planet), new SolidStructures());

    /// <summary>The control has no obstacles, and shows that these hills would swallow a runner.</summary>
    [Fact]
    public void A_runner_who_turns_in_the_hills_stays_above_the_ground()
    {
        Assert.InRange(DeepestFeet(_obstacles), 0, 0.3);
        Assert.InRange(DeepestFeet(null), 1, 3);
    }

    [Fact]
    public void A_player_who_has_gone_round_a_building_is_cut_to_its_place_and_never_shown_inside()
    {
        var kind = GameContent.Standard.Structures.Single(kind => kind.Name == "habitat");
        var body = BuildRules.Standing(kind, new BodyId(1), Ground(20, 20).ToWorld(), yaw: 0);
        _obstacles.Structures.Stand(body.Id, kind, body.Place, new(body.Rotation.X, body.Rotation.Y, body.Rotation.Z, body.Rotation.W));

        var shown = Show([Ground(21.3, 12), Ground(21.3, 16), Ground(21.3, 23), Ground(21.3, 23), Ground(21.3, 23)], _obstacles);

        Assert.DoesNotContain(shown, feet => feet.Z is > 17.75 and < 22.25);
        Assert.InRange((shown[^1] - Ground(21.3, 23)).Length, 0, 0.1);
    }

    private static DoubleVector Ground(double x, double z) =>
        DoubleVector.From(Planet.Surface(WorldPosition.FromMetres(x, Planet.RadiusMetres, z)));

    private static List<DoubleVector> Show(DoubleVector[] states, Obstacles? obstacles)
    {
        var course = new FarCourse(states[0], 0, default);
        var shown = new List<DoubleVector>();
        for (var tick = 1; tick < states.Length * RoundTicks; tick++)
        {
            if (tick % RoundTicks == 0)
                course.Add(states[tick / RoundTicks], tick, shown: tick - 1, obstacles);
            shown.Add(course.At(tick, obstacles));
        }

        return shown;
    }

    private double DeepestFeet(Obstacles? obstacles)
    {
        DoubleVector[] states = [.. Enumerable.Range(0, 400).Select(i => Ground(5 * i, 300 + 5 * (i % 6 < 3 ? i % 6 : 6 - i % 6)))];
        return Show(states, obstacles).Max(feet => _obstacles.Terrain.Sample(feet, out var gradient) / Math.Max(gradient.Length, 1));
    }
}
