using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Tests.Pieces;
using PlanetarySurvival.Simulation.Tests.Rules;

namespace PlanetarySurvival.Simulation.Tests.Players;

/// <summary>Rules start from a tracked pose only where it is free, and hit and see a player as it holds itself.</summary>
public sealed class FigureTests
{
    // The middle of the structure. A habitat's back wall is from 1.8 to 2 m along z.
    private const double X = 30, Z = 30;

    private Plot _plot = null!;
    private Action<GameContext> _rule = _ => { };

    [Theory]
    [InlineData(0.2f)]
    [InlineData(0.8f)]
    public void A_hand_through_a_wall_shoots_nobody_inside(float reach)
    {
        Build("habitat");
        Join(0, 0);
        var archer = Join(0, 2.41, Postures.With(right: new Vector3(0, 1.35f, -reach)));

        var hand = Ask(archer, c => c.HandOf(Hand.Right).From);
        var hit = Ask(archer, c => c.Raycast(new GameRay(hand, -Vector3.UnitZ), 9));

        Assert.False(hit!.Value.Entity.Id.IsPlayer);
        Assert.Equal(Math.Max(2.41 - reach, 2.05), Local(hand).Z, 0.02);
    }

    [Fact]
    public void A_hand_through_a_wall_of_pieces_stays_on_its_side()
    {
        _plot = new Plot(Define);
        var player = _plot.BuildRoom();
        var wall = Plot.PieceAt("wall", 0, 0, 1).Middle.ToWorld();
        player.Put(Plot.At(wall.RelativeTo(default).X, wall.RelativeTo(default).Z + 0.6, 0.1));
        Hold(player, Postures.With(right: new Vector3(0, 1.35f, -0.95f)));

        Assert.InRange(Ask(player, c => c.HandOf(Hand.Right).From).RelativeTo(wall).Z, 0.05, 0.3);
    }

    [Fact]
    public void A_hand_through_a_trunk_stays_before_it()
    {
        _plot = new Plot(Define);
        var tree = Enumerable.Range(1, 50).Select(i => _plot.PlantNear(20 * i, Z)).First(plant => plant.Kind.Boxes.Any(box => box.IsSolid));
        var player = _plot.Rig.Join(Plot.Beside(tree, 0, -0.9f));
        Hold(player, Postures.With(right: new Vector3(0, 1.35f, 0.95f)));

        var hit = Ask(player, c => c.Raycast(c.HandOf(Hand.Right), 2))!.Value;

        Assert.Equal(tree.Id, hit.Plant?.Id);
        Assert.Equal(0.05, hit.Metres, 0.02);
    }

    [Fact]
    public void A_hand_stops_above_the_ground()
    {
        Build("battery");
        var player = Join(5, 5, Postures.With(eyes: 0.5f, right: new Vector3(0, -0.5f, 0.3f)));

        Assert.InRange(Ask(player, c => c.HandOf(Hand.Right).From).MetresFromCentre - player.Place.MetresFromCentre, 0, 0.1);
    }

    [Fact]
    public void A_head_that_leans_into_a_wall_neither_looks_nor_is_hit_through_it()
    {
        Build("habitat");
        var inside = Join(0, 1.39, Postures.With(forward: 0.59f));
        var outside = Join(0, 8);

        Assert.Equal(1.7, Local(Ask(inside, c => c.Head.From)).Z, 0.02);
        Assert.All([1.2, 1.4, 1.6], height => Assert.False(Hits(outside, 0, 2, height)));
    }

    [Theory]
    [InlineData(0.55f, true)]
    [InlineData(0f, false)]
    public void A_player_who_leans_round_a_corner_hits_and_is_hit(float lean, bool isExposed)
    {
        Build("habitat");
        var leaner = Join(1.55, 2.45, Postures.With(aside: lean));
        var opponent = Join(2.1, -6);

        Assert.Equal(isExposed, Hits(leaner, 2.1, -6, 1.4));
        Assert.Equal(isExposed, Hits(opponent, 2.1, 2.45, 1.6));
        Assert.Equal(isExposed, Ask(opponent, c => c.Sees(c.Find(leaner.Id)!.Value)));
    }

    [Fact]
    public void A_hand_that_shoots_round_a_corner_is_hit()
    {
        Build("habitat");
        var hidden = Join(1.5, 2.45, Postures.With(right: new Vector3(0.8f, 1.35f, 0)));
        var opponent = Join(2.3, -6);

        Assert.True(Ask(hidden, c => c.Raycast(c.HandOf(Hand.Right) with { Direction = -Vector3.UnitZ }, 20))?.Entity.Id.IsPlayer);
        Assert.True(Hits(opponent, 2.3, 2.45, 1.35));
    }

    [Theory]
    [InlineData(0.8f, false)]
    [InlineData(1.6f, true)]
    public void A_shot_passes_over_a_player_who_ducks(float eyes, bool isHit)
    {
        Build("battery");
        Join(0, 1, Postures.With(eyes));

        Assert.Equal(isHit, Hits(Join(0, -8), 0, 1, 1.6));
    }

    /// <summary>Play without a headset holds the eyes at exactly 1.62 m.</summary>
    [Theory]
    [InlineData("generator", 1.75f, true)]
    [InlineData("generator", 1.2f, false)]
    [InlineData("battery", 0.5f, false)]
    [InlineData("battery", 1.6f, true)]
    [InlineData("generator", 1.62f, false)]
    [InlineData("generator", null, false)]
    [InlineData("battery", null, true)]
    public void Sight_goes_to_the_tracked_head_and_otherwise_to_the_chest(string cover, float? eyes, bool isSeen)
    {
        Build(cover);
        var hider = Join(0, 1, eyes is null ? null : Postures.With(eyes.Value));
        var seeker = Join(0, -8);

        Assert.Equal(isSeen, Ask(seeker, c => c.Sees(c.Find(hider.Id)!.Value)));
        Assert.Equal(isSeen, Ask(hider, c => c.Sees(c.Find(seeker.Id)!.Value)));
    }

    [Theory]
    [InlineData(0.55f, ActionRefusal.None)]
    [InlineData(0f, ActionRefusal.Blocked)]
    public void An_action_reaches_the_head_that_leans_round_a_corner(float lean, ActionRefusal expected)
    {
        Build("habitat");
        var leaner = Join(1.55, 2.45, Postures.With(aside: lean));

        Assert.Equal(expected, Join(2.45, -1).Perform(new Act(), leaner.Id));
    }

    [Theory]
    [InlineData(-60f, 0f)]
    [InlineData(60f, 0f)]
    [InlineData(0f, 60f)]
    public void No_pose_makes_a_player_unhittable(float eyes, float aside)
    {
        Build("battery");
        Join(5, 0, Postures.With(eyes, aside));
        var shooter = Join(5, -8);

        Assert.True(Hits(shooter, 5, 0, 0.4));
        Assert.True(Hits(shooter, 4.7, 0, 0.4));
    }

    [Theory]
    [InlineData(0.37, 0.9, true)]
    [InlineData(0.42, 0.9, false)]
    [InlineData(0, 1.77, true)]
    [InlineData(0, 1.83, false)]
    public void An_untracked_player_is_the_capsule_that_moves(double aside, double height, bool isHit)
    {
        Build("battery");
        Join(5, 0);

        Assert.Equal(isHit, Hits(Join(5 + aside, -8), 5 + aside, 0, height));
    }

    private static Vector3 Local(WorldPosition place) =>
        place.RelativeTo(Plot.At(X, Z, place.MetresFromCentre - GameRig.Planet.RadiusMetres));

    private void Define(GameBuilder game) => game.OnAction<Act>((c, _) => _rule(c));

    private void Build(string structure) =>
        _plot = new Plot(Define, stored: game => [GameRig.Built(game, structure, 77, Plot.At(X, Z), owner: 1)]);

    private RigPlayer Join(double x, double z, QuantisedPose? pose = null)
    {
        var player = _plot.Join(X + x, Z + z);
        Hold(player, pose ?? QuantisedPose.Standing);
        return player;
    }

    private void Hold(RigPlayer player, QuantisedPose pose)
    {
        player.Pose = pose;
        _plot.Rig.Run(ProtocolLimits.TickRate);
    }

    private bool Hits(RigPlayer shooter, double x, double z, double height) => Ask(shooter, c =>
        c.Raycast(c.Head with { Direction = Plot.At(X + x, Z + z, height).RelativeTo(c.Head.From) }, 20)?.Entity.Id.IsPlayer == true);

    private T Ask<T>(RigPlayer player, Func<GameContext, T> question)
    {
        var answers = new List<T>();
        _rule = c => answers.Add(question(c));
        Assert.Equal(ActionRefusal.None, player.Perform(new Act()));
        return Assert.Single(answers);
    }

    [Action(1)]
    private record struct Act;
}
