using System.Numerics;
using PlanetarySurvival.Bots.Motion;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Reach;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Tests.Players;

public class StanceTests
{
    private static readonly Planet Planet = new(7, 8000);
    private readonly VoxelField _field = new(Planet, 64);
    private readonly Stance _stance = new(QuantisedPose.Standing);
    private readonly WorldPosition _origin;
    private readonly PlayerBody _body;
    private uint _tick = 1000;

    public StanceTests()
    {
        var place = Planet.SpawnPlace(new PlayerId(1));
        _origin = RegionId.At(place).Origin;
        _body = new PlayerBody(place.RelativeTo(_origin), default, BodyFlags.None, 0);
    }

    [Fact]
    public void A_pose_that_a_person_can_hold_is_taken_as_it_is()
    {
        var pose = Standing(right: new Vector3(0.3f, 1.3f, 0.5f));

        Assert.Null(Take(pose, 100));
        Assert.Equal(pose, _stance.Pose);
    }

    [Fact]
    public void A_hand_too_far_away_is_held_at_arms_length_and_the_head_goes_on()
    {
        var pose = Standing(head: new Vector3(0, 1.5f, 0.1f), right: new Vector3(0, 1, 30));

        Assert.Equal(Refusal.PoseImpossible, Take(pose, 100));
        Assert.Equal(pose.Head, _stance.Pose.Head);
        Assert.Equal(ReachAnswer.Plausible, PoseRules.Check(_stance.Pose.ToPose()));
        Assert.InRange(_stance.Pose.ToPose().Right.Position.Z, 0.9f, 1.1f);
    }

    [Fact]
    public void An_impossible_head_is_clamped()
    {
        Assert.Equal(Refusal.PoseImpossible, Take(Standing(head: new Vector3(0, 20, 0)), 100));
        Assert.InRange(_stance.Pose.ToPose().Head.Position.Y, 2.1, ReachLimits.HeadMetresMax);
    }

    /// <summary>As after a tracker was lost, or the player has centred the view anew.</summary>
    [Fact]
    public void A_leap_is_shown_as_soon_as_the_way_fits_the_time()
    {
        var pose = Standing(head: new Vector3(0.4f, 1.5f, 0.1f));
        Assert.Null(Take(QuantisedPose.Standing, 100));
        _tick++;
        Assert.Null(Take(Standing(head: new Vector3(0, 1.61f, 0.08f)), 101));
        _tick++;
        Assert.Equal(Refusal.PoseTooFast, Take(pose, 102));

        uint input = 102;
        for (; _stance.Pose != pose && input < 200; input++, _tick++)
            Take(pose, input);
        Assert.InRange(input - 102, 2u, 15u);
    }

    /// <summary>Ten minutes a seed of people who reach, dig and talk, by trackers that err, over paths that lose packets or delay them up to 2 s.</summary>
    [Fact]
    public void What_trackers_report_of_people_is_never_refused()
    {
        GenerateGround();
        uint input = 0;
        for (var seed = 1; seed <= Soak.Or(2, 6); seed++)
        {
            var random = new Random(seed);
            var motion = new TrackedMotion((ulong)seed);
            var heldUntil = 0u;
            for (var end = _tick + 600 * 90; _tick < end; _tick++)
            {
                var pose = motion.Next(speed: 5 * (_tick / 2000 % 2));
                input++;
                if (random.Next(3000) == 0)
                    heldUntil = _tick + (uint)random.Next(180);
                if (_tick >= heldUntil && random.Next(20) > 0 && Take(pose, input) is not null)
                    Assert.Fail($"seed {seed}, tick {_tick}: {pose.ToPose()} after {_stance.Pose.ToPose()} was refused");
            }

            _stance.Restart();
            input = 0;
            _tick += 900;
        }
    }

    [Fact]
    public void A_head_in_rock_leaves_the_former_pose()
    {
        // Feet twenty metres below the ground: no head is free there.
        var buried = _body with { Position = _body.Position - new Vector3(0, 20, 0) };
        var pose = Standing(head: new Vector3(0, 1.5f, 0.1f));

        Assert.Equal(Refusal.PoseInRock, _stance.Take(pose, 100, buried, 0, _field, _origin, _tick));
        Assert.Equal(QuantisedPose.Standing, _stance.Pose);
    }

    // The planet answers without it too, but slowly.
    private void GenerateGround()
    {
        var feet = ChunkId.At(WorldPosition.From(_origin, _body.Position));
        for (var i = 0; i < 27; i++)
        {
            var chunk = _field.Blank(feet.Neighbour(i % 3 - 1, i / 3 % 3 - 1, i / 9 - 1));
            chunk.Generate(Planet);
            _field.Install(chunk);
        }
    }

    private Refusal? Take(QuantisedPose pose, uint input) => _stance.Take(pose, input, _body, 0, _field, _origin, _tick);

    private static QuantisedPose Standing(Vector3? head = null, Vector3? right = null)
    {
        var pose = QuantisedPose.Standing.ToPose();
        return QuantisedPose.Of(
            pose with
            {
                Head = pose.Head with { Position = head ?? pose.Head.Position },
                Right = pose.Right with { Position = right ?? pose.Right.Position },
            },
            0);
    }
}
