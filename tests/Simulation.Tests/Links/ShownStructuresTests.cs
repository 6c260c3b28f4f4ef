using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Links;

/// <summary>Whatever is solid is shown. All times are simulated.</summary>
public class ShownStructuresTests(ITestOutputHelper output)
{
    private static readonly GameDefinition Game = GameDefinition.Of<Survival>();
    private static readonly NetworkConditions Wide = NetworkConditions.ByName["good"];
    private static readonly NetworkConditions Narrow = NetworkConditions.ByName["narrow"];

    [Theory]
    [InlineData("good", 0, 3)]
    [InlineData("narrow", 0, 7)]
    [InlineData("narrow", 60, 9)]
    public void All_of_800_structures_are_shown_nearest_first_while_snapshots_go_on(string link, int crowd, int seconds)
    {
        using var rig = new LinkRig(Game, stored: Town(800, x: 103, z: 80));
        rig.AddCrowd(crowd, 95, 100);
        var player = rig.Join(GameRig.Beside(100, 100), NetworkConditions.ByName[link]);
        var (client, began, snapshots) = (player.Client, rig.Now, player.Client.Statistics.Snapshots);

        rig.RunUntil(() => client.Surroundings.Listed.All.Count >= 100);
        var nearest = rig.Stored.OrderBy(entity => entity.Body.Place.DistanceMetres(client.Position)).Take(80);
        Assert.Subset(Shown(client), nearest.Select(entity => entity.Body.Id).ToHashSet());
        var first = rig.Now - began;
        rig.RunUntil(() => Shown(client).Count == 800, seconds);

        var rate = (client.Statistics.Snapshots - snapshots) / (rig.Now - began).TotalSeconds;
        output.WriteLine($"{link}, {crowd}: 100 after {first.TotalSeconds:0.0} s, all {(rig.Now - began).TotalSeconds:0.0} s, {rate:0} Hz");
        Assert.InRange(rate, 30, 91);
        Assert.DoesNotContain(client.Session.Primary!.World.Bodies.ToArray(), body => body.Item.IsStructure);
        AssertSameAsServer(rig.Stored, client);
    }

    [Fact]
    public void A_client_without_the_extension_gets_the_nearest_in_its_snapshots()
    {
        using var rig = new LinkRig(stored: Town(400, x: 103, z: 80));
        var client = rig.Join(GameRig.Beside(100, 100), Wide, isReleased: true).Client;

        rig.Run(5);

        Assert.InRange(Shown(client).Count, 200, 247);
        Assert.Empty(client.Surroundings.Listed.All);
    }

    [Fact]
    [Trait("Tier", "2")]
    public void Four_full_regions_are_shown_at_their_corner()
    {
        EntityRecord[] stored =
            [.. Town(1024, 3, 3), .. Town(1024, -50, 3, 2000), .. Town(1024, 3, -50, 4000), .. Town(1024, -50, -50, 6000)];
        using var rig = new LinkRig(Game, servers: 2, stored);
        var client = rig.Join(GameRig.Beside(0.5, 0.5), Wide).Client;

        rig.RunUntil(() => client.Surroundings.Listed.All.Count == stored.Length);

        AssertSameAsServer(stored, client);
    }

    [Fact]
    [Trait("Tier", "2")]
    public void Crossing_a_border_neither_hides_a_structure_nor_sends_it_again()
    {
        using var rig = new LinkRig(Game, servers: 2, [.. Town(400, 3, 45), .. Town(400, -50, 45, 1000), Built("door", 2000, -5, 30)]);
        var player = rig.Join(GameRig.Beside(1, 40), Narrow);
        var client = player.Client;
        rig.RunUntil(() => Shown(client).Count == 801);
        var (version, servers) = (client.Surroundings.Listed.Version, new List<string> { client.Server });

        player.Commute(metres: 6);
        rig.RunUntil(() =>
        {
            Assert.Equal(801, Shown(client).Count);
            if (client.Server != servers[^1])
                servers.Add(client.Server);
            return servers.Count == 5;
        });

        Assert.Equal(version, client.Surroundings.Listed.Version);
        Assert.Equal(new Door(DoorState.Closed), client.Read<Door>(new BodyId(2000)));
    }

    [Fact]
    public void What_is_built_or_removed_nearby_does_not_wait_for_a_burst_farther_away()
    {
        using var rig = new LinkRig(Game, stored: [Built("storage", 5000, 100, 104)]);
        var player = rig.Join(GameRig.Beside(100, 100), Narrow);
        var (client, entities) = (player.Client, player.State.Region.Entities);
        rig.Run(2);
        var town = Town(800, x: 110, z: 80);
        Array.ForEach(town, entity => entities.Add(entity));
        rig.Run(0.5);

        var built = Built("storage", 5001, 97, 100);
        entities.Add(built);
        entities.Remove(new BodyId(5000));
        rig.Run(0.15);

        Assert.InRange(Shown(client).Count, 2, 400);
        Assert.Contains(built.Body.Id, Shown(client));
        Assert.DoesNotContain(new BodyId(5000), Shown(client));

        Array.ForEach(town[100..], entity => entities.Remove(entity.Body.Id));
        rig.Run(3);
        AssertSameAsServer([built, .. town[..100]], client);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(-1.5)]
    public void A_door_among_many_structures_shows_its_state_and_is_passable_while_open(double x)
    {
        var door = new BodyId(5000);
        using var rig = new LinkRig(Game, servers: 2, [.. Town(400, 6, 20), Built("door", door.Value, x, 40)]);
        var client = rig.Join(GameRig.Beside(1, 40), Wide).Client;
        rig.RunUntil(() => Shown(client).Count == 401);

        foreach (var state in new[] { DoorState.Open, DoorState.Closed, DoorState.Locked })
        {
            client.Perform(new UseDoor(state), door);
            rig.Run(1.5);
            Assert.Equal(new Door(state), client.Read<Door>(door));
            Assert.Equal(state == DoorState.Open ? 400 : 401, client.Surroundings.Structures.Count);
        }
    }

    [Fact]
    public void After_a_jump_to_another_town_only_that_is_shown()
    {
        var (here, there) = (Town(500, 103, 80), Town(500, 603, 80, 1000));
        using var rig = new LinkRig(Game, stored: [.. here, .. there]);
        var player = rig.Join(GameRig.Beside(100, 100), Narrow);

        // The first jump comes while structures are still on their way.
        foreach (var (x, town) in new[] { (600, there), (100, here) })
        {
            rig.Run(0.5);
            player.State.Body = player.State.Body with { Position = GameRig.Beside(x, 100).RelativeTo(player.State.Region.Origin) };
            rig.RunUntil(() => Shown(player.Client).SetEquals(town.Select(entity => entity.Body.Id)), seconds: 8);
            AssertSameAsServer(town, player.Client);
        }
    }

    [Fact]
    public void A_structure_of_the_first_snapshots_stays_until_it_is_listed()
    {
        using var rig = new LinkRig(Game, stored: Town(20, x: 103, z: 100));
        var player = rig.Join(GameRig.Beside(100, 100), NetworkConditions.ByName["mobile"]);
        var most = 0;

        rig.RunUntil(() =>
        {
            Assert.InRange(Shown(player.Client).Count, most, 20);
            most = Shown(player.Client).Count;
            return player.Client.Surroundings.Listed.All.Count == 20;
        });
    }

    private static EntityRecord[] Town(int count, double x, double z, ulong firstId = 1) =>
        [.. Enumerable.Range(0, count).Select(i => Built("storage", firstId + (ulong)i, x + i / 32 * 1.5, z + i % 32 * 1.5))];

    private static EntityRecord Built(string type, ulong id, double x, double z) =>
        GameRig.Built(Game, type, id, GameRig.Beside(x, z), owner: 1);

    private static HashSet<BodyId> Shown(GameClient client) =>
        [.. client.Bodies.ToArray().Where(body => body.Item.IsStructure).Select(body => body.Id)];

    private static void AssertSameAsServer(EntityRecord[] structures, GameClient client)
    {
        client.Frame();
        Assert.Equal(structures.Length, client.Surroundings.Structures.Count);
        Assert.Equal(structures.Length, Shown(client).Count);
        var views = client.Bodies.ToArray().ToDictionary(body => body.Id);
        foreach (var entity in structures)
        {
            var (place, kind) = (entity.Frame().Place.ToWorld(), entity.KindIn(Game.Content)!);

            // It is false only if the structure already stands there, to the bit.
            Assert.False(client.Surroundings.Structures.Stand(entity.Body.Id, kind, place, SmallestThree.Unpack(entity.Frame().Turn)));
            Assert.Equal(place.RelativeTo(client.Origin), views[entity.Body.Id].Centre.Position);
            Assert.Equal((kind.Item, entity.Owner), (views[entity.Body.Id].Item, views[entity.Body.Id].Owner));
        }
    }
}
