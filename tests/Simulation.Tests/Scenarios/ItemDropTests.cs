using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Status;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>Entities that lie or roll beyond their region's faces, at the pole, where eight regions of three servers meet.</summary>
public class ItemDropTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void A_lump_that_rolls_over_a_face_belongs_to_the_region_there_and_nobody_loses_sight_of_it(int servers)
    {
        var mesh = new Scenario(servers, seed: 21);
        var clients = Enumerable.Range(1, 4).Select(i => mesh.Join((ulong)i)).ToArray();
        mesh.Run(200);
        var from = mesh.RegionAt(Above(-1.5, 1))!.Region;
        var lump = EntityRecord.AtRest(new BodyId(77), Material.Iron, 640, -1.5, Above(0, 0).Y / 1024.0, 1);
        mesh.Lay(from, lump with { Body = lump.Body with { Velocity = new Vector3(12, 0, 0) } });
        mesh.Run(30);

        mesh.Run(400, () => Assert.All(clients, client => Assert.True(
            client.BodiesSeen.Any(body => body.Id.Value == 77), $"{mesh.At}: {client.Id} does not see the lump of {Holders(mesh, 77).First()}")));
        var holder = Assert.Single(Holders(mesh, 77));
        Assert.NotEqual(from, holder);
        var arrived = mesh.AllLumps().Single(other => other.Body.Id == lump.Body.Id);
        Assert.True(holder.Contains(arrived.Body.Place));
        Assert.Equal(((byte)lump.Item.Number, lump.Units), (arrived.Item.Number, arrived.Units));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void The_status_lists_what_is_near_the_regions_of_other_servers(int servers)
    {
        var mesh = new Scenario(servers, seed: 21);
        mesh.Join(1);
        mesh.Run(200);
        foreach (var (id, place) in new[] { (77ul, Above(-1.5, 1)), (78ul, Above(-700, 700).Offset(0, -300 * WorldPosition.UnitsPerMetre, 0)) })
            mesh.Lay(mesh.RegionAt(place)!.Region,
                EntityRecord.AtRest(new BodyId(id), Material.Iron, 640, place.X / 1024.0, place.Y / 1024.0, place.Z / 1024.0));
        mesh.Run(100);

        // The drops that a region starts with have large ids.
        var listed = mesh.Servers.Values.SelectMany(node => node.Simulation.Status.BoundaryEntities).Where(entity => entity.Id < 100)
            .Select(entity => (entity.Kind, entity.Id));
        Assert.Equal(servers == 1 ? [] : [(BoundaryEntityKind.Player, 1ul), (BoundaryEntityKind.Drop, 77ul)], listed.Order().ToArray());
    }

    [Fact]
    public void A_player_who_walks_up_to_a_sleeping_item_drop_pushes_it()
    {
        var mesh = new Scenario(servers: 1, seed: 21);
        var client = mesh.Join(1);
        mesh.Run(300);
        var start = Feet();
        client.Behaviour = _ => new PlayerInput(0, Forward: 127, 0, 0, PlayerButtons.None);
        mesh.Run(300);
        client.Behaviour = _ => default;
        var place = start.Offset(0, WorldPosition.UnitsPerMetre, 0);
        mesh.Lay(mesh.RegionAt(place)!.Region, EntityRecord.AtRest(new BodyId(77), Material.Iron, 2048, place));
        mesh.Run(400);
        var resting = Drop();
        Assert.True(resting.IsAsleep);

        client.Behaviour = _ => new PlayerInput(0, Forward: -127, 0, 0, PlayerButtons.None);
        mesh.Run(400);

        Assert.True(Drop().Place.DistanceMetres(resting.Place) > 0.2);

        WorldPosition Feet() => WorldPosition.From(client.Last.Region.Origin, client.Last.Body.Position);
        BodyRecord Drop() => mesh.AllLumps().First(lump => lump.Body.Id.Value == 77).Body;
    }

    [Fact]
    public void Lumps_that_lie_on_each_other_go_together()
    {
        var mesh = new Scenario(servers: 2, seed: 22);
        mesh.Run(100);
        var region = mesh.RegionAt(Above(-5, 1))!.Region;
        for (var i = 0; i < 4; i++)
            mesh.Lay(region, EntityRecord.AtRest(new BodyId((ulong)(70 + i)), Material.Iron, 640, 2.5, Above(0, 0).Y / 1024.0 + i * 0.5, 1));
        var held = new HashSet<int>();
        mesh.Run(600, () => held.Add(Enumerable.Range(70, 4).Count(id => Holders(mesh, (ulong)id).Contains(region))));

        Assert.Equal([0, 4], held.Order());
    }

    /// <summary>Kills, cuts, moves and slow answers at random, while all lumps are kicked to and fro.</summary>
    [Fact]
    [Trait("Tier", "2")]
    public void Random_trouble_neither_loses_nor_doubles_a_lump()
    {
        foreach (var seed in Sweep.Seeds(0, 60))
        {
            var random = new Random(seed);
            var mesh = new Scenario(servers: 3, seed) { LinkTicksMax = random.Next(0, 6), DatabaseTicksMax = random.Next(1, 10) };
            mesh.Run(60);
            var before = Entities(mesh);
            for (var round = 0; round < 8; round++)
            {
                mesh.Kick(lump => ToThePole(lump) + new Vector3(random.Next(-9, 10), 3, random.Next(-9, 10)));
                mesh.Run(random.Next(10, 150));
                WalkersTests.Trouble(mesh, random);
            }

            mesh.Run(90 * 12);
            Assert.True(before.SequenceEqual(Entities(mesh)), $"{mesh.At}: {before.Length} lumps became {Entities(mesh).Length}");
            Assert.All(mesh.Acting(), owned => Assert.All(
                Enumerable.Range(0, owned.Region.Entities.Count).Select(row => owned.Region.Entities[row]),
                lump => Assert.True(owned.Region.Id.DistanceMetres(lump.Body.Place) < 5, $"{mesh.At}: {owned.Region.Id} has a lump at {lump.Body.Place}")));
        }
    }

    private static (BodyId, byte, uint)[] Entities(Scenario mesh) =>
        [.. mesh.AllLumps().Select(lump => (lump.Body.Id, (byte)lump.Item.Number, lump.Units)).Order()];

    private static IEnumerable<RegionId> Holders(Scenario mesh, ulong lump) =>
        mesh.Acting().Where(owned => owned.Region.Entities.TryGet(new BodyId(lump), out _)).Select(owned => owned.Region.Id);

    private static Vector3 ToThePole(in EntityRecord lump) => new((float)Math.Clamp(-lump.Body.X, -8, 8), 0, (float)Math.Clamp(-lump.Body.Z, -8, 8));

    private static WorldPosition Above(double x, double z) =>
        new World.Planet(7, 8000).SpawnPlace(new PlayerId(1)) is var place
            ? new WorldPosition((long)(x * WorldPosition.UnitsPerMetre), place.Y + 2 * WorldPosition.UnitsPerMetre, (long)(z * WorldPosition.UnitsPerMetre))
            : default;
}
