using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples.Cookbook;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>Timers in a region that is active. <c>DeadlineTests</c> has those that wake one.</summary>
public sealed class TimerTests
{
    private const int Second = ProtocolLimits.TickRate;
    private const long Hour = 3_600_000;

    private static readonly WorldPosition Meadow = GameRig.Beside(10, 10);

    private static readonly GameDefinition Game = new(new InlineGame(game =>
    {
        game.Players.With<Rings>();
        game.Static(1, "bell", BodyShape.Sphere(1)).With<Rings>();
        game.OnAction<Set>((c, set) =>
        {
            for (var i = 0; i < set.Count; i++)
                c.Post(c.Self, new Ring(0), "brick", set.Bricks, at: c.Now + set.Milliseconds);
        });
        game.OnMessage<Ring, Rings>((c, ring, ref rings) =>
        {
            rings.Count++;
            if (ring.Period > 0)
                c.Post(c.Self, ring, at: c.Now + ring.Period);
        });
    }));

    [Fact]
    public void A_timer_holds_its_items_and_fires_once_when_it_is_due_even_for_a_player_who_was_offline()
    {
        var rig = new GameRig(Game);
        var player = rig.Join(Meadow, items: ("brick", 3));

        player.Perform(new Set(1, 2000, Bricks: 3));
        rig.Run(Second);
        Assert.Equal((0, 0u, 3L), (player.Own<Rings>().Count, player["brick"], rig.Units("brick")));
        rig.Run(Second);
        Assert.Equal((1, 3u), (player.Own<Rings>().Count, player["brick"]));

        player.Perform(new Set(1, 2000, Bricks: 3));
        player.Leave();
        rig.Run(20 * Second);
        player = rig.Rejoin(player);
        rig.Run(2 * Second);

        Assert.Equal((2, 3u), (player.Own<Rings>().Count, player["brick"]));
        Assert.Empty(rig.Entities);
    }

    [Fact]
    public void A_region_that_was_off_for_a_week_fires_a_few_timers_in_each_tick()
    {
        var rig = new GameRig(Game, [Bell(), .. Pending(Timers.CountMax - 1, new Ring(0))]);
        rig.Join(Meadow);

        rig.Later = TimeSpan.FromDays(7);
        rig.OwnerHost.Input = new() { Downtime = rig.Later };
        rig.Run(10);
        Assert.Equal(80, Rung(rig));
        rig.Run(6 * Second);
        Assert.Equal(Timers.CountMax - 1, Rung(rig));
        Assert.Single(rig.Entities);
    }

    [Fact]
    public void One_player_cannot_use_up_the_timers_of_a_region()
    {
        var rig = new GameRig(Game);
        var (greedy, other) = (rig.Join(Meadow), rig.Join(Meadow));

        while (greedy.Perform(new Set(32, Hour, 0)) == ActionRefusal.None)
            Assert.InRange(rig.Entities.Count(), 1, Timers.CountMax / 4);

        Assert.Contains("has used up its share of the region's timers", Assert.Single(rig.Lines), StringComparison.Ordinal);
        Assert.Equal(ActionRefusal.None, other.Perform(new Set(32, Hour, 0)));
    }

    [Fact]
    public void A_full_region_refuses_new_timers_and_keeps_those_that_repeat()
    {
        var rig = new GameRig(Game, [Bell(), .. Pending(Timers.CountMax + 10, new Ring(Hour))]);
        var player = rig.Join(Meadow);

        Assert.Equal(ActionRefusal.TooSoon, player.Perform(new Set(1, Hour, 0)));
        rig.Later = TimeSpan.FromHours(1);
        rig.Run(6 * Second);

        Assert.Contains("its region has 4096 timers", Assert.Single(rig.Lines), StringComparison.Ordinal);
        Assert.Equal(Timers.CountMax + 10, Rung(rig));
        Assert.Equal(Timers.CountMax + 10, rig.Timers.Count());
    }

    [Fact]
    public void A_structure_takes_its_timer_with_it()
    {
        var rig = new GameRig(GameDefinition.Of<CookbookGame>());
        var player = rig.Join(Meadow, items: ("stone", 128));
        player.Do(PlayerActionKind.Build, 131, GameRig.Beside(10, 13));
        rig.RunUntil(rig.Timers.Any);

        player.Do(PlayerActionKind.Dismantle, rig.Entities.Single(entity => entity.HasBody).Body.Id.Value);

        Assert.Empty(rig.Entities);
    }

    [Theory]
    [InlineData(1, long.MaxValue / 2, "more than a year ahead")]
    [InlineData(33, 0, "more than 32 timers")]
    public void A_limit_names_itself(int count, long milliseconds, string text)
    {
        var rig = new GameRig(Game);

        Assert.Equal(ActionRefusal.Impossible, rig.Join(Meadow).Perform(new Set(count, milliseconds, 0)));

        Assert.Contains(text, Assert.Single(rig.Failures), StringComparison.Ordinal);
        Assert.Empty(rig.Entities);
    }

    [Fact]
    public void An_auction_closes_by_itself_and_pays_players_who_are_offline()
    {
        var rig = new GameRig(GameDefinition.Of<CookbookGame>(), places: GameRig.Core);
        var seller = rig.Join(Meadow, items: ("grain", 7));
        var (low, high) = (rig.Join(Meadow, items: ("coin", 5)), rig.Join(Meadow, items: ("coin", 9)));
        Assert.Equal(ActionRefusal.Nothing, seller.Perform(new UseAuction(new("\u200b"), Grain: 7, 0)));
        seller.Perform(new UseAuction(new("Harvest"), Grain: 7, 0));
        low.Perform(new UseAuction(new("harvest"), 0, Coins: 5));
        high.Perform(new UseAuction(new("HARVEST"), 0, Coins: 8));
        seller.Leave();
        high.Leave();
        rig.Run(5 * Second);
        Assert.Equal((5u, 8u), (low["coin"], rig.All<Lot>().Single().Value.Coins));

        rig.Later = TimeSpan.FromHours(2);
        rig.Run(Second);
        Assert.Empty(rig.All<Lot>());
        (seller, high) = (rig.Rejoin(seller), rig.Rejoin(high));
        rig.Run(2 * Second);

        Assert.Equal((8u, 1u, 7u), (seller["coin"], high["coin"], high["grain"]));
    }

    [Fact]
    public void A_crate_is_filled_every_hour_and_only_once_for_a_week_that_was_missed()
    {
        var rig = new GameRig(GameDefinition.Of<CookbookGame>(), populates: true);
        var player = rig.Join(Meadow);
        rig.Run(2 * Second);
        var crate = rig.Entities.Single(entity => entity.TypeIn(rig.Game!)?.Name == "crate").Body;
        player.Put(GameRig.Beside(crate.X, crate.Z + 1));

        foreach (var hours in (double[])[0.9, 1, 24 * 7])
        {
            Assert.Equal(ActionRefusal.None, player.Perform(new Loot(), crate.Id));
            rig.Later = TimeSpan.FromHours(hours);
            rig.Run(Second);
        }

        Assert.Equal((new Crate(3, 30), 20u), (rig.All<Crate>().Single().Value, player["arrow"]));
    }

    [Fact]
    public void A_crate_that_has_got_arrows_back_is_not_filled()
    {
        var game = GameDefinition.Of<CookbookGame>();
        var crate = EntityAddress.Of(new BodyId(7), Meadow);
        var arrows = new Message(new BodyId(8), MessagePurpose.Returned, 0, crate, crate, long.MaxValue)
        {
            Item = game.Content.ItemNamed("arrow").Id,
            Units = 15,
        };
        var supply = Stored.Timer(9, 11, crate, Meadow, GameRig.Start.AddMinutes(1).ToUnixTimeMilliseconds());
        var rig = new GameRig(game, [GameRig.Entity(game, "crate", 7, Meadow), arrows.Row(), supply]);
        rig.Run(Second);

        rig.Later = TimeSpan.FromMinutes(1);
        rig.Run(Second);

        Assert.Equal((new Crate(1, 0), 15), (rig.All<Crate>().Single().Value, rig.Units("arrow")));
    }

    private static EntityRecord Bell() => GameRig.Entity(Game, "bell", 7, Meadow);

    private static int Rung(GameRig rig) => rig.All<Rings>().Single().Value.Count;

    // Due in half an hour.
    private static IEnumerable<EntityRecord> Pending(int count, Ring ring)
    {
        var bell = EntityAddress.Of(new BodyId(7), Meadow);
        var dueAt = GameRig.Start.AddMinutes(30).ToUnixTimeMilliseconds();
        return Enumerable.Range(100, count).Select(id => Stored.Timer(id, 1, bell, Meadow, dueAt, BitConverter.GetBytes(ring.Period)));
    }

    [Component(1, Seen.Nearby)]
    private record struct Rings(int Count);

    [Action(1)]
    private record struct Set(int Count, long Milliseconds, uint Bricks);

    [Message(1)]
    private record struct Ring(long Period);
}
