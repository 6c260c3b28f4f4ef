using System.Numerics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Tests.Links;
using PlanetarySurvival.Simulation.Tests.Rules;

namespace PlanetarySurvival.Simulation.Tests.Crowds;

/// <summary>A player of the far tier is shown only where it could be, and is hit where it is shown.</summary>
public sealed class FarShotTests
{
    private const int Shots = 30;

    private static readonly GameDefinition Game = new(new InlineGame(game => game.OnAction<Look>((c, look) =>
    {
        var hit = c.RaycastAsSeen(c.Head with { Direction = look.Aim }, 70);
        if (hit?.Entity.Id != look.Target)
            c.Refuse(ActionRefusal.Nothing);
    })));

    /// <summary>It turns every 2.2 s. A shot beside it is the control: the server accepts no more than what was shown.</summary>
    [Theory]
    [InlineData(false, 0, 0f, 30, 30)]
    [InlineData(true, 0, 0f, 30, 30)]
    [InlineData(false, 10, 0f, 28, 30)]
    [InlineData(false, 0, 0.7f, 0, 0)]
    [Trait("Tier", "2")]
    public void Shots_at_a_walker_who_turns_hit_where_it_is_shown(bool isAcrossBorder, int loss, float aside, int least, int most)
    {
        using var rig = new LinkRig(Game, servers: 2);
        var x = isAcrossBorder ? -7 : 8;
        var walker = rig.AddExtra(GameRig.Beside(x, 10));
        walker.Behaviour = input => new PlayerInput(0, 127, (ushort)(input / 200 % 2 * 32768), 0, PlayerButtons.None);
        var client = Watch(rig, x + 50, loss);
        var results = new List<ActionResult>();
        client.ActionAnswered += results.Add;

        for (var i = 0; i < Shots; i++)
        {
            rig.Run(0.37);

            // A slot has its own error after a turn, which takes a second to fade.
            while (!IsFar(client, walker))
            {
                rig.RunUntil(() => IsFar(client, walker));
                rig.Run(1);
            }

            var aim = FeetOf(client, walker) + Vector3.UnitY - client.Me.Head.Position;
            client.Perform(new Look(aim + aside * Vector3.Normalize(Vector3.Cross(aim, Vector3.UnitY)), walker.Id));
        }

        rig.RunUntil(() => results.Count == Shots);
        Assert.InRange(results.Count(result => result.Outcome == ActionOutcome.Done), least, most);
    }

    /// <summary>The runner stops and is shown too far ahead. Then the crowd leaves, so it gets a slot and glides back.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(0.2)]
    [InlineData(0.4)]
    [Trait("Tier", "2")]
    public void Shots_hit_while_a_runner_changes_tiers(double later)
    {
        using var rig = new LinkRig(Game);
        var runner = rig.AddExtra(GameRig.Beside(8, 5));
        var client = Watch(rig, 58, loss: 0);
        var results = new List<ActionResult>();
        client.ActionAnswered += results.Add;
        runner.Behaviour = _ => new PlayerInput(0, 127, 0, 0, PlayerButtons.Run);
        rig.Run(1.6 + later);
        runner.Behaviour = _ => default;
        rig.Run(0.2);
        Assert.True(IsFar(client, runner));

        foreach (var extra in rig.Servers[0].Extras.Skip(1))
            extra.State.Body = extra.State.Body with { Position = GameRig.Beside(400, 17).RelativeTo(extra.State.Region.Origin) };
        for (var i = 0; i < 8; i++)
        {
            client.Perform(new Look(FeetOf(client, runner) + Vector3.UnitY - client.Me.Head.Position, runner.Id));
            rig.Run(0.2);
        }

        rig.RunUntil(() => results.Count == 8);
        Assert.False(IsFar(client, runner));
        Assert.Equal(Enumerable.Repeat(ActionOutcome.Done, 8), results.Select(result => result.Outcome));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(0.2)]
    [InlineData(0.4)]
    [Trait("Tier", "2")]
    public void A_runner_is_not_shown_beyond_the_wall_that_stops_it(double later)
    {
        using var rig = new LinkRig(Game, stored: [GameRig.Built(Game, "habitat", 5, GameRig.Beside(8, 5), owner: 9)]);
        var runner = rig.AddExtra(GameRig.Beside(8, 19));
        var client = Watch(rig, 58, loss: 0);
        var shown = new List<float>();
        rig.Run(later);

        runner.Behaviour = _ => new PlayerInput(0, -127, 0, 0, PlayerButtons.Run);
        for (var frame = 0; frame < 450; frame++)
        {
            rig.Run(1.0 / 90);
            shown.Add(FeetOf(client, runner).Z);
        }

        var stop = runner.State.Place.RelativeTo(client.Origin).Z;
        Assert.Equal(7.4, runner.State.Place.RelativeTo(default).Z, 0.1);
        Assert.InRange(stop - shown.Min(), -0.1, 0.15);
    }

    [Fact]
    public void A_player_who_lands_is_not_shown_below_the_ground()
    {
        using var rig = new LinkRig(Game);
        var faller = rig.AddExtra(GameRig.Beside(8, 19));
        var client = Watch(rig, 58, loss: 0);
        var ground = faller.State.Place.RelativeTo(client.Origin).Y;
        var shown = new List<float>();

        var from = faller.State.Inputs.Applied;
        faller.Behaviour = input => new PlayerInput(0, 0, 0, 0, input < from + 150 ? PlayerButtons.Jetpack : PlayerButtons.None);
        for (var frame = 0; frame < 720; frame++)
        {
            rig.Run(1.0 / 90);
            shown.Add(FeetOf(client, faller).Y - ground);
        }

        Assert.InRange(shown.Max(), 5, 25);
        Assert.InRange(shown.Min(), -0.2, 0.1);
        Assert.InRange(shown[^1], -0.1, 0.1);
    }

    // A crowd behind the watcher takes the slots of its narrow link.
    private static GameClient Watch(LinkRig rig, double x, int loss)
    {
        rig.AddCrowd(60, x + 6, 17);
        var link = LinkTrials.RoundTrip(100) with { Down = new Bottleneck(160, 64_000), LossPercent = loss };
        var client = rig.Join(GameRig.Beside(x, 17), link).Client;
        rig.Run(6);
        return client;
    }

    private static bool IsFar(GameClient client, Extra extra) => client.Crowd.ToArray().Any(other => other.Id == extra.Id);

    private static Vector3 FeetOf(GameClient client, Extra extra) =>
        client.Crowd.ToArray().Concat(client.Others.ToArray()).Single(other => other.Id == extra.Id).Body.Position;

    [Action(1)]
    private record struct Look(Vector3 Aim, EntityId Target);
}
