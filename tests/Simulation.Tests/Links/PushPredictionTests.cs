using System.Numerics;
using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples.Cookbook;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Tests.Rules;

namespace PlanetarySurvival.Simulation.Tests.Links;

/// <summary>The SDK predicts pushes and jetpack factors, over links with delay and loss.</summary>
public sealed class PushPredictionTests
{
    private readonly Queue<Action<GameContext>?> _script = new();
    private readonly List<float> _landings = [];

    public static TheoryData<int, int> Links => new() { { 0, 0 }, { 100, 0 }, { 250, 0 }, { 100, 5 }, { 250, 5 } };

    [Theory]
    [MemberData(nameof(Links))]
    public void A_club_knocks_a_player_back_and_stuns_it_without_a_correction(int roundTrip, int loss)
    {
        using var rig = new LinkRig(GameDefinition.Of<CookbookGame>());
        var attacker = rig.Join(GameRig.Beside(300, 300), new NetworkConditions());
        var victim = rig.Join(GameRig.Beside(302, 300), Link(roundTrip, loss), seed: 2);
        rig.Run(2);
        var (before, corrections) = (victim.State.Place, victim.Client.Statistics.Corrections);

        attacker.Client.Perform(new Swing(), victim.Id);
        rig.RunUntil(() => victim.Client.Own<Brawler>().BlowsTaken == 1);
        Hold(victim, new PlayerInput(0, 127, 0, 0, PlayerButtons.Run | PlayerButtons.Jetpack));
        rig.Run(1.1);
        var stunned = victim.Client.Body;
        var way = victim.Client.Position.RelativeTo(before);
        rig.RunUntil(() => victim.State.Body.Flags.HasFlag(BodyFlags.Jetting), seconds: 2);
        rig.Run(1);

        Assert.Equal((BodyFlags.OnGround, Vector3.Zero), (stunned.Flags, stunned.Velocity));
        Assert.InRange(way.X, 2.5, 6);
        Assert.InRange(way.Z, -0.5, 0.5);
        Assert.InRange(victim.Client.Statistics.Corrections - corrections, 0, CorrectionsMax(loss));
    }

    [Theory]
    [MemberData(nameof(Links))]
    public void Pushes_and_a_change_of_factors_within_one_round_trip_need_no_correction(int roundTrip, int loss)
    {
        using var rig = new LinkRig(Game());
        var player = Join(rig, Link(roundTrip, loss));
        Hold(player, new PlayerInput(0, 127, 0, 0, PlayerButtons.None));
        var corrections = player.Client.Statistics.Corrections;
        Action<GameContext> push = c => c.Push(new Vector3(2, 3, 0));

        foreach (var (first, second, third) in new[] { (push, push, push), (push, Slow(0.5), push), (Slow(0.8), push, push) })
        {
            Script(first, null, null, null, second, null, null, null, third);
            rig.Run(3);
        }

        Assert.True(_landings.Count >= 3);
        Assert.InRange(player.Client.Statistics.Corrections - corrections, 0, CorrectionsMax(loss));

        static Action<GameContext> Slow(double factor) => c => c.SetMovement(factor, factor, factor);
    }

    [Theory]
    [Trait("Tier", "2")]
    [InlineData(0, 0, 0)]
    [InlineData(250, 0, 0)]
    [InlineData(100, 5, 20)]
    [InlineData(250, 5, 20)]
    public void Ten_thousand_pushes_need_no_correction_unless_losses_use_up_the_grace(int roundTrip, int loss, int correctionsMax)
    {
        using var rig = new LinkRig(Game());
        var player = Join(rig, Link(roundTrip, loss));
        var corrections = player.Client.Statistics.Corrections;

        for (var i = 0; i < 10_000; i++)
        {
            var push = new Vector3(i / 90 % 2 == 0 ? 0.05f : -0.05f, 0.05f, 0);
            _script.Enqueue(c => c.Push(push));
        }

        rig.RunUntil(() => _script.Count == 0, seconds: 120);

        Assert.InRange(player.Client.Statistics.Corrections - corrections, 0, correctionsMax);
        Assert.False(player.State.Conduct.WasRefused);
    }

    [Theory]
    [MemberData(nameof(Links))]
    [Trait("Tier", "2")]
    public void A_push_is_applied_once_while_the_player_changes_servers(int roundTrip, int loss)
    {
        using var rig = new LinkRig(Game(), servers: 2);
        var player = Join(rig, Link(roundTrip, loss), x: 3);
        player.Commute(metres: 8);
        var (pushes, transfersWithPush) = (0, 0);

        // Each push comes a little earlier before the transfer, so some are pending and some in flight when it happens.
        for (; pushes < 8; pushes++)
        {
            var from = player.State;
            var metres = SimulationOptions.TransferHysteresisMetres - 0.1 - 0.2 * pushes;
            rig.RunUntil(() => from.Region.Id.DistanceMetres(from.Place) > metres);
            Script(c => c.Push(new Vector3(0, 4, 0)));
            rig.RunUntil(() => from.IsFrozen);
            transfersWithPush += Mobility.In(from.Game.Components).IsPushed ? 1 : 0;
            rig.Run(2);
        }

        Assert.Equal(pushes, _landings.Count);
        Assert.All(_landings, speed => Assert.InRange(speed, 2.5, 5.5));
        Assert.True(roundTrip == 0 || transfersWithPush > 0);
        Assert.InRange(player.Client.Statistics.Corrections, 0, CorrectionsMax(loss));
    }

    // Several losses in a row can delay a push beyond its grace.
    private static int CorrectionsMax(int loss) => loss > 0 ? 1 : 0;

    private static NetworkConditions Link(int roundTrip, int loss) =>
        new() { Delay = TimeSpan.FromMilliseconds(roundTrip / 2.0), LossPercent = loss };

    private static void Hold(LinkPlayer player, PlayerInput input) => player.Play = () => player.Client.Step(input);

    private LinkPlayer Join(LinkRig rig, NetworkConditions link, double x = 300)
    {
        var player = rig.Join(GameRig.Beside(x, 300), link);
        rig.Run(2);
        _landings.Clear();
        return player;
    }

    private void Script(params Action<GameContext>?[] ticks) => Array.ForEach(ticks, _script.Enqueue);

    private GameDefinition Game() => new(new InlineGame(game =>
    {
        game.Players.With<Legs>();
        game.Every<Legs>(1, (c, ref _) => (_script.TryDequeue(out var rule) ? rule : null)?.Invoke(c));
        game.OnLanded((_, speed) => _landings.Add(speed));
    }));

    [Component(1, Seen.Never)]
    private record struct Legs;
}
