using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>The rules of the sample game, as a client sees them.</summary>
public sealed class SurvivalTests
{
    private const int Second = Survival.Second;

    private static readonly GameDefinition Game = GameDefinition.Of<Survival>();
    private static readonly WorldPosition Wilds = GameRig.Beside(6, 220);
    private static readonly PlayerInput Forward = new(0, 127, 0, 0, PlayerButtons.None);

    [Theory]
    [InlineData(5, 100, 100)]
    [InlineData(15, 50, 65)]
    public void A_fall_hurts_by_its_height(int metres, int least, int most)
    {
        var rig = new GameRig(Game);
        var player = rig.Join(Vertical.Above(GameRig.Beside(20, 20), metres));

        rig.Run(3 * Second);

        Assert.InRange(player.Own<Health>().Left, least, most);
    }

    [Fact]
    public void Death_drops_the_inventory_and_leads_to_the_spawn()
    {
        var rig = new GameRig(Game);
        var player = rig.Join(Vertical.Above(GameRig.Beside(-100, -100), 60), items: [("stone", 20_000), ("bandage", 2)]);

        rig.RunUntil(() => player.Own<Deaths>().Count > 0 && player.Place.DistanceMetres(GameRig.Planet.SpawnPlace(player.Id)) < 1);

        Assert.Equal((Health.Full, new Deaths(1, Harm.Fall), 0u, 0u), (player.Own<Health>().Left, player.Own<Deaths>(), player["stone"], player["bandage"]));
        Assert.Equal(
            [(0, 20_000L), (256, 2L)],
            rig.Entities.GroupBy(drop => (int)drop.Item.Number, (item, all) => (item, all.Sum(drop => drop.Units))).Order());
        Assert.All(rig.Entities, drop => Assert.InRange(drop.Body.Place.DistanceMetres(GameRig.Beside(-100, -100)), 0, 5));
    }

    [Fact]
    public void A_full_region_does_not_prevent_death_or_lose_items()
    {
        var litter = Enumerable.Range(1, 2 * RegionEntities.CountMax)
            .Select(i => EntityRecord.AtRest(new BodyId((ulong)i), Material.Sand, 64, GameRig.Beside(500 + i % 50 * 3, 500 + i / 50 * 3)))
            .Select(drop => drop with { Body = drop.Body with { IsAsleep = true } });
        var rig = new GameRig(Game, litter);
        var player = rig.Join(Vertical.Above(GameRig.Beside(100, 100), 60), items: ("bandage", 2));

        rig.RunUntil(() => player.Own<Deaths>().Count > 0);

        Assert.Equal(2u, player["bandage"]);
    }

    [Fact]
    public void A_diver_runs_out_of_oxygen_and_drowns()
    {
        var seabed = Enumerable.Range(10, 400).Select(i => GameRig.Beside(20 * i, 1000))
            .First(place => place.MetresFromCentre < GameRig.Planet.WaterMetres - 8 && place.X / 1024 % 2000 is > 100 and < 1900);
        var rig = new GameRig(Game, places: [seabed]);
        var diver = rig.Join(seabed);
        diver.Input = Forward with { Forward = 1, Pitch = -16384 };

        rig.Run(10 * Second);
        Assert.Equal((20, Health.Full), (diver.Own<Breath>().SecondsLeft, diver.Own<Health>().Left));
        rig.RunUntil(() => diver.Own<Deaths>().Count > 0, seconds: 32);

        Assert.Equal((Harm.Drowning, Breath.Seconds), (diver.Own<Deaths>().LastCause, diver.Own<Breath>().SecondsLeft));
    }

    [Fact]
    public void Crawlers_come_only_away_from_the_spawn_and_can_be_fought()
    {
        var rig = new GameRig(Game);
        var home = rig.Join(GameRig.Beside(10, 10));
        rig.Run(25 * Second);
        Assert.Empty(rig.Entities);

        var player = rig.Join(Wilds, items: [("spear", 1), ("soil", 8)]);
        rig.RunUntil(() => player.Own<Health>().Damage > 0, seconds: 40);
        var crawler = player.Bodies.MinBy(body => body.Place.DistanceMetres(player.Place)).Id;
        Assert.Equal(ActionRefusal.None, player.Perform(new Attack(), crawler));
        Assert.Equal(Fighting.SpearDamage, player.Read<Health>(crawler).Damage);
        for (var blow = 1; blow < Health.Full / Fighting.SpearDamage; blow++)
            Assert.Equal(ActionRefusal.None, player.Perform(new Attack(), crawler));

        Assert.DoesNotContain(player.Bodies, body => body.Id == crawler);
        var loot = Assert.Single(player.Bodies, body => body.ItemId == Game.Content.ItemNamed("chitin").Id);
        Assert.False(player.Do(new PlayerAction(PlayerActionKind.Take, Hand.Right, default, 0, 0, 0, 0, loot.Id.Value)).GainedBag.IsEmpty);
        Assert.Equal(0, home.Own<Health>().Damage);
    }

    [Fact]
    public void A_crawler_follows_its_prey_over_a_border_and_kills_it()
    {
        var rig = new GameRig(Game, [GameRig.Entity(Game, Crawlers.Type, 7, GameRig.Beside(-15, 220))]);
        var player = rig.Join(GameRig.Beside(12, 220), items: ("bandage", 2));

        rig.RunUntil(() => player.Bodies.Any(body => body.Id == new BodyId(7) && body.Place.DistanceMetres(player.Place) < 2));
        rig.RunUntil(() => player.Place.DistanceMetres(GameRig.Planet.SpawnPlace(player.Id)) < 1, seconds: 30);

        Assert.Equal((new Deaths(1, Harm.Bite), Health.Full, 0u), (player.Own<Deaths>(), player.Own<Health>().Left, player["bandage"]));
    }

    [Fact]
    public void A_crawler_comes_round_a_wall()
    {
        var wall = Enumerable.Range(0, 5).Select(i => LockedHabitat.Built(100 + (ulong)i, "habitat", GameRig.Beside(92 + 4 * i, 226)));
        var rig = new GameRig(Game, [GameRig.Entity(Game, Crawlers.Type, 7, GameRig.Beside(100, 234)), .. wall]);
        var player = rig.Join(GameRig.Beside(100, 220));

        rig.RunUntil(() => player.Bodies.Any(body => body.Id == new BodyId(7) && body.Place.DistanceMetres(player.Place) < 2), seconds: 9);

        Assert.Empty(rig.Failures);
    }

    [Fact]
    public void A_crawler_gives_up_on_a_player_in_a_closed_habitat()
    {
        var rig = new GameRig(Game, [GameRig.Entity(Game, Crawlers.Type, 7, GameRig.Beside(100, 210)), .. ClosedHabitat(100, 220)]);
        var player = rig.Join(GameRig.Beside(100, 220));

        rig.RunUntil(() => rig.Entities.All(entity => entity.Body.Id != new BodyId(7)), seconds: 25);

        Assert.Equal(0, player.Own<Health>().Damage);
    }

    [Fact]
    public void Caged_crawlers_do_not_keep_others_away()
    {
        var caged = Enumerable.Range(7, 2).Select(id => GameRig.Entity(Game, Crawlers.Type, (ulong)id, GameRig.Beside(100, 220)));
        var rig = new GameRig(Game, [.. caged, .. ClosedHabitat(100, 220)]);
        var player = rig.Join(GameRig.Beside(130, 220));

        rig.RunUntil(() => player.Own<Health>().Damage > 0, seconds: 60);

        Assert.DoesNotContain(rig.Entities, entity => entity.Body.Id.Value is 7 or 8);
    }

    [Fact]
    public void A_bandage_is_crafted_and_used_up_to_heal()
    {
        var rig = new GameRig(Game);
        var player = rig.Join(Vertical.Above(GameRig.Beside(20, 20), 15), items: ("soil", 8));
        Assert.Equal(ActionRefusal.Nothing, player.Perform(new Heal()));
        rig.Run(3 * Second);
        var damage = player.Own<Health>().Damage;

        Assert.Equal(ActionRefusal.NotCarried, player.Perform(new Heal()));
        player.Do(new PlayerAction(PlayerActionKind.Craft, Hand.Right, default, 1, 0, 0, 0, 256));
        Assert.Equal(ActionRefusal.None, player.Perform(new Heal()));

        Assert.Equal((damage - Injuries.BandageHeals, 0u, 0u), (player.Own<Health>().Damage, player["bandage"], player["soil"]));
    }

    [Fact]
    public void A_door_stops_players_unless_it_is_open_and_only_its_owner_has_the_key()
    {
        // The visitor stands in another region than the door.
        var rig = new GameRig(Game);
        var owner = rig.Join(GameRig.Beside(10, 0.5), items: ("brick", 4));
        var door = new BodyId(owner.Do(new PlayerAction(PlayerActionKind.Build, Hand.Right, default, 0, 0, 0, 1500, 128)).Body);
        var visitor = rig.Join(GameRig.Beside(10, -1));

        Assert.Equal(ActionRefusal.NotOwner, visitor.Perform(new UseDoor(DoorState.Locked), door));
        Assert.Equal(ActionRefusal.None, owner.Perform(new UseDoor(DoorState.Locked), door));
        Assert.Equal(ActionRefusal.NotOwner, visitor.Perform(new UseDoor(DoorState.Open), door));

        // A blow rewrites the structure, and must keep its components.
        owner.Do(new PlayerAction(PlayerActionKind.Strike, Hand.Right, default, 0, 0, 0, 0, door.Value));
        Assert.Equal(DoorState.Locked, visitor.Read<Door>(door).State);
        Assert.Equal(ActionRefusal.None, owner.Perform(new UseDoor(DoorState.Closed), door));
        owner.Input = Forward;
        rig.Run(Second);
        Assert.InRange(owner.Place.Z / 1024.0, 1, 1.6);

        Assert.Equal(ActionRefusal.None, visitor.Perform(new UseDoor(DoorState.Open), door));
        rig.Run(Second);
        Assert.True(owner.Components.IsPassable(door));
        Assert.InRange(owner.Place.Z / 1024.0, 4, 7);
    }

    [Fact]
    public void A_client_that_does_not_show_the_game_is_hunted_and_is_sent_nothing_of_it()
    {
        var bandages = EntityRecord.AtRest(new BodyId(8), new ItemId(256), 1, Vertical.Above(Wilds, 0.2), Game.Content);
        var rig = new GameRig(Game, [GameRig.Entity(Game, Crawlers.Type, 7, GameRig.Beside(8, 220)), bandages]);
        var player = rig.Join(Wilds, showsGame: false);
        var kinds = new HashSet<MessageKind>();
        player.Received = message => kinds.Add((MessageKind)message[0]);

        rig.RunUntil(() => !player.State.Game.Components.IsEmpty);
        rig.Run(Second);

        Assert.Empty(player.Bodies);
        Assert.DoesNotContain(MessageKind.ComponentUpdates, kinds);
    }

    [Fact]
    public void A_fall_kills_a_player_whose_client_has_not_said_hello()
    {
        var rig = new GameRig(Game);
        var player = rig.Join(Vertical.Above(Wilds, 60), showsGame: false, ("stone", 64));

        rig.Run(8 * Second);

        Assert.Equal((0u, 64L), (player["stone"], rig.Units("stone")));
        Assert.InRange(player.Place.DistanceMetres(GameRig.Planet.SpawnPlace(player.Id)), 0, 30);
    }

    [Fact]
    public void A_setting_refuses_such_a_client()
    {
        var rig = new GameRig(Game, options: new SimulationOptions { RefuseClientsWithoutGame = true });
        var (old, current) = (rig.Join(Wilds, showsGame: false), rig.Join(GameRig.Beside(10, 10)));

        rig.Run(4 * Second);

        Assert.Equal((false, DenyReason.Version), (old.IsWelcomed, old.Denied));
        Assert.Equal([current.Id], rig.Owner.Players.Ids);
    }

    [Fact]
    public void A_warm_tick_with_hunting_crawlers_allocates_nothing()
    {
        var pack = Enumerable.Range(1, 50).Select(i => GameRig.Entity(Game, Crawlers.Type, (ulong)i, GameRig.Beside(100 + i % 7, 230 + i / 7.0)));
        var rig = new GameRig(Game, pack);
        var player = rig.Join(GameRig.Beside(100, 220));
        var bytes = new List<long>();

        for (var tick = 0; tick < 15 * Second; tick++)
        {
            // It survives, so that it goes on being bitten.
            rig.Owner.Players[player.Id].Game.Components = [];
            player.Input = Forward with { Yaw = (ushort)(tick * 300) };
            rig.Run(1);
            if (tick > 10 * Second && !rig.LastTick.HasCheckpointOrRequest)
                bytes.Add(rig.LastTick.Bytes);
        }

        Assert.All(rig.Entities, crawler => Assert.InRange(crawler.Revision, 2u, uint.MaxValue));
        Assert.Equal((true, 0), (bytes.Count > 4 * Second, bytes.Sum()));
    }

    private static EntityRecord[] ClosedHabitat(double x, double z) =>
    [
        LockedHabitat.Built(LockedHabitat.Walls, "habitat", GameRig.Beside(x, z)),
        LockedHabitat.Built(LockedHabitat.Door, "door", GameRig.Beside(x, z + LockedHabitat.Front)),
    ];
}
