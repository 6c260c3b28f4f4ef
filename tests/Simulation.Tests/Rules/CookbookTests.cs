using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples.Cookbook;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>The rules of <c>samples/Cookbook</c>, step by step. <c>CookbookScenes</c> runs them under faults.</summary>
public sealed class CookbookTests
{
    private const ulong Absent = 99;

    private static readonly GameDefinition Game = GameDefinition.Of<CookbookGame>();
    private static readonly BodyId Thing = new(77);

    [Theory]
    [InlineData(true, 3)]
    [InlineData(false, 3)]
    [InlineData(false, -3)]
    public void A_claim_stops_a_stranger_with_any_client_also_across_a_border(bool showsGame, double x)
    {
        var rig = new GameRig(Game, [GameRig.Built(Game, Claims.Post, Thing.Value, GameRig.Beside(8, 30), owner: 1)]);
        var owner = rig.Join(GameRig.Beside(12, 30));
        var stranger = rig.Join(GameRig.Beside(x, 30), showsGame, ("stone", 640));
        var outsider = rig.Join(GameRig.Beside(x, 55), showsGame);

        Assert.Equal(ActionRefusal.NotOwner, Dig(stranger, x - 2, 30));
        Assert.Equal(ActionRefusal.NotOwner, Dig(stranger, -x / 3, 30));
        Assert.Equal(ActionRefusal.NotOwner, stranger.Do(PlayerActionKind.Build, 130, GameRig.Beside(x, 32)).Refusal);
        Assert.Empty(rig.Owner.Terrain.Chunks);
        Assert.Equal((ActionRefusal.None, ActionRefusal.None), (Dig(owner, 14, 30), Dig(outsider, x, 57)));
    }

    [Fact]
    public void A_claim_check_waits_while_a_neighbour_is_unknown_and_can_be_switched_off()
    {
        var rig = new GameRig(Game);
        var player = rig.Join(GameRig.Beside(2030, 30));

        Assert.Equal(ActionRefusal.TooSoon, Dig(player, 2032, 30));
        Assert.Contains(RegionId.At(GameRig.Beside(2100, 30)), rig.Owner.Status.WantedForWork);

        var off = LeaderAdvice.None with { Isolations = [new(default, default, "BeforeAction Protect", "off", false)] };
        rig.Owner.MapChanged(rig.Owner.Context.Map.With(off));
        Assert.Equal(ActionRefusal.None, Dig(player, 2032, 30));
    }

    [Theory]
    [InlineData(30, false)]
    [InlineData(60, true)]
    public void A_grenade_blows_a_crater_on_both_sides_of_a_border_unless_the_ground_is_claimed(double z, bool isBlown)
    {
        var rig = new GameRig(Game, [GameRig.Built(Game, Claims.Post, Thing.Value, GameRig.Beside(8, 30), Absent)]);
        var player = rig.Join(GameRig.Beside(0.1, z), items: ("grenade", 1));

        Assert.Equal(ActionRefusal.None, player.Perform(new Lob(new Vector3(0, 1, 2))));
        Assert.Equal(ActionRefusal.NotCarried, player.Perform(new Lob(default)));
        rig.RunUntil(() => !rig.Entities.Any(entity => entity.IsOfGame));
        rig.Run(ProtocolLimits.TickRate);

        Assert.Equal(isBlown ? [-1, 0] : [], rig.Owner.Terrain.Chunks.Select(chunk => chunk.X).Distinct().Order());
        Assert.Equal(0u, player.State.Inventory.Total);
    }

    [Fact]
    public void A_stall_sells_for_an_offline_owner_who_gets_everything_when_it_is_destroyed()
    {
        var stock = new Stock { [Game.Content.ItemNamed("grain").Id] = 50 };
        var rig = new GameRig(Game, [GameRig.Built(Game, "stall", Thing.Value, GameRig.Beside(1, 30), owner: 1, stock)]);
        var owner = rig.Join(GameRig.Beside(700, -700));
        owner.Leave();
        var buyer = rig.Join(GameRig.Beside(-2, 30), items: ("coin", 7));

        ActionRefusal[] refusals = [.. Enumerable.Range(0, 3).Select(_ => buyer.Perform(new Buy(), Thing))];
        while (rig.Entities.Any(entity => entity.Body.Id == Thing))
            Assert.Equal(ActionRefusal.None, buyer.Do(PlayerActionKind.Strike, Thing.Value).Refusal);
        owner = rig.Rejoin(owner);
        rig.RunUntil(() => owner.Own<Recipient>().Parcels == 2);

        Assert.Equal([ActionRefusal.None, ActionRefusal.None, ActionRefusal.NotCarried], refusals);
        Assert.Equal((2u, 1u, 48u, 6u), (buyer["grain"], buyer["coin"], owner["grain"], owner["coin"]));
        Assert.Equal(0, rig.Units("grain") + rig.Units("coin"));
    }

    [Fact]
    public void An_arrow_hits_the_first_thing_in_its_way()
    {
        var target = GameRig.Entity(Game, "target", Thing.Value, Vertical.Above(GameRig.Beside(-6, 36), 6));
        var rig = new GameRig(Game, [target]);
        var archer = rig.Join(GameRig.Beside(6, 20), items: ("arrow", 9));
        var hand = Poses.InWorld(QuantisedPose.Standing.ToPose().Right, archer.State.Place, yaw: 0).From;
        var aim = Vector3.Normalize(target.Body.Place.RelativeTo(hand));

        Shoot(aim);
        Shoot(aim + new Vector3(0.2f, 0, 0));
        Assert.Equal(ActionRefusal.Impossible, archer.Perform(new Shoot(-aim)));
        var sign = GameRig.Built(Game, "sign", 78, Vertical.Above(WorldPosition.From(hand, 3 * aim), -0.6), Absent);
        archer.State.Region.Entities.Add(sign);
        Shoot(aim);
        archer.State.Region.Entities.Remove(sign.Body.Id);

        // A bystander is in the way once the archer has seen it there.
        var bystander = rig.Join(GameRig.Beside(10, 10));
        for (var i = 0; i < 30; i++)
            bystander.Put(Vertical.Above(WorldPosition.From(hand, 3 * aim), -1));
        Shoot(aim);

        Assert.Equal((1u, 3u, 5u), (archer.Read<Score>(Thing).Hits, archer.Own<Archer>().Misses, archer["arrow"]));

        void Shoot(Vector3 direction)
        {
            rig.Later += TimeSpan.FromSeconds(1);
            Assert.Equal(ActionRefusal.None, archer.Perform(new Shoot(direction)));
        }
    }

    [Fact]
    public void A_sign_keeps_any_text_as_it_is_and_refuses_control_characters_and_muted_players()
    {
        var rig = new GameRig(Game, [GameRig.Built(Game, "sign", Thing.Value, GameRig.Beside(-1, 30), owner: 1)]);
        var writer = rig.Join(GameRig.Beside(2, 30));
        var text = new ShortText("<img src=x onerror=alert(1)> {0} '; -- Grüße 你好 🐑");
        var layout = Layout.Of<Write>(Layout.Roles.Action);

        Assert.Equal(ActionRefusal.None, writer.Perform(new Write(text), Thing));
        foreach (var bad in (byte[][])[[.. "two\nlines"u8], [.. "cut off "u8, 0xC3], [.. "a\0hidden"u8], [.. "\u202Ereversed"u8]])
            Assert.Equal(ActionRefusal.Impossible, writer.Do(GameAction.OfBytes(layout, bad, Thing, Hand.Right, out writer.Tail)).Refusal);
        rig.Muted.Add(writer.Id);
        rig.Run(90);
        Assert.Equal(ActionRefusal.Blocked, writer.Perform(new Write(new ShortText("spam")), Thing));

        Assert.Equal(text, writer.Read<Inscription>(Thing).Text);
        Assert.Equal($"player 1 wrote: {text}", Assert.Single(rig.Happenings.OfType<HandlerLogged>()).Text);
    }

    [Fact]
    public void An_action_whose_tail_is_lost_is_repeated_and_never_runs_in_part()
    {
        var rig = new GameRig(Game, [GameRig.Built(Game, "sign", Thing.Value, GameRig.Beside(4, 30), owner: 1)]);
        var writer = rig.Join(GameRig.Beside(2, 30));

        var action = GameAction.Of(
            Layout.Of<Write>(Layout.Roles.Action), new Write(new ShortText("a long text")), Thing, Hand.Right, out _);

        Assert.Equal(ActionRefusal.TooSoon, writer.Do(action).Refusal);
        Assert.True(writer.Read<Inscription>(Thing).Text.IsEmpty);
    }

    [Fact]
    public void A_clan_is_one_treasury_however_its_name_is_typed_and_returns_what_strangers_pay()
    {
        var home = EntityAddress.Named(4, "Red Foxes").Place;
        var rig = new GameRig(Game, places: [home, EntityAddress.Named(4, "nobody").Place]);
        var (founder, guest) = (rig.Join(GameRig.Beside(2, 30), items: ("coin", 50)), rig.Join(GameRig.Beside(4, 30), items: ("coin", 5)));

        Use(guest, "nobody", ClanWish.Deposit, 5);
        Assert.Empty(rig.Entities);
        Use(founder, "Red Foxes", ClanWish.Deposit, 50);
        Use(guest, "red foxes", ClanWish.Deposit, 5);
        Use(guest, "red foxes", ClanWish.Withdraw, 30);
        Assert.Equal(5u, guest["coin"]);
        Use(founder, "RED FOXES", ClanWish.Invite, 0, guest.Id);
        Use(guest, " red\u00A0 fo\u200B\uFF58es ", ClanWish.Withdraw, 30);
        Use(guest, "red foxes", ClanWish.Withdraw, 30);

        Assert.Equal((35u, 10L, home), (guest["coin"], rig.Units("coin"), rig.Entities.Single().Body.Place));

        void Use(RigPlayer player, string name, ClanWish wish, ushort coins, EntityId target = default)
        {
            Assert.Equal(ActionRefusal.None, player.Perform(new UseClan(new ShortText(name), wish, coins), target));
            rig.RunUntil(() => !rig.Messages.Any(), seconds: 2);
            rig.Run(5);
        }
    }

    [Fact]
    public void A_pet_follows_its_owner_who_logs_in_far_away()
    {
        var rig = new GameRig(Game);
        var owner = rig.Join(GameRig.Beside(900, 900));
        owner.Perform(new Adopt());
        owner.Leave();

        owner = rig.Rejoin(owner, GameRig.Beside(100, 100));

        rig.RunUntil(() => owner.Bodies.Any(body => body.Id == owner.Own<Keeper>().Pet), seconds: 1);
    }

    [Fact]
    public void A_ball_is_grabbed_across_a_border_shown_in_the_hand_kept_through_a_logout_and_thrown()
    {
        var rig = new GameRig(Game, [GameRig.Entity(Game, "ball", Thing.Value, Vertical.Above(GameRig.Beside(-1.5, 30), 0.2))]);
        var (player, other) = (rig.Join(GameRig.Beside(1, 30)), rig.Join(GameRig.Beside(1, 32)));

        Assert.Equal(ActionRefusal.None, player.Perform(new Grab(), Thing));
        Assert.Equal(ActionRefusal.Gone, other.Perform(new Grab(), Thing));
        Assert.Empty(rig.Entities);
        Assert.InRange(other.Bodies.Single().Place.DistanceMetres(player.Place), 0.8, 1);

        player.Leave();
        player = rig.Rejoin(player);
        Assert.Equal(ActionRefusal.None, player.Perform(new LetGo(new Vector3(0, 1e30f, 0))));
        Assert.Equal(ActionRefusal.NotCarried, player.Perform(new LetGo(default)));

        Assert.InRange(rig.Entities.Single(entity => entity.Body.Id == Thing).Body.Velocity.Length(), 0, 15);
        Assert.Equal(1u, other.Read<Ball>(Thing).Throws);
    }

    [Fact]
    public void A_pickaxe_keeps_its_wear_from_hand_to_hand_and_breaks()
    {
        var rig = new GameRig(Game);
        var (first, second) = (rig.Join(GameRig.Beside(3, 30), items: ("stone", 16)), rig.Join(GameRig.Beside(3, 32)));
        first.Perform(new Forge());
        Assert.Equal(ActionRefusal.None, Dig(first, 6, 28));
        Assert.Equal(ActionRefusal.None, Dig(first, -1, 28));
        Assert.Equal(ActionRefusal.OutOfReach, Dig(first, 20, 30));
        first.Perform(new LetGo(default));

        Assert.Equal(ActionRefusal.None, second.Perform(new Grab(), rig.Entities.Single().Body.Id));
        for (var x = 1; x <= 5.5; x++)
            Assert.Equal(ActionRefusal.None, Dig(second, x, 35));

        Assert.Equal((2u, 3u, 1u), (first["gem"], second["gem"], second.Own<Miner>().PickaxesWornOut));
        Assert.Empty(second.Bodies);
    }

    private static ActionRefusal Dig(RigPlayer player, double x, double z) =>
        player.Do(PlayerActionKind.Dig, place: GameRig.Beside(x, z), size: 10).Refusal;
}
