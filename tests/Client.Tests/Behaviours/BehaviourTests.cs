using System.Numerics;
using PlanetarySurvival.Bots.Behaviours;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World.Crafting;

namespace PlanetarySurvival.Client.Tests.Behaviours;

public sealed class BehaviourTests
{
    public static TheoryData<Behaviour> All => [.. Enum.GetValues<Behaviour>()];

    [Theory]
    [MemberData(nameof(All))]
    public void The_same_seed_does_the_same_and_another_something_else(Behaviour behaviour)
    {
        Assert.Equal(Play(behaviour, 7), Play(behaviour, 7));
        Assert.NotEqual(Play(behaviour, 7), Play(behaviour, 8));
    }

    [Theory]
    [InlineData(Behaviour.Wander, 3, 6)]
    [InlineData(Behaviour.Commute, 2, 6)]
    public void Who_travels_crosses_borders_and_stays_near_the_pole(Behaviour behaviour, int seed, int crossingsMin)
    {
        var ground = new Playground();
        ground.Add(BehaviourMix.Begin(behaviour, seed), Vector3.Zero);
        var places = new List<Vector3>();
        ground.Run(120, player => places.Add(player.Feet));

        var sides = places.Select(place => (place.X < 0, place.Z < 0)).ToArray();
        Assert.InRange(sides.Zip(sides.Skip(1)).Count(pair => pair.First != pair.Second), crossingsMin, 60);
        Assert.All(places, place => Assert.InRange(Math.Max(Math.Abs(place.X), Math.Abs(place.Z)), 0, Wanderer.ReachMetresMax + 5));
    }

    [Fact]
    public void Talkers_stand_within_a_few_metres_look_at_the_middle_gesture_and_trade()
    {
        var ground = new Playground();
        for (var seed = 0; seed < 24; seed++)
            ground.Add(new Talker(seed), new Vector3(seed, 0, -seed));
        ground.Run(60);

        Assert.All(ground.Players, player => Assert.InRange(Legs.Distance(player.Feet, Talker.Spot), 0, Talker.RadiusMax + 1));
        Assert.InRange(ground.Players.Count(player => player.Wish.Gesture), 20, 24);
        var speaker = ground.Players.First(player => player.Wish.Gesture);
        Assert.Equal(Legs.Heading(speaker.Feet, Talker.Spot), speaker.Wish.Input.Yaw);
        Assert.InRange(ground.Players.Count(player => player.Deeds.Exists(deed => deed.Kind == PlayerActionKind.Trade)), 12, 24);
    }

    [Fact]
    public void A_digger_goes_below_the_ground_makes_things_there_fills_its_tunnel_and_begins_elsewhere()
    {
        var ground = new Playground();
        var digger = ground.Add(new Digger(5), Vector3.Zero);
        var (lowest, highest) = (float.MaxValue, float.MinValue);
        ground.Run(240, player => (lowest, highest) = (Math.Min(lowest, player.Feet.Y), Math.Max(highest, player.Feet.Y)));

        var made = digger.Deeds.Select(deed => deed.Kind).Where(CraftRules.AreFor).ToArray();
        var kinds = digger.Deeds.Select(deed => deed.Kind).Where(kind => !CraftRules.AreFor(kind)).ToArray();
        Assert.Contains(PlayerActionKind.Learn, made);
        Assert.Contains(PlayerActionKind.Craft, made);
        Assert.InRange(highest - lowest, 3, 30);
        Assert.Equal(Enumerable.Repeat(PlayerActionKind.Dig, Digger.BallsMax), kinds.Take(Digger.BallsMax));
        Assert.Equal(Enumerable.Repeat(PlayerActionKind.Fill, Digger.BallsMax), kinds.Skip(Digger.BallsMax).Take(Digger.BallsMax));
        Assert.True(kinds.Length > 2 * Digger.BallsMax, $"{kinds.Length} strokes: it did not begin elsewhere.");
    }

    [Fact]
    public void A_builder_digs_what_it_lacks_builds_and_takes_down_what_it_built()
    {
        var ground = new Playground();
        var builder = ground.Add(new Builder(2), Vector3.Zero);
        ground.Run(240);

        var fills = builder.Deeds.Where(deed => deed.Kind == PlayerActionKind.Fill).ToArray();
        var digs = builder.Deeds.Where(deed => deed.Kind == PlayerActionKind.Dig).Select(deed => deed.Place).ToHashSet();
        Assert.True(fills.Length > Builder.BallsMax, $"{fills.Length} balls: it did not build elsewhere.");
        Assert.All(fills.Take(Builder.BallsMax), fill => Assert.Contains(fill.Place, digs));
        Assert.Equal(PlayerActionKind.Dig, builder.Deeds[0].Kind);
        Assert.All(
            [PlayerActionKind.Build, PlayerActionKind.Store, PlayerActionKind.Fetch, PlayerActionKind.Dismantle],
            kind => Assert.Contains(builder.Deeds, deed => deed.Kind == kind));
    }

    [Fact]
    public void An_engineer_finds_ore_learns_builds_a_factory_uses_it_and_builds_it_again_elsewhere()
    {
        var ground = new Playground();
        var engineer = ground.Add(new Engineer(7), Vector3.Zero);
        ground.Run(150);

        PlayerActionKind[] order = [.. engineer.Deeds.Select(deed => deed.Kind).Distinct()];
        Assert.Equal(
            [PlayerActionKind.Dig, PlayerActionKind.Drop, PlayerActionKind.Craft, PlayerActionKind.Learn, PlayerActionKind.Build, PlayerActionKind.Store,
            PlayerActionKind.Instruct, PlayerActionKind.Fetch, PlayerActionKind.Dismantle],
            order);
        Assert.True(engineer.Deeds.Count(deed => deed.Kind == PlayerActionKind.Build) > FactoryPlan.Size, "It did not build elsewhere.");
    }

    [Fact]
    public void Fighters_lay_down_a_lump_race_for_it_and_drop_it_again()
    {
        var ground = new Playground();
        for (var seed = 0; seed < 4; seed++)
            ground.Add(new Fighter(seed), new Vector3(8 * seed, 0, 0));
        ground.Run(120);

        var takers = ground.Players.Where(player => player.Deeds.Exists(deed => deed.Kind == PlayerActionKind.Take)).ToArray();
        Assert.InRange(takers.Length, 2, 4);
        Assert.InRange(ground.Players.Sum(player => player.Deeds.Count(deed => deed.Kind == PlayerActionKind.Drop)), 4, 100);
        Assert.InRange(ground.Entities, 0, 8);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Nobody_stays_in_a_pit_or_under_a_roof(bool hasRoof)
    {
        var ground = new Playground();
        var player = ground.Add(new Commuter(4), new Vector3(20, 0, 20));
        var legs = new Standing();
        ground.Players.Clear();
        var stander = ground.Add(legs, new Vector3(20, 0, 20));
        ground.Run(4);
        var surface = stander.Feet;

        // A shaft of 8 m with steep walls, or a hole of the same depth without a way up.
        for (var depth = hasRoof ? 7f : 0; depth <= 8; depth++)
            ground.Dig(surface - new Vector3(0, depth, 0), 1.5f);
        player.Body.Position = surface - new Vector3(0, 7.5f, 0);
        ground.Players.Clear();
        ground.Players.Add(player);
        ground.Run(60);

        Assert.InRange(player.Feet.Y, surface.Y - 3, surface.Y + 30);
        Assert.True(Legs.Distance(player.Feet, surface) > 5, $"Still at {player.Feet}, the hole is at {surface}.");
    }

    [Fact]
    public void Travellers_get_on_while_others_dig_and_build_in_their_way()
    {
        var ground = new Playground();
        var mix = BehaviourMix.Parse("wander=2,commute=2,dig=3,build=3").Deal(20);
        for (var seed = 0; seed < mix.Count; seed++)
            ground.Add(BehaviourMix.Begin(mix[seed], seed), new Vector3(seed - 10, 0, 10 - seed));
        var stays = new Dictionary<Playground.Player, (Vector3 Place, int Ticks, int TicksMax)>();
        ground.Run(Soak.Or(60, 300), player =>
        {
            var (place, ticks, ticksMax) = stays.GetValueOrDefault(player);
            stays[player] = Legs.Distance(place, player.Feet) > 3 ? (player.Feet, 0, ticksMax) : (place, ticks + 1, Math.Max(ticksMax, ticks + 1));
        });

        Assert.All(stays.Where(stay => stay.Key.Behaviour is Wanderer or Commuter), stay => Assert.InRange(stay.Value.TicksMax / 90, 0, 20));
    }

    private static List<Wish> Play(Behaviour behaviour, int seed)
    {
        var ground = new Playground();
        ground.Add(BehaviourMix.Begin(behaviour, seed), Vector3.Zero);
        var wishes = new List<Wish>();
        ground.Run(30, player => wishes.Add(player.Wish));
        return wishes;
    }

    private sealed class Standing : IBehaviour
    {
        public Wish Next(in Surroundings here) => default;
    }
}
