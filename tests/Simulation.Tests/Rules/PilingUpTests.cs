using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>Shares, lifetimes, and what happens in a region that is full.</summary>
public sealed class PilingUpTests
{
    private const int Second = Survival.Second;

    private static readonly GameDefinition Game = GameDefinition.Of<Survival>();
    private static readonly WorldPosition Wilds = GameRig.Beside(60, 220);
    private static readonly ItemId Chitin = Game.Content.ItemNamed("chitin").Id;

    [Fact]
    public void One_player_who_keeps_dying_leaves_room_for_others_and_loses_nothing()
    {
        var game = new GameDefinition(new InlineGame(game => game.OnAction<Pay>((c, _) =>
        {
            foreach (var item in c.Content.Items)
                c.Give(item.Id, 1);
            c.DropInventory();
        })));
        var rig = new GameRig(game, options: new SimulationOptions { DropsPerOwnerMax = 8 });
        var victim = rig.Join(Wilds);

        for (var i = 0; i < 5; i++)
            Assert.Equal(ActionRefusal.None, victim.Perform(new Pay()));

        Assert.Equal(32, rig.Entities.Count());
        Assert.All(game.Content.Items, item => Assert.Equal(5, victim[item.Name] + Units(rig, item.Id)));
    }

    [Theory]
    [InlineData(1024, 1)]
    [InlineData(1536, 1)]
    [InlineData(1800, 0)]
    public void In_a_region_full_of_old_loot_a_newcomer_drops_and_kills_a_crawler(int drops, int lootAtOnce)
    {
        var rig = new GameRig(Game, [.. Litter(drops), GameRig.Entity(Game, Crawlers.Type, 9999, GameRig.Beside(61, 220))]);
        var player = rig.Join(Wilds, items: [("stone", 64), ("spear", 1)]);

        Assert.Equal(ActionRefusal.None, player.Do(PlayerActionKind.Drop, place: Vertical.Above(Wilds, 1), size: 1).Refusal);
        for (var blow = 0; blow < Health.Full / Fighting.SpearDamage; blow++)
            player.Perform(new Attack(), new BodyId(9999));

        Assert.DoesNotContain(rig.Entities, entity => entity.Body.Id.Value == 9999);
        Assert.Empty(rig.Happenings.OfType<HandlerFailed>());
        Assert.Equal(lootAtOnce, player.Bodies.Count(body => body.ItemId == Chitin));

        Litter(20).ForEach(drop => player.State.Region.Entities.Remove(drop.Body.Id));
        rig.Run(2 * Second);
        Assert.Single(player.Bodies, body => body.ItemId == Chitin);
    }

    [Theory]
    [InlineData(300u)]
    [InlineData(20_000u)]
    [InlineData(uint.MaxValue)]
    public void A_refund_of_any_size_is_whole_and_comes_in_a_few_drops_at_a_time(uint bricks)
    {
        var game = new GameDefinition(new InlineGame(game =>
        {
            game.OnAction<Pay>((c, pay) => c.Send(new PlayerId(99), new Payment(pay.Bricks)));
            game.OnUndelivered<Payment>((c, payment) => c.Give("brick", payment.Bricks));
        }));
        var (rig, brick) = (new GameRig(game), game.Content.ItemNamed("brick").Id);
        var player = rig.Join(Wilds);
        player.Perform(new Pay(bricks));
        rig.Later = TimeSpan.FromSeconds(11);

        var taken = 0L;
        for (var round = 0; round < 8 && taken < bricks; round++)
        {
            rig.Run(2 * Second);
            var drops = rig.Entities.Where(entity => entity.IsDrop).ToList();
            Assert.Equal(bricks, taken + Units(rig, brick));
            Assert.InRange(drops.Count, 1, 4);
            taken += drops.Where(drop => player.State.Region.Entities.Remove(drop.Body.Id)).Sum(drop => drop.Units);
        }

        Assert.InRange(taken, Math.Min(bricks, 20_000), bricks);
    }

    [Fact]
    public void A_region_that_is_full_of_undelivered_messages_still_sends_their_refunds()
    {
        var game = new GameDefinition(new InlineGame(game =>
        {
            game.Players.With<Health>();
            game.OnUndelivered<Payment>((c, payment) => c.Send(c.Sender, payment));
            game.OnMessage<Payment, Health>((c, payment, ref _) => c.Give("brick", payment.Bricks));
        }));
        var (to, from) = (EntityAddress.Of(new PlayerId(99), Wilds), EntityAddress.Of(new PlayerId(1), Wilds));
        var expiresAt = GameRig.Start.ToUnixTimeMilliseconds() + 2000;
        var lost = new Message(default, MessagePurpose.Near, 1, to, from, expiresAt) { Payload = new([1]) };
        var rig = new GameRig(game, Enumerable.Range(1, 1024).Select(i => (lost with { Id = new BodyId((ulong)i) }).Row()));
        var player = rig.Join(Wilds);

        rig.RunUntil(() => !rig.Entities.Any());
        rig.Run(2);

        Assert.Equal(1024u, player["brick"]);
    }

    [Fact]
    public void New_creatures_loot_and_litter_expire_while_nobody_is_there_and_older_ones_stay()
    {
        EntityRecord[] old = [.. Litter(3), GameRig.Entity(Game, Crawlers.Type, 9999, GameRig.Beside(900, 900))];
        var before = new GameRig(Game, old);
        var player = before.Join(Wilds, items: [("stone", 128), ("bandage", 2)]);
        player.Do(PlayerActionKind.Drop, place: Vertical.Above(Wilds, 1), size: 1);
        player.Do(PlayerActionKind.Drop, place: Vertical.Above(Wilds, 1), size: 1);
        before.RunUntil(() => player.Own<Deaths>().Count > 0, seconds: 60);

        var rig = new GameRig(Game, before.Entities.Where(entity => entity.HasBody));

        Assert.Equal("", ExpiredAfter(hours: 0.1));
        Assert.Equal("1 crawler, 1 crawler", ExpiredAfter(hours: 5.9));
        Assert.Equal("2 bandage", ExpiredAfter(hours: 6.1));
        Assert.Equal("128 stone", ExpiredAfter(hours: 24 * 365));
        Assert.Equal(old.Select(entity => entity.Body.Id), rig.Entities.Select(entity => entity.Body.Id));

        string ExpiredAfter(double hours)
        {
            rig.Happenings.Clear();
            rig.Later = TimeSpan.FromHours(hours);
            rig.Run(Second);
            return string.Join(", ", rig.Happenings.OfType<Expired>().Select(gone => $"{gone.Count} {gone.Name}"));
        }
    }

    [Fact]
    public void A_crawler_that_hunts_outlives_its_lifetime()
    {
        var rig = new GameRig(Game, [GameRig.Entity(Game, Crawlers.Type, 7, GameRig.Beside(61, 220))]);
        rig.Join(Wilds);

        for (; rig.Later < TimeSpan.FromMinutes(30); rig.Later += TimeSpan.FromMinutes(5))
            rig.Run(Second / 2);

        Assert.NotEqual(Expiry.Never, Assert.Single(rig.Entities, entity => entity.Body.Id.Value == 7).ExpiresAt);
    }

    [Fact]
    [Trait("Tier", "2")]
    public void A_player_sees_all_that_is_near_however_much_lies_elsewhere()
    {
        var far = Enumerable.Range(0, 8000).Select(i => GameRig.Beside(Spread(i % 100), Spread(i / 100)));
        WorldPosition[] road = [.. Enumerable.Range(0, 30).Select(i => GameRig.Beside(20 + i * 20, 30))];
        var drops = far.Concat(road).Select((place, i) => EntityRecord.AtRest(new BodyId((ulong)i + 1), Material.Sand, 1, place));
        var rig = new GameRig(GameDefinition.Of<Survival>(), drops.Select(drop => drop with { Body = drop.Body with { IsAsleep = true } }));
        var player = rig.Join(GameRig.Beside(20, 20), showsGame: false);

        for (var x = 20; x < 500; x += 30)
        {
            player.Put(GameRig.Beside(x, 20));
            rig.Run(20);

            var near = road.Index().Where(one => one.Item.DistanceMetres(player.Place) < 147).Select(one => 8001ul + (ulong)one.Index);
            Assert.Empty(near.Except(player.Bodies.Select(body => body.Id.Value)));
        }

        static double Spread(int step) => (step % 2 * 2 - 1) * (900 + step * 5);
    }

    private static long Units(GameRig rig, ItemId item) => rig.Entities.Sum(entity => entity.Items(Game.Content)[item]);

    private static List<EntityRecord> Litter(int count) =>
    [
        .. from i in Enumerable.Range(1, count)
           let drop = EntityRecord.AtRest(new BodyId((ulong)i), Chitin, 1, 500 + i % 50 * 3, 9000, 500 + i / 50 * 3, Game.Content)
           select drop with { Body = drop.Body with { IsAsleep = true } },
    ];

    [Action(1)]
    private record struct Pay(uint Bricks);

    [Message(1)]
    private record struct Payment(uint Bricks);
}
