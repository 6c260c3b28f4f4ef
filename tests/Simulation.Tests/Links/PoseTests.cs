using System.Numerics;
using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Tests.Rules;
using static PlanetarySurvival.Simulation.Tests.Links.LinkTrials;

namespace PlanetarySurvival.Simulation.Tests.Links;

public class PoseTests
{
    private static readonly NetworkConditions Jittery = RoundTrip(60) with { Jitter = TimeSpan.FromMilliseconds(20), LossPercent = 2 };

    [Theory]
    [InlineData(90, false)]
    [InlineData(90, true)]
    [InlineData(72, false)]
    [InlineData(120, false)]
    public void A_hand_moves_evenly_despite_jitter_and_loss_on_its_owners_link(double framesPerSecond, bool isReleased) =>
        Assert.InRange(HandSpeedError(seed: 1, Jittery, seconds: 10, framesPerSecond, isReleased), 0, 0.2);

    [Fact]
    public void A_hand_that_is_held_still_does_not_swing_with_the_head()
    {
        var gaps = new Blackouts(TimeSpan.FromMilliseconds(120), TimeSpan.FromSeconds(1.5), ForAll: false);

        Assert.InRange(HandSwing(seed: 1, RoundTrip(60) with { Stall = gaps }, seconds: 6), 0, 0.01);
        Assert.InRange(HandSwing(seed: 1, RoundTrip(60) with { Blackout = gaps }, seconds: 6), 0, 0.04);
    }

    [Fact]
    public void A_handler_finds_the_hand_where_it_acted_although_that_packet_was_lost()
    {
        var errors = new List<double>();
        var game = new GameDefinition(new InlineGame(game => game.OnAction<Swing>((c, swing) =>
            errors.Add(Math.Abs(c.HandOf(Hand.Right).From.MetresFromCentre - c.Self.Place.MetresFromCentre - swing.Height)))));
        using var rig = new LinkRig(game);
        var player = rig.Join(GameRig.Beside(X, Z), Jittery with { LossPercent = 20, LossRun = 4 });
        var frame = 0;
        player.Play = () =>
        {
            var height = 1.3f + 0.4f * MathF.Sin(++frame / 8f);
            player.Client.Pose = WithHandAt(height);
            if (frame % 30 == 0 && frame > 180)
                player.Client.Perform(new Swing(height));
            player.Client.Step(default);
        };
        rig.RunUntil(() => errors.Count == 30);

        Assert.InRange(errors.Max(), 0, 0.005);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Hands_move_in_a_menu_where_no_input_is_made(bool isReleased)
    {
        using var rig = new LinkRig();
        var player = rig.Join(GameRig.Beside(X, Z), RoundTrip(60), isReleased: isReleased);
        rig.Run(1);
        player.Play = player.Client.Poll;
        player.Client.Pose = WithHandAt(1.5f);
        rig.Run(0.5);

        Assert.Equal(WithHandAt(1.5f), player.State.Pose);
    }

    private static QuantisedPose WithHandAt(float height) =>
        QuantisedPose.Standing with { Right = QuantisedPart.Of(new TrackedPose(new Vector3(0.2f, height, 0.3f), Rotation.None)) };

    [Action(1)]
    public record struct Swing(float Height);
}
