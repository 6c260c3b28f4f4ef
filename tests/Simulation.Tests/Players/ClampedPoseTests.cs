using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Reach;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Tests.Players;

public class ClampedPoseTests
{
    [Theory]
    [InlineData(0.7f, 1.6f)]
    [InlineData(1.5f, 1.6f)]
    [InlineData(0f, 0.3f)]
    [InlineData(1.5f, 0.1f)]
    public void Others_see_the_wave_of_a_player_who_steps_aside_or_lies_down(float aside, float eyes)
    {
        var planet = new Planet(7, 8000);
        var field = new VoxelField(planet, 64);
        var place = planet.SpawnPlace(new PlayerId(1));
        var stance = new Stance(QuantisedPose.Standing);
        var seen = new List<float>();
        for (var tick = 1u; tick <= 180; tick++)
        {
            var head = new TrackedPose(new Vector3(aside, eyes, 0), Rotation.None);
            var hand = head with { Position = head.Position + new Vector3(0.2f * MathF.Sin(tick / 10f), 0, 0.4f) };
            stance.Take(QuantisedPose.Of(new AvatarPose(head, hand, hand), 0), tick, default, 0, field, place, tick);
            Assert.Equal(ReachAnswer.Plausible, PoseRules.Check(stance.Pose.ToPose()));
            seen.Add(stance.Pose.ToPose().Right.Position.X);
        }

        Assert.Equal(0.4, seen[90..].Max() - seen[90..].Min(), tolerance: 0.01);
    }
}
