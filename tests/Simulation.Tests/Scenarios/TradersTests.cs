using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>Players who stand together and give each other what they carry.</summary>
public class TradersTests
{
    private static readonly Item Motor = GameContent.Standard.Items.Single(kind => kind.Name == "motor").Item;
    private static readonly Goods Iron = new(Material.Iron, 2);
    private static readonly Goods Motors = new(Motor, 3);

    [Theory]
    [InlineData(1, -20f, -22.4f)]
    [InlineData(1, -0.6f, 1.8f)]
    [InlineData(1, -1.8f, 0.6f)]
    [InlineData(3, -20f, -22.4f)]
    [InlineData(3, -0.6f, 1.8f)]
    [InlineData(3, -1.8f, 0.6f)]
    public void Who_offers_and_who_accepts_have_what_was_agreed_also_over_a_face(int servers, float east, float west)
    {
        var mesh = new Scenario(servers, seed: 41);
        var (ada, bob) = Together(mesh, east, west);
        var isOverFace = east * west < 0;
        Assert.Equal(isOverFace, ada.Last.Region != bob.Last.Region);

        var offered = Trade(mesh, ada, bob, Iron, Motors);
        Assert.Equal((ActionRefusal.None, 0u, 0ul), (offered.Refusal, offered.Spent, offered.Gained.Total));
        Assert.Equal(new TradeOffer(ada.Id, Iron, Motors, IsDone: false), Assert.Single(bob.Offers));
        Assert.Equal((1000u, 0u, 0u, 10u), Carried(mesh, ada, bob));

        var accepted = Trade(mesh, bob, ada, Motors, Iron);
        Assert.Equal((ActionRefusal.None, 3u, 128u), (accepted.Refusal, accepted.Spent, accepted.Gained[(int)Material.Iron]));
        Assert.Equal(new TradeOffer(bob.Id, Motors, Iron, IsDone: true), Assert.Single(ada.Offers));
        Assert.Equal((872u, 3u, 128u, 7u), Carried(mesh, ada, bob));
        Assert.Equal((872u, 7u), (ada.Last.Inventory[(int)Material.Iron], bob.Last.Inventory[Motor.Number]));
        Assert.Equal(ada.Last.Region, bob.Last.Region);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void A_blocked_player_can_neither_give_nor_offer(short asked)
    {
        var mesh = new Scenario(servers: 1, seed: 70);
        var (pest, victim) = (new Settler(mesh, 1), new Settler(mesh, 2));
        var trade = new PlayerAction(PlayerActionKind.Trade, Hand.Right, default, 1, 0, asked, 0, victim.Id.Value);
        mesh.Directives = new Directives { Blocked = new[] { pest.Id }.ToLookup(_ => victim.Id) };
        pest.Stand(200, 200);
        victim.Stand(201, 200);

        Assert.Equal(ActionRefusal.Blocked, CraftersTests.Do(mesh, pest.Client, trade).Refusal);
        Assert.Empty(victim.Client.Offers);

        mesh.Directives = new Directives();
        mesh.Run(90);
        Assert.Equal(ActionRefusal.None, CraftersTests.Do(mesh, pest.Client, trade).Refusal);
    }

    [Fact]
    public void A_gift_needs_no_answer_and_who_asks_for_one_may_get_it()
    {
        var mesh = new Scenario(servers: 3, seed: 42);
        var (ada, bob) = Together(mesh, 0.6f, -1.8f);

        Assert.Equal((ActionRefusal.None, 128u), Trade(mesh, ada, bob, Iron, default) is var given ? (given.Refusal, given.Spent) : default);
        Assert.Equal(new TradeOffer(ada.Id, Iron, default, IsDone: true), Assert.Single(bob.Offers));
        Assert.Equal((872u, 0u, 128u, 10u), Carried(mesh, ada, bob));

        Trade(mesh, ada, bob, default, Motors);
        Assert.Equal((872u, 0u, 128u, 10u), Carried(mesh, ada, bob));
        Trade(mesh, bob, ada, Motors, default);
        Assert.Equal((872u, 3u, 128u, 7u), Carried(mesh, ada, bob));
    }

    [Fact]
    public void Two_who_offer_at_once_over_a_face_meet_on_one_side()
    {
        var mesh = new Scenario(servers: 3, seed: 43);
        var (ada, bob) = Together(mesh, 1.2f, -1.2f);
        for (var tries = 0; tries < 3; tries++)
        {
            var (first, second) = (Act(ada, PlayerAction.Trade(bob.Id, Iron, Motors)), Act(bob, PlayerAction.Trade(ada.Id, Motors, Iron)));
            mesh.Run(60);
            Assert.True(ada.Answers[first].Refusal is ActionRefusal.None or ActionRefusal.Elsewhere);
            Assert.True(bob.Answers[second].Refusal is ActionRefusal.None or ActionRefusal.Elsewhere);
        }

        Assert.Equal(ada.Last.Region, bob.Last.Region);
        Assert.Equal((1000u - 128u * 2, 6u, 128u * 2, 4u), Carried(mesh, ada, bob));
    }

    [Fact]
    public void What_cannot_be_traded_is_refused_and_changes_nothing()
    {
        var mesh = new Scenario(servers: 3, seed: 44);
        var (ada, bob) = Together(mesh, 20, 22);
        var far = mesh.Join(3);
        mesh.Run(200);
        Stand(mesh, far, 26);
        mesh.Run(200);

        Assert.Equal(ActionRefusal.Impossible, Trade(mesh, ada, ada, Iron, default).Refusal);
        Assert.Equal(ActionRefusal.Impossible, Trade(mesh, ada, bob, default, default).Refusal);
        Assert.Equal(ActionRefusal.Impossible, Trade(mesh, ada, bob, Iron, new Goods(new Item(Inventory.ItemCount), 1)).Refusal);
        Assert.Equal(ActionRefusal.Impossible, Do(mesh, ada, PlayerAction.Trade(bob.Id, Iron, Motors) with { Y = 259 }).Refusal);
        Assert.Equal(ActionRefusal.Gone, Do(mesh, ada, PlayerAction.Trade(new PlayerId(99), Iron, default)).Refusal);
        Assert.Equal(ActionRefusal.OutOfReach, Trade(mesh, ada, far, Iron, default).Refusal);
        Assert.Equal(ActionRefusal.NotCarried, Trade(mesh, ada, bob, new Goods(Material.Iron, 16), default).Refusal);
        Assert.Equal((1000u, 0u, 0u, 10u), Carried(mesh, ada, bob));
        Assert.Empty(bob.Offers);

        // As much as can be borne, less a little.
        PlayerOf(mesh, bob).Inventory = default;
        PlayerOf(mesh, bob).Inventory[(int)Material.Iron] = GameContent.Standard.CarriedGramsMax / GameContent.Standard.Find(Material.Iron)!.Grams - 200;
        Assert.Equal(ActionRefusal.None, Trade(mesh, ada, bob, new Goods(Material.Iron, 1), default).Refusal);
        Assert.Equal(ActionRefusal.Overloaded, Trade(mesh, ada, bob, new Goods(Material.Iron, 10), default).Refusal);
        Assert.Equal(936u, Carried(mesh, ada, bob).AdasIron);
    }

    [Fact]
    public void An_offer_that_is_old_or_another_one_now_or_that_cannot_be_kept_is_not_accepted()
    {
        var mesh = new Scenario(servers: 1, seed: 45);
        var (ada, bob) = Together(mesh, 20, 22);

        Trade(mesh, ada, bob, Iron, Motors);
        mesh.Run(11 * ProtocolLimits.TickRate);
        Trade(mesh, bob, ada, Motors, Iron);
        Assert.Equal((1000u, 0u, 0u, 10u), Carried(mesh, ada, bob));

        mesh.Run(11 * ProtocolLimits.TickRate);
        Trade(mesh, ada, bob, Iron, Motors);
        Trade(mesh, ada, bob, Iron with { Size = 1 }, Motors);
        Trade(mesh, bob, ada, Motors, Iron);
        Assert.Equal((1000u, 0u, 0u, 10u), Carried(mesh, ada, bob));

        Trade(mesh, ada, bob, Iron, Motors);
        Assert.Equal((872u, 3u, 128u, 7u), Carried(mesh, ada, bob));

        Trade(mesh, ada, bob, Iron, Motors);
        PlayerOf(mesh, ada).Inventory[(int)Material.Iron] = 100;
        Assert.Equal(ActionRefusal.Gone, Trade(mesh, bob, ada, Motors, Iron).Refusal);
        Assert.Equal((100u, 3u, 128u, 7u), Carried(mesh, ada, bob));
    }

    /// <summary>At every tick of an exchange: the first offer at most sends one of them over the face, the second is accepted six inputs later.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void When_an_owner_dies_at_any_moment_both_have_what_was_agreed_or_neither(bool overFace)
    {
        var swapped = new HashSet<bool>();
        for (var moment = PlayerAction.TicksBetween; moment < 55; moment += Soak.Or(9, 1))
        {
            var mesh = new Scenario(servers: 3, seed: moment, hasDisks: true) { LinkTicksMax = 2 };
            var (ada, bob) = !overFace ? Together(mesh, 20, 22) : moment % 2 == 0 ? Together(mesh, 0.6f, -1.8f) : Together(mesh, 1.8f, -0.6f);
            var (offers, accepts) = ((uint)ada.Made + PlayerAction.TicksBetween, (uint)bob.Made + PlayerAction.TicksBetween + 26);
            ada.Behaviour = sequence => sequence == offers || sequence == offers + 20 ? Input(PlayerAction.Trade(bob.Id, Iron, Motors)) : default;
            bob.Behaviour = sequence => sequence == accepts ? Input(PlayerAction.Trade(ada.Id, Motors, Iron)) : default;
            mesh.Run(moment);
            Die(mesh, bob.Last.Region);
            swapped.Add(AssertBothOrNeither(mesh, ada, bob));
        }

        Assert.Equal(2, swapped.Count);
    }

    /// <summary>It is on its way over the face when its offer is accepted: it must not arrive with what nobody but the dead owner knew of (rule T1).</summary>
    [Fact]
    [Trait("Tier", "2")]
    public void Who_leaves_during_the_exchange_takes_nothing_along_that_the_other_still_has()
    {
        var left = 0;
        for (var leaves = 36u; leaves < 40; leaves++)
        {
            for (var moment = 40; moment < 44; moment++)
            {
                var mesh = new Scenario(servers: 3, seed: moment, hasDisks: true) { LinkTicksMax = 2 };
                var (ada, bob) = Together(mesh, 0.8f, 1.8f);
                var (home, offers, digs, accepts) = (ada.Last.Region, (uint)ada.Made + 15, (uint)ada.Made + leaves, (uint)bob.Made + 40);
                ada.Behaviour = sequence => sequence == offers ? Input(PlayerAction.Trade(bob.Id, Iron, Motors))
                    : sequence == digs ? Input(new PlayerAction(PlayerActionKind.Dig, Hand.Right, default, 8, -2000, 0, 0, 0)) : default;
                bob.Behaviour = sequence => sequence == accepts ? Input(PlayerAction.Trade(ada.Id, Motors, Iron)) : default;
                mesh.Run(moment);
                Die(mesh, home);
                AssertBothOrNeither(mesh, ada, bob);
                left += ada.Last.Region != home ? 1 : 0;
            }
        }

        Assert.True(left > 0);
    }

    [Fact]
    public void The_database_never_has_one_side_of_a_swap()
    {
        var mesh = new Scenario(servers: 1, seed: 47);
        var (ada, bob) = Together(mesh, 20, 22);
        Trade(mesh, ada, bob, Iron, Motors);
        Act(bob, PlayerAction.Trade(ada.Id, Motors, Iron));
        var motors = new HashSet<(uint, uint)>();
        mesh.Run(90, () => motors.Add(
            (mesh.Database.Find(ada.Id)!.Inventory[Motor.Number], mesh.Database.Find(bob.Id)!.Inventory[Motor.Number])));

        Assert.Equal([(0u, 10u), (3u, 7u)], motors);
    }

    [Fact]
    public void What_was_swapped_is_so_after_everything_was_killed_and_started_again()
    {
        var mesh = new Scenario(servers: 3, seed: 46, hasDisks: true);
        var (ada, bob) = Together(mesh, 0.6f, -1.8f);
        Trade(mesh, ada, bob, Iron, Motors);
        Trade(mesh, bob, ada, Motors, Iron);
        TotalCrashTests.KillAll(mesh);
        mesh.Run(90 * 15);

        Assert.True(mesh.Replays > 0);
        Assert.Equal((872u, 3u, 128u, 7u), Carried(mesh, ada, bob));
    }

    /// <summary>Kills, cuts, moves and slow answers at random, while two walk to and fro over a face and trade.</summary>
    [Fact]
    public void Random_trouble_neither_loses_nor_doubles_what_is_traded()
    {
        var (done, seeds) = (0, Sweep.Seeds(0, 20));
        foreach (var seed in seeds)
        {
            var random = new Random(seed);
            var mesh = new Scenario(servers: 3, seed, hasDisks: true)
            {
                LinkTicksMax = random.Next(0, 6),
                DatabaseTicksMax = random.Next(1, 10),
            };
            var (ada, bob) = Together(mesh, 1, -1);
            var before = mesh.Material();
            Trader(ada, bob);
            Trader(bob, ada);
            for (var round = 0; round < 6; round++)
            {
                mesh.Run(random.Next(30, 300));
                WalkersTests.Trouble(mesh, random);
            }

            mesh.Run(90 * 10);
            DiggersTests.Settle(mesh, [ada, bob]);
            Assert.True(before.SequenceEqual(mesh.Material()), $"{mesh.At}: {string.Join(' ', before)} became {string.Join(' ', mesh.Material())}");
            done += ada.Offers.Concat(bob.Offers).Count(offer => offer.IsDone);
        }

        Assert.True(done > 20 * seeds.Length, $"{done} trades");
    }

    /// <summary>Walks a little to and fro over the face; offers, accepts what was offered last, or gives.</summary>
    private static void Trader(ScriptedPlayer client, ScriptedPlayer other) => client.Behaviour = sequence =>
    {
        var way = (ushort)(sequence / 180 % 2 * 32768 + 16384);
        var random = new Random((int)(sequence + client.Id.Value));
        var (iron, motors) = (new Goods(Material.Iron, (byte)random.Next(3)), new Goods(Motor, (byte)random.Next(3)));

        // A trader that always accepted would be stuck on the first offer that it cannot pay for.
        var action = sequence % 20 != 0 ? default
            : client.Offers.LastOrDefault() is { IsDone: false, Player.IsNone: false } offer && random.Next(4) > 0
            ? PlayerAction.Trade(other.Id, offer.Asked, offer.Given)
            : random.Next(2) == 0 ? PlayerAction.Trade(other.Id, iron, motors) : PlayerAction.Trade(other.Id, motors, iron);
        return new PlayerInput(0, (sbyte)(sequence % 180 < 60 ? 127 : 0), way, 0, 0, action);
    };

    /// <summary>Ada with 1000 units of iron and Bob with ten motors, east and west of the face at 0 by so many metres.</summary>
    internal static (ScriptedPlayer Ada, ScriptedPlayer Bob) Together(Scenario mesh, float ada, float bob)
    {
        var clients = (Ada: mesh.Join(1), Bob: mesh.Join(2));
        clients.Ada.Trades = clients.Bob.Trades = true;
        mesh.Run(100);

        // First well into the region: at the face they would stay where they were.
        foreach (var metres in new[] { 10, 0 })
        {
            Stand(mesh, clients.Ada, ada + Math.Sign(ada) * metres);
            Stand(mesh, clients.Bob, bob + Math.Sign(bob) * metres);
            mesh.Run(150);
        }

        Carry(mesh, clients.Ada, Material.Iron, 1000);
        Carry(mesh, clients.Bob, Motor, 10);
        mesh.Run(30);
        return clients;
    }

    private static void Carry(Scenario mesh, ScriptedPlayer client, Item item, uint units)
    {
        var player = PlayerOf(mesh, client);
        player.Inventory[item.Number] = units;
        player.Changed = player.Unsaved = true;
    }

    /// <summary>Kills the owner of a region, whose backup has not heard of its last ticks.</summary>
    private static void Die(Scenario mesh, RegionId region)
    {
        var view = mesh.Regions.Single(view => view.Region == region);
        mesh.Cut(view.Owner!, view.Replica!, 1000);
        mesh.Run(3);
        mesh.Kill(view.Owner!);
    }

    /// <summary>Whether the swap has happened in the end.</summary>
    private static bool AssertBothOrNeither(Scenario mesh, ScriptedPlayer ada, ScriptedPlayer bob)
    {
        mesh.Run(30);
        DiggersTests.Settle(mesh, [ada, bob]);
        var carried = Carried(mesh, ada, bob);
        Assert.True(carried == (872u, 3u, 128u, 7u) || carried == (1000u, 0u, 0u, 10u), $"{mesh.At}: {carried}");
        return carried.AdasMotors > 0;
    }

    /// <summary>Puts a player onto the ground, so many metres east of the face.</summary>
    private static void Stand(Scenario mesh, ScriptedPlayer client, float metres)
    {
        var player = PlayerOf(mesh, client);
        var planet = mesh.Servers.Values.First().Simulation.Context.Planet;
        var place = planet.Surface(WorldPosition.FromMetres(metres, planet.RadiusMetres, 20));
        player.Body = player.Body with { Position = place.RelativeTo(player.Region.Origin), Velocity = default };
    }

    private static Player PlayerOf(Scenario mesh, ScriptedPlayer client) =>
        mesh.Acting().SelectMany(owned => owned.Region.Players).Single(player => player.Id == client.Id);

    private static (uint AdasIron, uint AdasMotors, uint BobsIron, uint BobsMotors) Carried(
        Scenario mesh, ScriptedPlayer ada, ScriptedPlayer bob)
    {
        var (adas, bobs) = (PlayerOf(mesh, ada).Inventory, PlayerOf(mesh, bob).Inventory);
        return (adas[(int)Material.Iron], adas[Motor.Number], bobs[(int)Material.Iron], bobs[Motor.Number]);
    }

    /// <summary>Trades, and once more if one of the two had to go over first.</summary>
    private static ActionAnswer Trade(Scenario mesh, ScriptedPlayer client, ScriptedPlayer other, Goods given, Goods asked)
    {
        var action = PlayerAction.Trade(other.Id, given, asked);
        return Do(mesh, client, action) is { Refusal: not ActionRefusal.Elsewhere } answer ? answer : Do(mesh, client, action);
    }

    private static ActionAnswer Do(Scenario mesh, ScriptedPlayer client, PlayerAction action)
    {
        var sequence = Act(client, action);
        mesh.Run(60);
        return client.Answers[sequence];
    }

    private static uint Act(ScriptedPlayer client, PlayerAction action)
    {
        var acts = (uint)client.Made + PlayerAction.TicksBetween;
        client.Behaviour = sequence => sequence == acts ? Input(action) : default;
        return acts;
    }

    private static PlayerInput Input(PlayerAction action) => new(0, 0, 0, 0, 0, action);
}
