using System.Numerics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples;
using PlanetarySurvival.Simulation.Tests.Players;
using PlanetarySurvival.Simulation.Tests.Rules;
using static PlanetarySurvival.Simulation.Tests.Links.LinkTrials;
using static PlanetarySurvival.Simulation.Tests.Links.ShootingRange;

namespace PlanetarySurvival.Simulation.Tests.Links;

/// <summary>Tracked poses with the SDK, over links with delay.</summary>
public sealed class TrackedViewTests
{
    /// <summary>The target changes its pose on the server just as the shot at standing height leaves the client.</summary>
    [Theory]
    [InlineData(1.6f, 0.8f, false)]
    [InlineData(1.6f, 0.8f, true)]
    [InlineData(0.8f, 1.6f, false)]
    [InlineData(0.8f, 1.6f, true)]
    public void A_shot_meets_the_pose_that_the_shooter_saw(float before, float after, bool isAcrossBorder)
    {
        using var rig = new LinkRig(ShootingRange.Game, servers: 2);
        var target = rig.AddExtra(GameRig.Beside(isAcrossBorder ? -5 : 15, Z));
        target.Pose = Postures.With(before);
        var client = rig.Join(GameRig.Beside(5, Z), RoundTrip(250)).Client;
        var results = new List<ActionResult>();
        client.ActionAnswered += results.Add;
        rig.Run(4);

        client.Perform(new Shot(Aim()));
        target.Pose = Postures.With(after);
        rig.Run(1.5);
        client.Perform(new Shot(Aim()));
        rig.RunUntil(() => results.Count == 2);

        Assert.Equal([before > 1, after > 1], results.Select(result => result.Outcome == ActionOutcome.Done));

        Vector3 Aim() => client.Others[0].Body.Position + 1.6f * Vector3.UnitY - client.Me.Head.Position;
    }

    [Theory]
    [InlineData(0.5f)]
    [InlineData(1.5f)]
    public void The_eyes_of_a_player_who_walks_through_its_room_stay_before_a_closed_door(float metresPerSecond)
    {
        var door = LockedHabitat.Built(5, "door", GameRig.Beside(X, Z + 1));
        using var rig = new LinkRig(GameDefinition.Of<Survival>(), stored: [door]);
        var player = rig.Join(GameRig.Beside(X, Z), RoundTrip(50));
        var client = player.Client;
        rig.Run(2);
        var (began, nearest) = (rig.Now, float.MaxValue);
        player.Play = () =>
        {
            var head = Placement.None with { Position = new Vector3(0, 1.6f, metresPerSecond * (float)(rig.Now - began).TotalSeconds) };
            client.TrackInPlayArea(Quaternion.Identity, head, head, head);
            client.Update(default);
            var face = door.Centre.RelativeTo(client.Origin).Z - 0.06f;
            nearest = Math.Min(nearest, face - Math.Max(client.PlayArea.Of(head).Position.Z, client.Me.Head.Position.Z));
        };

        rig.Run(0.1);
        Assert.Equal(0, client.HeadBlockedMetres);
        rig.Run(4);

        Assert.InRange(nearest, 0.08, 0.12);
        Assert.InRange(client.HeadBlockedMetres, 0.15, 0.4);
        Assert.InRange(player.State.Pose.ToPose().Head.Position.Z, 0.25, 0.35);
    }
}
