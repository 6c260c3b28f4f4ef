using System.Numerics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.World.Bodies;
using static PlanetarySurvival.Simulation.Tests.Links.LinkTrials;
using static PlanetarySurvival.Simulation.Tests.Links.ShootingRange;

namespace PlanetarySurvival.Simulation.Tests.Links;

public class LagCompensationTests
{
    private const int Shots = 25;
    private static readonly BodyId Thrown = new(77);

    [Theory]
    [InlineData(50, false, false)]
    [InlineData(250, false, false)]
    [InlineData(250, true, false)]
    [InlineData(150, false, true)]
    [InlineData(150, true, true)]
    public void A_shot_hits_the_runner_that_it_was_aimed_at(double roundTrip, bool isAcrossBorder, bool isReleased) =>
        Assert.InRange(Hits(seed: 1, RoundTrip(roundTrip), Shots, isAcrossBorder, isReleased), 0.9, 1);

    [Fact]
    public void A_shot_hits_in_a_crowd_whose_updates_are_rare() => Assert.InRange(
        Hits(seed: 1, RoundTrip(100) with { Down = new(160, 64_000) }, Shots, prepare: (rig, _) => rig.AddCrowd(30, 50, 17)), 0.9, 1);

    /// <summary>The others fill the focus, so the runner's place is extrapolated.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_shot_hits_a_distant_runner(bool isAcrossBorder)
    {
        Assert.InRange(Hits(seed: 1, RoundTrip(100), Shots, isAcrossBorder, prepare: FaceRunner, metres: 50), 0.9, 1);

        void FaceRunner(LinkRig rig, LinkPlayer shooter)
        {
            rig.AddCrowd(6, isAcrossBorder ? 16 : 66, 17);
            shooter.Play = () =>
            {
                shooter.Client.Step(new PlayerInput(0, 0, 49152, 0, PlayerButtons.None));
                shooter.Client.Frame();
            };
        }
    }

    [Fact]
    public void The_plain_ray_still_meets_the_present() => Assert.InRange(Hits(seed: 1, RoundTrip(150), Shots, isPlain: true), 0, 0.2);

    [Fact]
    public void The_rewind_ends_at_a_quarter_of_a_second() => Assert.InRange(Hits(seed: 1, RoundTrip(500), Shots), 0, 0.2);

    /// <summary>A client at 20 ms says that it saw the world a second ago.</summary>
    [Fact]
    public void A_modified_client_gets_no_more_than_the_server_has_measured()
    {
        var behind = new List<double>();
        var game = new GameDefinition(new InlineGame(game => game.OnAction<Point>((c, _) =>
            behind.Add(c.NearestPlayer(60) is { } runner ? c.FindAsSeen(runner)!.Value.Place.DistanceMetres(runner.Place) : 0))));
        using var rig = new LinkRig(game);
        var runner = rig.AddExtra(GameRig.Beside(X, 5));
        var player = rig.Join(GameRig.Beside(X + 2, Z), RoundTrip(20));
        rig.Run(3);
        runner.Behaviour = _ => new PlayerInput(0, 127, 0, 0, PlayerButtons.Run);
        rig.Run(1.5);
        rig.Servers[0].Tampers = message =>
        {
            if (!InputRun.TryRead(message, new PlayerInput[InputRun.InputsMax], out var run))
                return message;

            var bytes = new byte[InputRun.SizeMax];
            var lie = new ActionContext(run.Pose!.Value, new ActionView(run.Seen.Tick - 90).With(runner.Id.Value, 30), default);
            return bytes[..InputRun.Write(bytes, run.Seen, run.FirstSequence, run.Inputs, lie.Pose, _ => lie)];
        };
        player.Client.Perform(new Point());
        rig.RunUntil(() => behind.Count == 1);

        // At 7 m/s: its 20 ms, and the most that a client on such a link may wait before it shows a snapshot.
        Assert.InRange(behind[0] / 7, 0.02, 0.16);
    }

    [Theory]
    [InlineData("catch", ActionRefusal.None)]
    [InlineData("take", ActionRefusal.None)]
    [InlineData("point", ActionRefusal.None)]
    [InlineData("touch", ActionRefusal.OutOfReach)]
    public void What_flies_past_is_reached_where_it_was_seen_but_only_by_a_grab_or_an_action_that_asks_for_it(string action, ActionRefusal expected)
    {
        using var rig = new LinkRig(ShootingRange.Game);
        var player = rig.Join(GameRig.Beside(X, Z), RoundTrip(250));
        rig.Run(2);
        Throw(player, isDrop: action == "take");
        var client = player.Client;
        rig.RunUntil(() => client.Bodies is [var body] && body.Centre.Position.Z - client.Feet.Z > 3);

        Assert.Equal(expected, Result(rig, client, action switch
        {
            "catch" => client.Perform(new Catch(), Thrown),
            "take" => client.Take(Thrown),
            "point" => client.Perform(new Point(), Thrown),
            _ => client.Perform(new Touch(), Thrown),
        }));
    }

    [Fact]
    public void A_reach_that_a_game_measures_itself_holds_against_a_runner()
    {
        using var rig = new LinkRig(ShootingRange.Game);
        var runner = rig.AddExtra(GameRig.Beside(X + 1, 5));
        var client = rig.Join(GameRig.Beside(X, Z), RoundTrip(250)).Client;
        rig.Run(3);
        runner.Behaviour = _ => new PlayerInput(0, 127, 0, 0, PlayerButtons.Run);
        rig.RunUntil(() => client.Others[0].Body.Position.Z > client.Feet.Z + 1);
        var hit = client.Perform(new Stab(), runner.Id);
        var results = new List<ActionResult>();
        client.ActionAnswered += results.Add;
        rig.Run(0.25);
        client.Perform(new Stab(), runner.Id);
        rig.RunUntil(() => results.Count == 2);

        Assert.Equal([(hit, ActionRefusal.None), (hit + 1, ActionRefusal.Nothing)], results.Select(result => (result.Number, result.Refusal)));
    }

    /// <summary>The wall appears on the server after the shot has left the client.</summary>
    [Fact]
    public void Structures_count_as_they_are_now()
    {
        using var rig = new LinkRig(ShootingRange.Game);
        rig.AddExtra(GameRig.Beside(X, Z + 12));
        var player = rig.Join(GameRig.Beside(X, Z), RoundTrip(250));
        var client = player.Client;
        rig.Run(2);
        var shot = new Shot(client.Others[0].Head.Position - client.Me.Head.Position);
        Assert.Equal(ActionRefusal.None, Result(rig, client, client.Perform(shot)));

        var number = client.Perform(shot);
        rig.Run(0.08);
        player.State.Region.Entities.Add(GameRig.Built(ShootingRange.Game, "habitat", 5, GameRig.Beside(X, Z + 6), owner: 9));
        Assert.Equal(ActionRefusal.Nothing, Result(rig, client, number));
    }

    /// <summary>The shooter crosses back and forth, so some of its shots are forwarded, and all count in two servers' ticks.</summary>
    [Fact]
    public void Shots_hit_while_the_shooter_changes_servers()
    {
        LinkPlayer? shooter = null;
        var hits = Hits(seed: 1, RoundTrip(150), shots: 60, isAcrossBorder: true, prepare: (_, player) => (shooter = player).Commute(3.5));

        Assert.InRange(shooter!.Client.Statistics.Transfers, 6, 20);
        Assert.InRange(hits, 0.9, 1);
    }

    // It passes a metre beside the player, at 15 m/s.
    private static void Throw(LinkPlayer player, bool isDrop)
    {
        var place = Vertical.Above(GameRig.Beside(X + 1, Z - 12), 2);
        var entity = isDrop
            ? EntityRecord.AtRest(Thrown, (Item)Material.Stone, 64, place, ShootingRange.Game.Content)
            : GameRig.Entity(ShootingRange.Game, "ball", Thrown.Value, place);
        player.State.Region.Entities.Add(entity with { Body = entity.Body with { Velocity = new Vector3(0, 5, 15) } });
    }

    private static ActionRefusal Result(LinkRig rig, GameClient client, uint number)
    {
        ActionResult? answer = null;
        client.ActionAnswered += result => answer = result.Number == number ? result : answer;
        rig.RunUntil(() => answer is not null);
        return answer!.Value.Refusal;
    }
}
