using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>A handler is a transaction, and a message takes effect once.</summary>
public sealed class HandlerTests
{
    public static TheoryData<string, string> Faults => new()
    {
        { "throws", "on purpose" },
        { "loops", "more than 1000 times" },
        { "hides a limit", "more than 32 messages" },
        { "spawns a crowd", "more than 32 entities" },
        { "looks too far", "the limit is 80 m" },
        { "names nothing", "no item 'unobtainium'" },
        { "walks a player", "needs a walker" },
        { "opens what it lacks", "not declared With<Hidden>" },
        { "teleports into space", "above its mean surface" },
    };

    [Theory]
    [MemberData(nameof(Faults))]
    public void A_handler_that_fails_changes_nothing_and_is_reported_by_name(string fault, string cause)
    {
        var rig = new GameRig(Define(game => game.OnAction<Poke>((c, _) =>
        {
            ChangeEverything(c);
            Fail(c, fault);
        })));
        var player = rig.Join(GameRig.Beside(10, 10), items: ("stone", 5));

        Assert.Equal(ActionRefusal.Impossible, player.Perform(new Poke()));
        Assert.Equal(ActionRefusal.Impossible, player.Perform(new Poke()));

        AssertUnchanged(rig, player);
        var failures = rig.Happenings.OfType<HandlerFailed>().ToArray();
        Assert.Equal([false, true], failures.Select(failure => failure.IsRepeat));
        Assert.Equal(("OnAction<Poke>", (EntityId)player.Id), (failures[0].Handler, failures[0].Entity));
        Assert.Contains(cause, failures[0].Cause.Message);
    }

    [Fact]
    public void A_refusal_changes_nothing_and_is_no_failure()
    {
        var rig = new GameRig(Define(game => game.OnAction<Poke>((c, _) =>
        {
            c.Refuse(ActionRefusal.NotOwner);
            ChangeEverything(c);
        })));
        var player = rig.Join(GameRig.Beside(10, 10), items: ("stone", 5));

        Assert.Equal(ActionRefusal.NotOwner, player.Perform(new Poke()));

        AssertUnchanged(rig, player);
        Assert.Empty(rig.Happenings.OfType<HandlerFailed>());
    }

    [Fact]
    public void A_handler_that_returns_changes_everything()
    {
        var rig = new GameRig(Define(game => game.OnAction<Poke>((c, _) => ChangeEverything(c))));
        var player = rig.Join(GameRig.Beside(10, 10), items: ("stone", 5));

        Assert.Equal(ActionRefusal.None, player.Perform(new Poke()));

        Assert.Equal((1, 0u), (player.Own<Score>().Points, player["stone"]));
        Assert.Equal(["brick 3", "stone 4"], rig.Entities.Where(entity => entity.IsDrop).Select(drop => $"{Name(drop)} {drop.Units}").Order());
        Assert.Single(rig.Entities, entity => entity.Motion == EntityMotion.Static);
        rig.RunUntil(() => player.Place.DistanceMetres(GameRig.Beside(-20, -20)) < 1 && player.Own<Score>().Points == 11);

        string Name(EntityRecord drop) => rig.Game!.Content.FindItem(drop.Item)!.Name;
    }

    [Fact]
    public void A_system_that_fails_for_one_entity_runs_for_the_others()
    {
        var game = Define(game => game.Every<Score>(1, CountUnlessPlayer));
        var rig = new GameRig(game, [GameRig.Entity(game, "post", 7, GameRig.Beside(12, 12))]);
        var player = rig.Join(GameRig.Beside(10, 10));

        rig.RunUntil(() => player.Read<Score>(new BodyId(7)).Points > 50);

        Assert.Equal(0, player.Own<Score>().Points);
        Assert.Equal("Every<Score> CountUnlessPlayer", Assert.Single(rig.Happenings.OfType<HandlerFailed>(), failure => !failure.IsRepeat).Handler);
    }

    [Fact]
    public void Handlers_that_answer_each_other_for_ever_do_not_hang_the_tick()
    {
        var rig = new GameRig(Define(game => game.OnAction<Poke>((c, _) => c.Send(c.Self, new Echo())).OnMessage<Echo, Score>((c, echo, ref score) =>
        {
            score.Points++;
            c.Send(c.Sender, echo);
        })));
        var player = rig.Join(GameRig.Beside(10, 10));

        player.Perform(new Poke());

        Assert.InRange(player.Own<Score>().Points, 200, 2000);
        Assert.Single(rig.Messages);
    }

    [Fact]
    public void A_message_that_nobody_takes_expires_once_and_stays_while_that_handler_fails()
    {
        var isBroken = true;
        var rig = new GameRig(Define(game => game.OnAction<Poke>((c, _) => c.Send(new BodyId(404), new Add(3))).OnUndelivered<Add>((c, add) =>
            c.Send(c.Sender, isBroken ? throw new InvalidOperationException() : add))));
        var player = rig.Join(GameRig.Beside(10, 10));

        player.Perform(new Poke());
        rig.RunUntil(() => rig.Happenings.OfType<HandlerFailed>().Any());
        Assert.Single(rig.Messages);
        isBroken = false;
        rig.Run(25 * ProtocolLimits.TickRate);

        Assert.Equal(3, player.Own<Score>().Points);
        Assert.Empty(rig.Entities);
    }

    [Fact]
    public void A_client_is_sent_only_the_components_that_it_may_see()
    {
        var rig = new GameRig(Define(game => game.OnAction<Poke>((c, _) => (c.Get<Score>(), c.Get<Diary>(), c.Get<Secret>()) = (new(1), new(2), new(3)))));
        var (one, other) = (rig.Join(GameRig.Beside(10, 10)), rig.Join(GameRig.Beside(-10, 10)));

        one.Perform(new Poke());

        Assert.Equal((1, 2, 0), (one.Own<Score>().Points, one.Own<Diary>().Page, one.Own<Secret>().Code));
        Assert.Equal((1, 0, 0), (other.Read<Score>(one.Id).Points, other.Read<Diary>(one.Id).Page, other.Read<Secret>(one.Id).Code));
    }

    [Fact]
    public void An_action_is_checked_before_its_handler_runs()
    {
        var game = Define(game => game.OnAction<Choose>((c, _) => c.Get<Score>().Points++));
        var rig = new GameRig(game, [GameRig.Entity(game, "post", 7, Vertical.Above(GameRig.Beside(25, 10), 1))]);
        var player = rig.Join(GameRig.Beside(10, 10));

        Assert.Equal(ActionRefusal.Impossible, player.Perform(new Choose((DayOfWeek)9, false)));
        Assert.Equal(ActionRefusal.Impossible, player.Do(new PlayerAction(PlayerActionKind.Game, Hand.Right, default, 2, 0, 0, Z: 2, 0)).Refusal);
        Assert.Equal(ActionRefusal.Impossible, player.Perform(new Poke()));
        Assert.Equal(ActionRefusal.Gone, player.Perform(new Choose(), new BodyId(8)));
        Assert.Equal(ActionRefusal.OutOfReach, player.Perform(new Choose(), new BodyId(7)));
        Assert.Equal(ActionRefusal.None, player.Perform(new Choose(DayOfWeek.Friday, true)));
        Assert.Equal(1, player.Own<Score>().Points);
    }

    [Fact]
    public void A_rigid_entity_flies_when_it_is_pushed_and_cannot_be_picked_up()
    {
        var game = Define(game => game.OnAction<Poke>((c, _) => c.Send(c.Target, new Echo())).OnMessage<Echo, Score>((c, _, ref _) => c.Push(c.Up * 8)));
        var rig = new GameRig(game, [GameRig.Entity(game, "ball", 7, Vertical.Above(GameRig.Beside(12, 10), 0.3))]);
        var player = rig.Join(GameRig.Beside(10, 10));

        Assert.Equal(ActionRefusal.Impossible, player.Do(new PlayerAction(PlayerActionKind.Take, Hand.Right, default, 0, 0, 0, 0, 7)).Refusal);
        Assert.Equal(ActionRefusal.None, player.Perform(new Poke(), new BodyId(7)));

        Assert.InRange(Vector3.Dot(Assert.Single(rig.Entities).Body.Velocity, Vector3.UnitY), 5, 8);
    }

    [Fact]
    public void Entities_sleep_while_no_player_is_near()
    {
        var game = Define(game => game.Every<Score>(1, (_, ref score) => score.Points++));
        var rig = new GameRig(game, [GameRig.Entity(game, "post", 7, GameRig.Beside(20, 20)), GameRig.Entity(game, "post", 8, GameRig.Beside(20, 400))]);
        rig.Run(90);
        Assert.All(rig.Entities, entity => Assert.Equal(0u, entity.Revision));

        var player = rig.Join(GameRig.Beside(10, 10));
        Assert.Equal([7ul], rig.Entities.Where(entity => entity.Revision > 0).Select(entity => entity.Body.Id.Value));
        Assert.Equal(7ul, Assert.Single(player.Bodies).Id.Value);

        rig.Owner.Kick(player.Id);
        rig.Run(4 * 90);
        var asleep = rig.Entities.ToArray();
        rig.Run(90);
        Assert.Equal(asleep, rig.Entities);
    }

    private static GameDefinition Define(Action<GameBuilder> rules) => new(new InlineGame(game =>
    {
        game.Players.With<Score>().With<Diary>().With<Secret>();
        game.Static(1, "post", BodyShape.Sphere(0.5f)).With<Score>().With<Hidden>();
        game.Rigid(2, "ball", BodyShape.Box(0.3f, 0.3f, 0.3f), 2).With<Score>();
        game.OnMessage<Add, Score>((_, add, ref score) => score.Points += add.Points);
        rules(game);
    }));

    private static void ChangeEverything(GameContext c)
    {
        c.Get<Score>().Points++;
        c.Take("stone", 1);
        c.Give("brick", 3);
        c.Spawn("post", c.Self.Place);
        c.Send(c.Self, new Add(10));
        c.DropInventory();
        c.Teleport(GameRig.Beside(-20, -20));
    }

    private static void AssertUnchanged(GameRig rig, RigPlayer player)
    {
        rig.Run(90);
        Assert.Equal((0, 5u, 0u), (player.Own<Score>().Points, player["stone"], player["brick"]));
        Assert.InRange(player.Place.DistanceMetres(GameRig.Beside(10, 10)), 0, 1);
        Assert.Empty(rig.Entities);
    }

    private static void Fail(GameContext c, string fault)
    {
        Action fail = fault switch
        {
            "loops" => () => Repeat(int.MaxValue, () => c.Random(2)),
            "hides a limit" => () => Record.Exception(() => Repeat(40, () => c.Send(c.Self, new Add(1)))),
            "spawns a crowd" => () => Repeat(40, () => c.Spawn("post", c.Self.Place)),
            "looks too far" => () => c.NearestPlayer(double.PositiveInfinity),
            "names nothing" => () => c.Give("unobtainium", 1),
            "walks a player" => c.Jump,
            "opens what it lacks" => () => c.Get<Hidden>(),
            "teleports into space" => () => c.Teleport(new(long.MaxValue, 0, 0)),
            _ => () => throw new InvalidOperationException("on purpose"),
        };
        fail();

        static void Repeat(int times, Action action)
        {
            for (var i = 0; i < times; i++)
                action();
        }
    }

    private static void CountUnlessPlayer(GameContext c, ref Score score)
    {
        score.Points++;
        Assert.False(c.Self.Id.IsPlayer);
    }

    [Component(1, Seen.Nearby)]
    private record struct Score(int Points);

    [Component(2, Seen.BySelf)]
    private record struct Diary(int Page);

    [Component(3, Seen.Never)]
    private record struct Secret(int Code);

    [Component(4, Seen.Never)]
    private record struct Hidden;

    [Message(1)]
    private record struct Add(int Points);

    [Message(2)]
    private record struct Echo;

    [Action(1)]
    private record struct Poke;

    [Action(2)]
    private record struct Choose(DayOfWeek Day, bool IsSure);
}
