using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>A timer or message takes effect once, or waits. What waits takes no room from play, and can be seen and cancelled.</summary>
public sealed class WaitingTests
{
    private const int Second = ProtocolLimits.TickRate;

    private static readonly WorldPosition Meadow = GameRig.Beside(10, 10);
    private static readonly EntityAddress Bell = EntityAddress.Of(new BodyId(7), GameRig.Beside(12, 10));

    private bool _isBroken;
    private int _calls;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_repeating_timer_outlasts_a_handler_that_fails_or_is_switched_off(bool isOff)
    {
        var rig = Rig(c => c.Post(Bell, new Ring(1000), at: c.Now));
        rig.Join(Meadow).Perform(new Act());
        var map = rig.Owner.Context.Map;
        _isBroken = !isOff;
        var off = new Isolation(default, default, "OnMessage<Ring, Rings>", "off", false);
        rig.Owner.MapChanged(map.With(LeaderAdvice.None with { Isolations = isOff ? [off] : [] }));

        rig.Run(100 * Second);
        Assert.Equal(1, Rung(rig));
        Assert.InRange(_calls, 1, 40);
        Assert.InRange(rig.Owner.Backlog.LateSeconds[1], 97, 100);
        _isBroken = false;
        rig.Owner.MapChanged(map);
        rig.Run(20 * Second);

        Assert.InRange(Rung(rig), 8, 21);
        Assert.Equal((0, 1), (rig.Owner.Backlog.LateSeconds[1], rig.Owner.Backlog.Timers.Count));
    }

    [Fact]
    public void A_post_outlasts_a_failing_handler_but_not_its_refusal()
    {
        var rig = Rig(c => _ = c.Post(Bell, new Ring(), "brick", 1) && c.Post(Bell, new Ring(-1), "brick", 2));
        var player = rig.Join(Meadow, items: ("brick", 3));
        _isBroken = true;

        player.Perform(new Act());
        rig.Run(30 * Second);
        Assert.Equal((2, 0u), (rig.Messages.Count(message => message.Phase == MessagePhase.Waiting), player["brick"]));
        _isBroken = false;
        rig.Run(20 * Second);

        Assert.Equal((1, 2u, 1L), (Rung(rig), player["brick"], rig.Units("brick")));
    }

    [Fact]
    public void Timers_that_post_to_one_named_entity_at_once_wait_for_room()
    {
        var game = Define(_ => { });
        var mills = Enumerable.Range(100, 900).Select(id => GameRig.Entity(game, "bell", (ulong)id, Meadow)).ToArray();
        var timers = mills.Select((mill, i) => Stored.Timer(5000 + i, 2, EntityAddress.Of(mill.Body.Id, Meadow), Meadow, dueAt: 1));
        var rig = new GameRig(game, [.. mills, .. timers], GameRig.Core) { Saves = false };

        rig.Run(30 * Second);
        Assert.Contains(rig.Lines, line => line.Contains("waits until there is room for Ring", StringComparison.Ordinal));
        rig.Saves = true;
        rig.RunUntil(() => !rig.Timers.Any() && !rig.Messages.Any(), seconds: 30);

        Assert.Equal(900, rig.All<Rings>().Sum(rings => rings.Value.Count));
        Assert.Empty(rig.Failures);
    }

    [Theory]
    [InlineData(300)]
    [InlineData(-1500)]
    public void A_timer_travels_with_its_entity(double x)
    {
        var rig = Rig(c =>
        {
            c.Post(Bell, new Ring(), at: c.Now + 5000);
            c.Post(Bell, new Go(GameRig.Beside(x, 10)));
        });

        rig.Join(Meadow).Perform(new Act());
        rig.Run(4 * Second);
        var region = rig.Owner.Regions.Of(RegionId.At(GameRig.Beside(x, 10)))!;
        Assert.Equal((1, 1), (region.Bodiless.Timers.Count, rig.Timers.Count()));
        rig.Run(Second + 5);

        Assert.Equal(1, Rung(rig));
    }

    [Fact]
    public void An_entity_whose_teleport_waits_stays_in_its_region_and_only_its_newest_teleport_counts()
    {
        var game = Define(c => c.Post(Bell, new Go(GameRig.Beside(5000, 10))));
        var rig = new GameRig(game, [GameRig.Entity(game, "bell", 7, Bell.Place)]);
        var player = rig.Join(Meadow);
        player.Perform(new Act());
        player.Perform(new Act());
        var entities = player.State.Region.Entities;

        entities.Change(entities.Game[0].Record.At(GameRig.Beside(-20, 10)));
        rig.Run(20 * Second);

        Assert.Equal((1, MessagePurpose.Move), (entities.Game.Count, Assert.Single(rig.Messages).Purpose));
    }

    [Fact]
    public void The_timer_of_an_entity_in_a_hand_fires_where_it_is_released()
    {
        var game = Define(c => c.Release(Hand.Right, default));
        var ball = GameRig.Entity(game, "ball", 7, Vertical.Above(Meadow, 0.5));
        var dueAt = GameRig.Start.AddSeconds(5).ToUnixTimeMilliseconds();
        var rig = new GameRig(game, [ball, Stored.Timer(8, 1, EntityAddress.Of(ball.Body.Id, Meadow), Meadow, dueAt)]);
        var player = rig.Join(Meadow);

        Assert.Equal(ActionRefusal.None, player.Perform(new Grab(), ball.Body.Id));
        player.Leave();
        rig.Run(20 * Second);
        player = rig.Rejoin(player, GameRig.Beside(-900, -900));
        Assert.Equal(ActionRefusal.None, player.Perform(new Act()));
        rig.Run(Second);

        Assert.Equal(1, Rung(rig));
        Assert.Single(rig.Entities);
    }

    [Fact]
    public void A_timer_that_is_set_for_an_entity_in_a_hand_waits_for_its_release()
    {
        var rig = new GameRig(Define(c =>
        {
            if (c.HeldType(Hand.Right) is null)
                c.Post(EntityAddress.Of(c.SpawnHeld("ball", Hand.Right), c.Self.Place), new Ring(), at: c.Now + 1000);
            else
                c.Release(Hand.Right, default);
        }));
        var player = rig.Join(Meadow);

        player.Perform(new Act());
        rig.Run(20 * Second);
        player.Perform(new Act());
        rig.Run(Second);

        Assert.Equal(1, Rung(rig));
    }

    [Fact]
    [Trait("Tier", "2")]
    public void A_fuse_is_on_time_where_7500_parcels_wait_and_each_reaches_its_player()
    {
        var game = Define(c => c.Post(Bell, new Ring(), at: c.Now + 3000));
        var post = new Message(default, MessagePurpose.Posted, 1, default, Bell, long.MaxValue);
        var posts = Enumerable.Range(0, 7500).Select(
            i => (post with { Id = new BodyId(100 + (ulong)i), To = EntityAddress.Of(new PlayerId(2 + (ulong)i % 15), Meadow) }).Row());
        var rig = new GameRig(game, [GameRig.Entity(game, "bell", 7, Bell.Place), .. posts]);
        var player = rig.Join(Meadow);
        rig.RunUntil(() => !rig.Messages.Any());

        Assert.Equal(ActionRefusal.None, player.Perform(new Act()));
        var litTick = rig.Owner.Context.Tick;
        rig.RunUntil(() => rig.All<Rings>().Single().Value.Count == 1);
        Assert.InRange(rig.Owner.Context.Tick - litTick, 2.8 * Second, 3 * Second);

        var late = rig.Join(GameRig.Beside(-900, -900));
        rig.Run(10 * Second);
        Assert.Equal((500, 7000), (late.Own<Rings>().Count, rig.Parcels.Waiting.Count()));
    }

    [Fact]
    public void Messages_for_a_failing_handler_leave_a_crowded_region_and_all_come_back()
    {
        var game = Define(c => c.Post(Bell, new Go(Meadow)));
        var expiresAt = GameRig.Start.ToUnixTimeMilliseconds() + Message.PostedMilliseconds;
        var posts = Enumerable.Range(100, 1000)
            .Select(id => new Message(new BodyId((ulong)id), MessagePurpose.Posted, 1, Bell, Bell, expiresAt).Row());
        _isBroken = true;
        var rig = new GameRig(game, [GameRig.Entity(game, "bell", 7, Bell.Place), .. posts]);
        var player = rig.Join(Meadow);

        rig.Run(30 * Second);
        Assert.InRange(rig.Messages.Count(), 1, PendingMessages.CountMax / 2);
        Assert.Equal(ActionRefusal.None, player.Perform(new Act()));
        _isBroken = false;
        rig.Run(30 * Second);

        Assert.Equal(1000, Rung(rig));
        Assert.Single(rig.Entities);
    }

    [Fact]
    public void A_handler_that_keeps_waiting_for_a_neighbour_is_reported()
    {
        var (game, border) = (Define(_ => { }), EntityAddress.Of(new BodyId(7), GameRig.Beside(1990, 10)));
        var rig = new GameRig(game, [GameRig.Entity(game, "bell", 7, border.Place), Stored.Timer(8, 4, border, border.Place, dueAt: 1)]);

        rig.Run(5 * Second);
        Assert.Empty(rig.Lines);
        rig.Run(10 * Second);

        Assert.StartsWith("The handler waits until the regions around it", Assert.Single(rig.Lines), StringComparison.Ordinal);
    }

    [Fact]
    public void An_operator_cancels_a_timer_and_a_message_and_their_items_come_back()
    {
        var rig = Rig(c => _ = c.Post(Bell, new Ring(), "brick", 1) && c.Post(Bell, new Ring(), "brick", 2, at: c.Now));
        var player = rig.Join(Meadow, items: ("brick", 3));
        _isBroken = true;
        player.Perform(new Act());
        rig.Run(Second);

        rig.Removals.AddRange([rig.Timers.Single().Id.Value, rig.Messages.Single().Id.Value]);
        rig.Run(Second);

        Assert.Equal(3u, player["brick"]);
        Assert.Single(rig.Entities);
    }

    private static int Rung(GameRig rig) => rig.All<Rings>().Single().Value.Count;

    private GameRig Rig(Action<GameContext> act)
    {
        var game = Define(act);
        return new GameRig(game, [GameRig.Entity(game, "bell", 7, Bell.Place)]);
    }

    private GameDefinition Define(Action<GameContext> act) => new(new InlineGame(game =>
    {
        game.Players.With<Rings>();
        game.Static(1, "bell", BodyShape.Sphere(0.2f)).With<Rings>().HoldsItems(kinds: 1);
        game.Named(2, "treasury").With<Rings>();
        game.Rigid(3, "ball", BodyShape.Sphere(0.2f), kilograms: 1).With<Rings>().CanBeHeld();
        game.OnAction<Act>((c, _) => act(c));
        game.OnAction<Grab>((c, _) => c.Grab(Hand.Right));
        game.OnMessage<Grind, Rings>((c, _, ref _) => c.Post(c.Named("treasury", "crown"), new Ring()));
        game.OnMessage<Look, Rings>((c, _, ref rings) => rings.Count = c.StructuresNear(80).Length);
        game.OnMessage<Go, Rings>((c, go, ref _) => c.Teleport(go.Place));
        game.OnMessage<Ring, Rings>((c, ring, ref rings) =>
        {
            _calls++;
            rings.Count += _isBroken ? throw new InvalidOperationException("A bad build.") : 1;
            if (ring.Period < 0)
                c.Refuse(ActionRefusal.Nothing);
            if (ring.Period > 0)
                c.Post(c.Self, ring, at: c.Now + ring.Period);
        });
    }));

    [Component(1, Seen.Nearby)]
    private record struct Rings(int Count);

    [Action(1)]
    private record struct Act;

    [Action(2)]
    private record struct Grab;

    [Message(1)]
    private record struct Ring(long Period);

    [Message(2)]
    private record struct Grind;

    [Message(3)]
    private record struct Go(WorldPosition Place);

    [Message(4)]
    private record struct Look;
}
