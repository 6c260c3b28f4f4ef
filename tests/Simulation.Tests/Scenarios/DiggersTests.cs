using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Streaming;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>
/// Players who dig, fill, drop and take while servers die, regions move and links and the database fail: by material, what is in the ground, lies about and is
/// carried stays the same sum, so that no edit and no item is lost or there twice.
/// </summary>
[Trait("Tier", "2")]
public class DiggersTests
{
    [Fact]
    public void Players_dig_drop_and_take_and_the_material_stays_the_same()
    {
        var mesh = new Scenario(servers: 3, seed: 11);
        mesh.Run(60);
        var before = mesh.Material();
        var clients = Enumerable.Range(1, 8).Select(i => Digger(mesh, (ulong)i)).ToArray();
        mesh.Run(90);

        // They mostly dig up what they have filled in, which earns nothing.
        foreach (var player in mesh.Acting().SelectMany(owned => owned.Region.Players))
            player.Progress = player.Progress.Gain(70);
        mesh.Run(90 * 60);
        Settle(mesh, clients);

        Assert.Equal(before, mesh.Material());
        foreach (var kind in Enum.GetValues<PlayerActionKind>().Where(kind => kind is >= PlayerActionKind.Dig and <= PlayerActionKind.Learn))
        {
            Assert.True(
                clients.Sum(client => Done(client, kind)) > 10,
                $"{kind}: {string.Join(", ", clients.SelectMany(client => Refusals(client, kind)).CountBy(refusal => refusal))}");
        }
    }

    [Fact]
    public void Clients_have_the_ground_around_them_as_its_owner_has_it()
    {
        var mesh = new Scenario(servers: 3, seed: 12);
        var clients = Enumerable.Range(1, 6).Select(i => Digger(mesh, (ulong)i)).ToArray();
        mesh.Run(90 * 20);
        var late = mesh.Join(99);
        mesh.Run(90 * 10);
        Settle(mesh, [.. clients, late]);

        Assert.All([.. clients, late], client => AssertSameGround(mesh, client));
    }

    /// <summary>Who gets a region has not heard yet what was dug beyond its borders.</summary>
    [Fact]
    public void No_hole_closes_when_a_server_that_has_just_started_gets_a_region()
    {
        var mesh = new Scenario(servers: 3, seed: 16);
        var clients = Enumerable.Range(1, 8).Select(i => Digger(mesh, (ulong)i)).ToArray();
        mesh.Run(90 * 20);
        Settle(mesh, clients);
        var known = clients.Select(client => (Client: client, Chunks: client.Ground.Chunks.ToArray())).ToArray();
        Assert.All(known, one => Assert.NotEmpty(one.Chunks));

        var restarted = mesh.Servers.Keys.First();
        mesh.Kill(restarted);
        mesh.Run(90 * 3, AssertOpen);
        mesh.Start(restarted);
        mesh.Carries = (_, to, frame) => to != restarted || (frame[0] != ChunkCopy.Kind && frame[0] != ChunkList.Kind);
        mesh.Run(90 * 2, AssertOpen);

        // Now it is the backup of some.
        mesh.Kill(mesh.Servers.Keys.Last());
        mesh.Run(90 * 3, AssertOpen);
        foreach (var region in mesh.Regions.Select(view => view.Region).ToArray())
        {
            mesh.Move(region);
            mesh.Run(90 * 2, AssertOpen);
        }

        Assert.Contains(mesh.Regions, view => view.Owner == restarted);

        void AssertOpen()
        {
            foreach (var (client, chunks) in known)
                Assert.All(chunks, chunk => Assert.True(client.Ground.StampOf(chunk) != 0, $"{mesh.At}: {client.Id} sees {chunk} as if nobody had dug there"));
        }
    }

    /// <summary>An owner lists its edited chunks once. The region's former owner may get that list before the map that ends its ownership.</summary>
    [Fact]
    public void Clients_get_a_neighbours_edits_although_its_list_has_overtaken_the_map()
    {
        var mesh = new Scenario(servers: 3, seed: 12);
        var clients = Enumerable.Range(1, 8).Select(i => Digger(mesh, (ulong)i)).ToArray();
        var watchers = Enumerable.Range(91, 8).Select(i => mesh.Join((ulong)i)).ToArray();
        Array.ForEach(watchers, watcher => watcher.Behaviour = _ => default);
        mesh.Run(90 * 5);
        var region = mesh.Regions.Single(view => view.Region == new RegionId(0, 0, 4, -1));
        var list = PeerFrames.ToBytes(new ChunkList(region.Region, region.Epoch + 1, Count: 0));
        var former = mesh.Servers[region.Owner!];
        var next = mesh.Servers[region.Replica!];
        var requests = new List<byte[]>();

        // The list comes early instead of in its place, and any request for another one follows it.
        former.Simulation.PeerMessage(next.Name, next.Incarnation, list);
        mesh.Carries = (_, to, frame) =>
        {
            if (frame[0] == ChunkListWanted.Kind)
                requests.Add(frame);
            return frame[0] != ChunkListWanted.Kind && (to != former.Name || !frame.AsSpan().StartsWith(list.AsSpan(..^4)));
        };

        // The later epoch stops the owner before any map does (rule L10).
        mesh.Run(2);
        Assert.True(former.Simulation.Regions.Of(region.Region)!.Lease.HasEnded);
        mesh.Mesh.Log.Impose(mesh.Mesh.Map.Regions[region.Region].TakeOverBy(new(next.Incarnation)));
        mesh.Run(90 * 3);
        mesh.Carries = (_, _, _) => true;
        requests.ForEach(request => next.Simulation.PeerMessage(former.Name, former.Incarnation, request));
        mesh.Run(90 * 12);
        Settle(mesh, [.. clients, .. watchers]);

        Assert.Equal(next.Name, mesh.RegionAt(region.Region.Origin)!.Owner);
        var neighbour = watchers.First(watcher => watcher.Server!.Name == region.Owner);
        var edits = Ground(mesh).Where(edit => edit.Key.Region() == region.Region && edit.Key.Origin.DistanceMetres(neighbour.Place) < 70).ToArray();
        Assert.NotEmpty(edits);
        Assert.All(edits, edit => Assert.Equal(edit.Value, neighbour.Ground.StampOf(edit.Key)));
    }

    [Fact]
    public void A_copy_over_the_border_that_missed_a_change_becomes_whole_with_the_next()
    {
        var mesh = new Scenario(servers: 3, seed: 15);
        var clients = Enumerable.Range(1, 8).Select(i => Digger(mesh, (ulong)i)).ToArray();
        mesh.Run(90 * 10);
        var forgotten = 0;
        foreach (var (world, copy, _) in Copies(mesh).ToArray())
        {
            world.Terrain.Forget(copy);
            forgotten++;
        }

        mesh.Run(90 * 20);
        Settle(mesh, clients);

        var copies = Copies(mesh).ToArray();
        Assert.True(forgotten > 3 && copies.Length > 3, $"{forgotten} copies were forgotten, {copies.Length} are there");
        Assert.All(copies, one =>
        {
            Assert.Equal(one.Owner.Terrain.StampOf(one.Chunk), one.World.Terrain.StampOf(one.Chunk));
            Assert.Equal(one.Owner.Terrain.Encode(one.Chunk), one.World.Terrain.Encode(one.Chunk));
        });
    }

    [Fact]
    public void Of_several_who_reach_for_one_lump_in_the_same_tick_one_gets_it()
    {
        var mesh = new Scenario(servers: 1, seed: 13);
        mesh.Run(200);
        var lump = mesh.AllLumps().First();
        var takers = Enumerable.Range(1, 6).Select(i => mesh.Join((ulong)i)).ToArray();
        mesh.Run(30);
        foreach (var (world, region) in mesh.Acting())
        {
            if (!region.Entities.TryGet(lump.Body.Id, out _))
                continue;

            // All stand beside it, in its region.
            foreach (var player in world.Players.All.ToArray())
            {
                world.Players.Remove(player);
                var beside = new Player(player.Id, player.Name, player.Session, player.Epoch + 1, region)
                {
                    Body = player.Body with { Position = lump.Body.Place.RelativeTo(region.Origin) + new System.Numerics.Vector3(0.8f, 0.3f, 0) },
                };
                beside.Inputs.Reset(player.Inputs.Applied, QuantisedPose.Standing);
                world.Players.Restore(beside);
            }
        }

        mesh.Run(60);
        foreach (var taker in takers)
            taker.Behaviour = _ => new PlayerInput(0, 0, 0, 0, 0, new PlayerAction(PlayerActionKind.Take, Hand.Right, default, 0, 0, 0, 0, lump.Body.Id.Value));
        mesh.Run(60);

        Assert.Equal(1, takers.Sum(taker => Done(taker, PlayerActionKind.Take)));
        Assert.Equal(lump.Units, (uint)takers.Sum(taker => (long)taker.Last.Inventory.Total));
        Assert.DoesNotContain(mesh.AllLumps(), other => other.Body.Id == lump.Body.Id);
        Assert.All(takers, taker => Assert.NotEmpty(taker.Answers));
    }

    [Fact]
    public void After_everything_was_killed_and_started_again_the_ground_is_as_it_was()
    {
        var mesh = new Scenario(servers: 3, seed: 14);
        var clients = Enumerable.Range(1, 6).Select(i => Digger(mesh, (ulong)i)).ToArray();
        mesh.Run(90 * 20);
        Settle(mesh, clients);
        var (material, lumps) = (mesh.Material(), mesh.AllLumps().Select(lump => (lump.Body.Id, lump.Item.Number, lump.Units)).Order().ToArray());
        var ground = Ground(mesh);

        foreach (var name in mesh.Servers.Keys.ToArray())
            mesh.Kill(name);
        foreach (var name in mesh.Servers.Keys.ToArray())
            mesh.Start(name);
        mesh.Run(90 * 5);

        Assert.Equal(ground, Ground(mesh));
        Assert.Equal(lumps, mesh.AllLumps().Select(lump => (lump.Body.Id, lump.Item.Number, lump.Units)).Order());
        Assert.True(ground.Count > 3 && material.Any(units => units != 0));
    }

    /// <summary>Kills, cuts, moves and slow answers at random.</summary>
    [Fact]
    public void Random_trouble_neither_loses_nor_doubles_material()
    {
        foreach (var seed in Sweep.Seeds(0, 25))
        {
            var random = new Random(seed);
            var mesh = new Scenario(servers: 3, seed) { LinkTicksMax = random.Next(0, 6), DatabaseTicksMax = random.Next(1, 10) };
            mesh.Run(60);
            var before = mesh.Material();
            var clients = Enumerable.Range(1, 6).Select(i => Digger(mesh, (ulong)i)).ToArray();
            mesh.Run(180);
            for (var round = 0; round < 6; round++)
            {
                mesh.Run(random.Next(90, 300));
                WalkersTests.Trouble(mesh, random);
            }

            mesh.Run(90 * 10);
            Settle(mesh, clients);
            Assert.True(before.SequenceEqual(mesh.Material()), $"{mesh.At}: {string.Join(' ', before)} became {string.Join(' ', mesh.Material())}");
            Assert.All(clients, client => AssertSameGround(mesh, client));
        }
    }

    internal static void Settle(Scenario mesh, ScriptedPlayer[] clients)
    {
        foreach (var client in clients)
            client.IsDone = true;
        mesh.Run(90 * 8);
        Assert.All(clients, client => Assert.True(
            client.Made == client.Last.AppliedInput, $"{mesh.At}: {client.Id} applied {client.Last.AppliedInput} of {client.Made}"));
    }

    internal static void AssertSameGround(Scenario mesh, ScriptedPlayer client)
    {
        var place = WorldPosition.From(client.Last.Region.Origin, client.Last.Body.Position);
        var near = Ground(mesh).Where(chunk => chunk.Key.Origin.DistanceMetres(place) < 40).ToArray();
        foreach (var (chunk, stamp) in near)
            Assert.True(client.Ground.StampOf(chunk) == stamp, $"{mesh.At}: {client.Id} has {client.Ground.StampOf(chunk):x} of {chunk}, not {stamp:x}");
        foreach (var (world, region) in mesh.Acting())
        {
            foreach (var (chunk, _) in near.Where(chunk => chunk.Key.Region() == region.Id))
                Assert.True(client.Ground.Encode(chunk).SequenceEqual(world.Terrain.Encode(chunk)), $"{mesh.At}: {client.Id} has other ground in {chunk}");
        }
    }

    /// <summary>What servers have of the ground of others.</summary>
    private static IEnumerable<(Simulation World, ChunkId Chunk, Simulation Owner)> Copies(Scenario mesh) =>
        from owned in mesh.Acting()
        from node in mesh.Servers.Values
        where node.Simulation != owned.World
        from chunk in node.Simulation.Terrain.Of(owned.Region.Id)
        select (node.Simulation, chunk, owned.World);

    internal static SortedDictionary<ChunkId, ulong> Ground(Scenario mesh)
    {
        var ground = new SortedDictionary<ChunkId, ulong>();
        foreach (var (world, region) in mesh.Acting())
        {
            foreach (var chunk in world.Terrain.Of(region.Id))
                ground.Add(chunk, world.Terrain.StampOf(chunk));
        }

        return ground;
    }

    private static int Done(ScriptedPlayer client, PlayerActionKind kind) =>
        Refusals(client, kind).Count(refusal => refusal == ActionRefusal.None);

    private static IEnumerable<ActionRefusal> Refusals(ScriptedPlayer client, PlayerActionKind kind) =>
        client.Answers.Values.Where(answer => client.Input(answer.Sequence).Action.Kind == kind).Select(answer => answer.Refusal);

    /// <summary>Walks about and does something with its hands every 20th tick.</summary>
    internal static ScriptedPlayer Digger(Scenario mesh, ulong id)
    {
        var client = mesh.Join(id);
        client.Behaviour = sequence =>
        {
            var leg = (sequence + (uint)id * 211) / 300;
            return new PlayerInput(0, (sbyte)(sequence % 300 < 120 ? 127 : 0), (ushort)(leg * 16384 + id * 97), 0, 0, sequence % 20 == 0 ? Action() : default);

            PlayerAction Action()
            {
                var place = WorldPosition.From(client.Last.Region.Origin, client.Last.Body.Position);
                var (x, z) = ((short)((sequence * 37 % 5 - 2) * 700), (short)((sequence * 53 % 5 - 2) * 700));
                return (sequence / 20 % 11) switch
                {
                    0 or 1 => new PlayerAction(PlayerActionKind.Dig, Hand.Right, default, 16, x, -600, z, 0),
                    2 => new PlayerAction(PlayerActionKind.Drop, Hand.Left, Most(client.Last.Inventory), 1, x, 1200, z, 0),
                    3 => new PlayerAction(PlayerActionKind.Take, Hand.Right, default, 0, 0, 0, 0, mesh.LumpNear(place)),
                    4 => new PlayerAction(PlayerActionKind.Learn, Hand.Left, default, 0, 0, 0, 0, sequence / 220 % 6),
                    5 => new PlayerAction(PlayerActionKind.Craft, Hand.Left, default, 1, 0, 0, 0, sequence / 220 % 2 * (id % 9)),
                    6 => new PlayerAction(PlayerActionKind.Build, Hand.Left, default, 0, x, 0, z, 32),
                    7 => new PlayerAction(PlayerActionKind.Store, Hand.Left, Most(client.Last.Inventory), 2, 0, 0, 0, mesh.StructureNear(place)),
                    8 => new PlayerAction(PlayerActionKind.Fetch, Hand.Left, Most(client.Last.Inventory), 1, 0, 0, 0, mesh.StructureNear(place, id)),
                    9 => new PlayerAction(PlayerActionKind.Dismantle, Hand.Left, default, 0, 0, 0, 0, sequence % 3 == 0 ? mesh.StructureNear(place, id) : 0),
                    _ => new PlayerAction(PlayerActionKind.Fill, Hand.Left, Most(client.Last.Inventory), 12, x, 300, z, 0),
                };
            }
        };
        return client;
    }

    private static Material Most(in Inventory inventory)
    {
        var most = 0;
        for (var i = 1; i < Inventory.MaterialCount; i++)
            most = inventory[i] > inventory[most] ? i : most;
        return (Material)most;
    }
}
