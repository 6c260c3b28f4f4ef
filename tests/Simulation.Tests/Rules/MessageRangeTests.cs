using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>Whether a message arrives depends on distances alone, and items come back if it does not.</summary>
public sealed class MessageRangeTests
{
    private static readonly BodyId Box = new(77);

    [Theory]
    [InlineData(70, 1)]
    [InlineData(-60, 1)]
    [InlineData(250, 0)]
    [InlineData(-250, 0)]
    public void A_message_arrives_within_range_and_never_beyond_it_in_whichever_region(double x, int arrivals)
    {
        var game = Define(c => c.Send(Box, new Knock()));
        var rig = new GameRig(game, [GameRig.Entity(game, "box", Box.Value, GameRig.Beside(x, 10))]);
        var player = rig.Join(GameRig.Beside(10, 10));

        player.Perform(new Act());
        rig.RunUntil(() => !rig.Messages.Any());
        rig.Run(2);

        Assert.Equal(arrivals, KnocksOf(rig, Box));
        Assert.Equal(1 - arrivals, rig.Happenings.OfType<HandlerLogged>().Count(line => line.Text == "undelivered"));
    }

    [Fact]
    public void A_message_does_not_follow_a_player_who_is_teleported_away()
    {
        var rig = new GameRig(Define(c =>
        {
            c.Teleport(GameRig.Beside(200, 10));
            c.Send(c.Self, new Knock());
        }));
        var player = rig.Join(GameRig.Beside(10, 10));

        player.Perform(new Act());
        rig.RunUntil(() => rig.Happenings.OfType<HandlerLogged>().Any());

        Assert.Equal(0, player.Own<Knocks>().Count);
    }

    [Fact]
    public void No_handler_sees_a_sleeping_entity_because_other_servers_would_not()
    {
        var game = Define(c => c.Post(c.Find(Box)!.Value, new Look()));
        EntityRecord[] boxes = [GameRig.Entity(game, "box", 77, GameRig.Beside(20, 10)),
            GameRig.Entity(game, "box", 78, GameRig.Beside(30, 10))];
        var rig = new GameRig(game, boxes);
        var player = rig.Join(GameRig.Beside(10, 10));
        player.Perform(new Act());
        var region = player.State.Region;
        var look = new Message(new BodyId(5), MessagePurpose.Near, 2, Surroundings.Of(boxes[0]), default, long.MaxValue);

        player.Put(GameRig.Beside(600, 10));
        rig.RunUntil(() => region.Entities.Game.AwakeCount == 0);
        region.Bodiless.Put(look);
        rig.Run(20);

        Assert.Equal(["True True", "False False"], rig.Happenings.OfType<HandlerLogged>().Select(line => line.Text));
    }

    [Theory]
    [InlineData(77, 3, 0)]
    [InlineData(99, 0, 3)]
    public void Items_reach_a_holder_or_come_back(ulong recipient, uint held, uint carried)
    {
        var game = Define(c => c.Send(new BodyId(recipient), new Knock(), "brick", 3));
        var rig = new GameRig(game, [GameRig.Entity(game, "box", Box.Value, GameRig.Beside(-20, 10))]);
        var player = rig.Join(GameRig.Beside(10, 10), items: ("brick", 3));

        player.Perform(new Act());
        rig.RunUntil(() => !rig.Messages.Any());
        rig.Run(5);

        Assert.Equal((held, carried), (rig.Units("brick"), player["brick"]));
        Assert.DoesNotContain(rig.Entities, entity => entity.IsDrop);
    }

    [Fact]
    public void A_full_holder_refuses_and_puts_its_items_down_when_its_lifetime_ends()
    {
        var game = Define(c => _ = c.Send(Box, new Knock(), "brick", 3) && c.Send(Box, new Knock(), "stone", 5));
        var box = GameRig.Entity(game, "box", Box.Value, GameRig.Beside(20, 10));
        var rig = new GameRig(game, [box.ExpiringAt((uint)DateTimeOffset.UnixEpoch.AddYears(56).AddHours(1).ToUnixTimeSeconds())]);
        var player = rig.Join(GameRig.Beside(10, 10), true, ("brick", 3), ("stone", 5));

        player.Perform(new Act());
        rig.RunUntil(() => player["stone"] == 5);
        rig.Later = TimeSpan.FromHours(2);
        rig.Run(60);

        Assert.Equal(3u, Assert.Single(rig.Entities, entity => entity.IsDrop).Units);
        Assert.Contains(rig.Happenings, occurred => occurred is HandlerLogged { Text: "Expired with 3" });
        Assert.Equal(0, rig.Units("stone"));
    }

    [Fact]
    public void OnRemoved_has_no_effect_while_an_expired_holder_waits_for_room_for_its_items()
    {
        var game = Define(c => c.Send(Box, new Knock(), "brick", 3));
        var box = GameRig.Entity(game, "box", Box.Value, GameRig.Beside(20, 10));
        var rig = new GameRig(game, [box.ExpiringAt((uint)DateTimeOffset.UnixEpoch.AddYears(56).AddHours(1).ToUnixTimeSeconds())]);
        rig.Join(GameRig.Beside(10, 10), items: ("brick", 3)).Perform(new Act());
        rig.RunUntil(() => KnocksOf(rig, Box) == 1 && !rig.Messages.Any());
        var records = rig.Owner.Regions.Single(region => region.Entities.TryGet(Box, out _)).Bodiless;
        var stone = new Pile(game.Content.ItemNamed("stone").Id, 1_000_000, Expiry.Never);
        for (var id = 1000UL; records.Owed.Count < OwedItems.CountMax; id++)
            records.Restore(new OwedItems(new BodyId(id), GameRig.Beside(300, 300), stone));

        rig.Later = TimeSpan.FromHours(2);
        rig.Run(60);
        Assert.Equal(1, KnocksOf(rig, Box));

        records.Remove(new BodyId(1000));
        rig.Run(60);
        Assert.Equal(3u, Assert.Single(rig.Entities, entity => entity.IsDrop && entity.Item != stone.Item).Units);
    }

    [Fact]
    public void Posts_wait_for_an_offline_player_outside_of_any_region()
    {
        var rig = new GameRig(Define(c =>
        {
            for (var i = 0; i < 25; i++)
                c.Post(new PlayerId(1), new Knock(), "brick", 1);
        }));
        var absent = rig.Join(GameRig.Beside(-900, -900));
        absent.Leave();
        rig.RunUntil(() => !rig.Owner.Players.Contains(absent.Id), seconds: 120);
        var sender = rig.Join(GameRig.Beside(900, 900), items: ("brick", 100));

        for (var i = 0; i < 4; i++)
            Assert.Equal(ActionRefusal.None, sender.Perform(new Act()));
        rig.RunUntil(() => rig.Parcels.Waiting.Count() == 100, seconds: 3);
        Assert.Empty(rig.Messages);
        rig.Later = TimeSpan.FromDays(29);
        rig.Run(200);
        var back = rig.Rejoin(absent);

        rig.Run(2 * ProtocolLimits.TickRate);
        Assert.Equal((100u, 100, 0u), (back["brick"], back.Own<Knocks>().Count, sender["brick"]));
    }

    [Fact]
    public void A_post_to_a_player_who_does_not_exist_comes_back_after_thirty_days()
    {
        var rig = new GameRig(Define(c => c.Post(new PlayerId(404), new Knock(), "brick", 1)));
        var sender = rig.Join(GameRig.Beside(10, 10), items: ("brick", 1));

        sender.Perform(new Act());
        rig.Run(15 * ProtocolLimits.TickRate);
        Assert.Equal(0u, sender["brick"]);
        rig.Later = TimeSpan.FromDays(30);

        rig.RunUntil(() => sender["brick"] == 1, seconds: 3);
    }

    [Theory]
    [InlineData(40)]
    [InlineData(-1500)]
    public void An_entity_is_teleported_with_its_state_onto_the_ground(double x)
    {
        var deep = Vertical.Above(GameRig.Beside(x, 10), -5);
        var game = Define(c => c.Send(Box, new Go(deep), "brick", 2));
        var rig = new GameRig(game, [GameRig.Entity(game, "box", Box.Value, GameRig.Beside(20, 10))]);

        rig.Join(GameRig.Beside(10, 10), items: ("brick", 2)).Perform(new Act());
        rig.RunUntil(() => rig.Entities.Count() == 1);

        Assert.InRange(rig.Entities.Single().Body.Place.DistanceMetres(Vertical.Above(GameRig.Beside(x, 10), 0.5)), 0, 0.3);
        Assert.Equal(2, rig.Units("brick"));
    }

    private static int KnocksOf(GameRig rig, BodyId id)
    {
        var components = rig.Entities.Single(entity => entity.Body.Id == id).Components;
        return Layout.Of<Knocks>(Layout.Roles.Component).Decode<Knocks>(ComponentBlock.Find(components.Bytes, 1)).Count;
    }

    private static GameDefinition Define(Action<GameContext> act) => new(new InlineGame(game =>
    {
        game.Players.With<Knocks>();
        game.Static(1, "box", BodyShape.Sphere(0.5f)).With<Knocks>().HoldsItems(kinds: 1);
        game.OnAction<Act>((c, _) => act(c));
        game.OnMessage<Knock, Knocks>((_, _, ref knocks) => knocks.Count++);
        game.OnUndelivered<Knock>((c, _) => c.Log("undelivered"));
        game.OnMessage<Look, Knocks>((c, _, ref _) =>
            c.Log($"{c.Find(new BodyId(78)).HasValue} {c.Read<Knocks>(new BodyId(78)).HasValue}"));
        game.OnMessage<Go, Knocks>((c, go, ref _) => c.Teleport(go.Place));
        game.OnRemoved<Knocks>((c, removal, ref knocks) =>
        {
            knocks.Count++;
            c.Log($"{removal.Cause} with {c.Items[c.Content.ItemNamed("brick").Id]}");
        });
    }));

    [Component(1, Seen.Nearby)]
    private record struct Knocks(int Count);

    [Message(1)]
    private record struct Knock;

    [Message(2)]
    private record struct Look;

    [Message(3)]
    private record struct Go(WorldPosition Place);

    [Action(1)]
    private record struct Act;
}
