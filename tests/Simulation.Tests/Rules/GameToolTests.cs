using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>Random numbers, the log, events, limits and replaced components.</summary>
public sealed class GameToolTests
{
    private static readonly Dictionary<string, Action<GameContext>> Excesses = new()
    {
        ["the limits are 0.5 and 2 m"] = c => c.Dig(c.Self.Place, 3, default),
        ["reaches 100 m: the limit is 80 m"] = c => c.Fill(Vertical.Above(c.Self.Place, 100), 1, Material.Stone, default),
        ["reaches 81 m: the limit is 80 m"] = c => c.Raycast(c.Head, 81),
        ["the limits are 0 and 2"] = c => c.SetMovement(3, 1),
        ["the limit is 60"] = c => _ = new ShortText(new string('ü', 31)),
        ["has no named entity type 'guild'"] = c => c.Named("guild", "x"),
        ["holds nothing that is declared With<Mark>"] = c => c.GetHeld<Mark>(Hand.Left),
    };

    public static TheoryData<string> Limits => [.. Excesses.Keys];

    [Theory]
    [MemberData(nameof(Limits))]
    public void A_limit_fails_only_its_handler_and_is_named(string limit)
    {
        var rig = Rig(game => game.OnAction<Act>((c, _) => Excesses[limit](c)).Every<Mark>(1, (_, ref mark) => mark.Value++));
        var player = rig.Join(GameRig.Beside(10, 10));
        var before = player.Own<Mark>().Value;

        Assert.Equal(ActionRefusal.Impossible, player.Perform(new Act()));

        Assert.Contains(limit, Assert.Single(rig.Happenings.OfType<HandlerFailed>()).Cause.Message);
        Assert.True(player.Own<Mark>().Value > before);
    }

    [Fact]
    public void Two_handlers_of_one_entity_draw_different_numbers_in_one_tick()
    {
        var rolls = new List<int>();
        var rig = Rig(game => game.Every<Mark>(1, Roll).Every<Mark>(1, Roll));

        rig.Join(GameRig.Beside(10, 10));
        rig.Run(100);

        Assert.InRange(rolls.Count, 200, 300);
        Assert.Distinct(rolls);

        void Roll(GameContext c, ref Mark _) => rolls.Add(c.Random(int.MaxValue));
    }

    [Fact]
    public void The_log_has_single_lines_at_a_limited_rate_even_from_a_handler_that_fails()
    {
        var rig = Rig(game => game.OnAction<Act>((c, _) =>
        {
            for (var i = 0; i < 900; i++)
                c.Log(i == 0 ? "one\r\n\e[2Jtwo" : new string('x', 10_000));
            throw new InvalidOperationException("on purpose");
        }));

        rig.Join(GameRig.Beside(10, 10)).Perform(new Act());

        var lines = rig.Happenings.OfType<HandlerLogged>().ToArray();
        Assert.Equal(("OnAction<Act>", "one   [2Jtwo"), (lines[0].Handler, lines[0].Text));
        Assert.Equal((HandlerLog.LinesPerSecondMax + 1, HandlerLog.CharactersMax + 1), (lines.Length, lines[1].Text.Length));
        Assert.Contains("are left out", lines[^1].Text);
    }

    [Fact]
    public void The_login_event_runs_once_for_each_login_and_not_at_a_border()
    {
        var rig = Rig(game => game.OnLoggedIn(c => c.Get<Mark>().Value++));
        var player = rig.Join(GameRig.Beside(1, 10));
        var first = player.State.Region;

        player.Input = new PlayerInput(0, 127, 49152, 0, PlayerButtons.Run);
        rig.RunUntil(() => player.State.Region != first);
        rig.Run(30);
        Assert.Equal(1, player.Own<Mark>().Value);
        player.Leave();

        Assert.Equal(2, rig.Rejoin(player).Own<Mark>().Value);
    }

    [Fact]
    public void A_check_that_fails_refuses_the_action_and_one_that_passes_changes_nothing()
    {
        var rig = Rig(game => game.BeforeAction((c, action) => c.Get<Mark>().Value = 1 / (action.Kind == PlayerActionKind.Dig ? 0 : 1))
            .AfterAction((c, action) => c.Log($"{action.Kind} {action.Item} {action.Target.Id} {c.Get<Mark>().Value}")));
        var player = rig.Join(GameRig.Beside(10, 10), items: ("stone", 64));

        var dig = player.Do(PlayerActionKind.Dig, place: GameRig.Beside(12, 10), size: 10);
        var drop = player.Do(PlayerActionKind.Drop, place: Vertical.Above(GameRig.Beside(11, 10), 1), size: 1);

        Assert.Equal(ActionRefusal.Impossible, dig.Refusal);
        Assert.Equal($"Drop stone entity {drop.Body:x16} 0", Assert.Single(rig.Happenings.OfType<HandlerLogged>()).Text);
    }

    [Fact]
    public void A_check_trusts_a_neighbours_list_only_for_the_border_that_it_was_recently_made_for()
    {
        var rig = Rig(_ => { });
        var copies = rig.Replica.Shown.Copies;
        var place = GameRig.Beside(1, 1);
        var covered = RegionId.At(GameRig.Beside(-1, 1));
        var neighbour = RegionId.At(place).Packed;
        byte[] header = [EntitiesCover.Kind, .. BitConverter.GetBytes(neighbour), .. BitConverter.GetBytes(1L)];

        rig.Replica.Context.Frames.Receive("owner", [.. header, 0, .. BitConverter.GetBytes(covered.Packed)]);
        Assert.False(copies.IsComplete(place, covered), "The list itself has not come.");
        rig.Replica.Context.Frames.Receive("owner", [.. header, 1, .. BitConverter.GetBytes(covered.Packed)]);
        Assert.True(copies.IsComplete(place, covered));
        Assert.False(copies.IsComplete(place, RegionId.At(GameRig.Beside(1, -1))));
        rig.Run(3 * ProtocolLimits.TickRate);
        Assert.False(copies.IsComplete(place, covered));
    }

    [Fact]
    public void The_game_hears_of_the_login_and_the_teleport_of_a_client_that_does_not_show_it()
    {
        var rig = Rig(game => game.OnLoggedIn(c => c.Log("login")).OnTeleported((c, _) => c.Log("teleport")));
        var player = rig.Join(GameRig.Beside(10, 10), showsGame: false);

        rig.Teleports.Add(new TeleportOrder(player.Id, 1, GameRig.Beside(-500, 10)));
        rig.Run(2 * ProtocolLimits.TickRate);

        Assert.InRange(player.Place.DistanceMetres(GameRig.Beside(-500, 10)), 0, 1);
        Assert.Equal(["login", "teleport"], rig.Lines);
    }

    [Fact]
    public void A_fill_creates_terrain_that_a_ray_then_meets()
    {
        var hill = Vertical.Above(GameRig.Beside(10, 16), 3);
        var rig = Rig(game => game.OnAction<Act>((c, _) =>
        {
            c.Log($"{c.Raycast(new GameRay(Vertical.Above(hill, 5), -c.Up), 20)?.Metres:0}");
            c.Fill(hill, 2, Material.Stone, default);
        }));
        var player = rig.Join(GameRig.Beside(10, 10));

        player.Perform(new Act());
        player.Perform(new Act());

        Assert.Equal(["8", "3"], rig.Happenings.OfType<HandlerLogged>().Select(line => line.Text));
    }

    [Fact]
    public void A_large_component_is_replaced_in_sleeping_entities_and_a_retired_one_frees_its_bytes()
    {
        var game = new GameDefinition(new InlineGame(game =>
        {
            game.Static(1, "sign", BodyShape.Sphere(1)).With<After>();
            game.Retire(4).Replaces<Before, After>((old, ref now) => now = new After(old.Third, old.Second, old.First));
        }));
        var (one, two, three) = (new ShortText(new string('1', 60)), new ShortText(new string('2', 60)),
            new ShortText(new string('3', 60)));
        byte[] stored = [2, 180, .. Layout.Of<Before>(Layout.Roles.Component).Encode(new Before(one, two, three), new byte[180]), 4, 1, 9];
        var signs = Enumerable.Range(1, 100).Select(id => GameRig.Entity(game, "sign", (ulong)id, GameRig.Beside(id, 500)));

        var rig = new GameRig(game, signs.Select(sign => sign with { Components = new EntityComponents(stored) }));
        rig.Run(90);

        byte[] expected = [3, 180, .. Layout.Of<After>(Layout.Roles.Component).Encode(new After(three, two, one), new byte[180])];
        Assert.Equal(100, rig.Entities.Count(sign => sign.Components.Equals(new EntityComponents(expected))));
    }

    [Fact]
    public void Each_result_of_Near_stays_valid_while_the_handler_searches_again()
    {
        var game = new GameDefinition(new InlineGame(game =>
        {
            game.Static(1, "sheep", BodyShape.Sphere(1)).With<Before>();
            game.Static(2, "wolf", BodyShape.Sphere(1)).With<After>();
            game.OnAction<Act>((c, _) =>
            {
                foreach (var sheep in c.Near<Before>(30))
                    c.Log($"{sheep.Id.Value}: {Enumerable.Range(0, 100).Sum(_ => c.Near<After>(30).Length)}");
            });
        }));
        var rig = new GameRig(game, Enumerable.Range(1, 6).Select(
            id => GameRig.Entity(game, id <= 3 ? "sheep" : "wolf", (ulong)id, GameRig.Beside(10 + id, 10))));

        rig.Join(GameRig.Beside(10, 10)).Perform(new Act());

        Assert.Equal(["1: 300", "2: 300", "3: 300"], rig.Lines);
    }

    [Fact]
    public void One_action_can_grab_a_ball_and_release_it()
    {
        var game = new GameDefinition(new InlineGame(game =>
        {
            game.Rigid(1, "ball", BodyShape.Sphere(0.2f), kilograms: 1).CanBeHeld();
            game.OnAction<Act>((c, _) =>
            {
                c.Grab(Hand.Right);
                c.Release(Hand.Right, 15 * c.Up);
                c.Spawn("ball", GameRig.Beside(20, 20));
            });
        }));
        var rig = new GameRig(game, [GameRig.Entity(game, "ball", 7, Vertical.Above(GameRig.Beside(11, 10), 0.2))]);
        var player = rig.Join(GameRig.Beside(10, 10));

        Assert.Equal(ActionRefusal.None, player.Perform(new Act(), new BodyId(7)));

        Assert.InRange(rig.Entities.Single(ball => ball.Body.Id.Value == 7).Body.Velocity.Y, 5, 15);
        Assert.Equal((2, false), (rig.Entities.Count(), HeldEntity.IsAnyIn(player.State.Game.Components)));
    }

    private static GameRig Rig(Action<GameBuilder> define) => new(new GameDefinition(new InlineGame(game =>
    {
        game.Players.With<Mark>();
        define(game);
    })));

    [Component(1, Seen.BySelf)]
    private record struct Mark(int Value);

    [Component(2, Seen.Nearby)]
    private record struct Before(ShortText First, ShortText Second, ShortText Third);

    [Component(3, Seen.Nearby)]
    private record struct After(ShortText Top, ShortText Middle, ShortText Bottom);

    [Action(1)]
    private record struct Act;
}
