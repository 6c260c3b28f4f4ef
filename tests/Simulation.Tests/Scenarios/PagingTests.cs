using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>Terrain edits that are paged out to the database and back in (rule P1). The servers keep no chunk that nothing is near.</summary>
public class PagingTests
{
    private const int Second = 90;

    [Fact]
    public void Chunks_leave_the_owner_its_replica_and_its_neighbours_after_the_players_and_return_with_them()
    {
        var (mesh, diggers) = Dug(seed: 21);
        var (material, stamps) = (mesh.Material(), Stamps(mesh));

        LogOut(mesh, diggers);

        Assert.All(Worlds(mesh), world => Assert.Empty(world.Terrain.Chunks));
        Assert.Equal(stamps.Count, mesh.Acting().Sum(owned => owned.Region.Paging.PagedOut.Count));
        mesh.Kill("game-server-0");
        mesh.Run(2 * Second);
        Assert.All(Worlds(mesh), world => Assert.Empty(world.Terrain.Chunks));

        var returned = diggers.Select(digger => mesh.Join(digger.Id.Value)).ToArray();
        mesh.Run(3 * Second);
        Assert.Equal(stamps, Stamps(mesh));
        Assert.Equal(material, mesh.Material());
        Assert.All(returned, client => DiggersTests.AssertSameGround(mesh, client));
    }

    [Fact]
    public void Players_and_item_drops_next_to_a_paged_out_chunk_wait_for_the_database()
    {
        var (mesh, diggers) = Dug(seed: 22, servers: 1);
        var (world, region) = mesh.Acting().First(owned => owned.Region.Players.Count > 0);
        var (player, material) = (region.Players[0], mesh.Material());
        var drop = EntityRecord.AtRest(new BodyId(77), Material.Stone, 1, player.Place.Offset(0, 5 * WorldPosition.UnitsPerMetre, 0)).Awake();

        mesh.Database.Answers = false;
        mesh.EvictTerrain();
        mesh.Lay(region.Id, drop);
        var applied = player.Inputs.Applied;
        Array.ForEach(diggers, digger => digger.IsDone = false);
        mesh.Run(Second);

        Assert.Equal((applied, Vector3.Zero), (player.Inputs.Applied, Velocity()));
        Assert.True(mesh.Servers.Values.Single().Simulation.Status.PlayersAwaitingTerrain > 0);
        mesh.Database.Answers = true;
        mesh.Run(Second / 3);
        Assert.True(player.Inputs.Applied > applied);
        Assert.NotEqual(Vector3.Zero, Velocity());
        DiggersTests.Settle(mesh, diggers);
        material[(int)Material.Stone]++;
        Assert.Equal(material, mesh.Material());
        Assert.NotEmpty(world.Terrain.Chunks);

        Vector3 Velocity() => mesh.AllLumps().Single(lump => lump.Body.Id == drop.Body.Id).Body.Velocity;
    }

    [Fact]
    public void A_malformed_row_stays_paged_out_and_is_reported_until_it_is_repaired()
    {
        var (mesh, _) = Dug(seed: 23, servers: 1);
        var stamps = Stamps(mesh);
        var row = mesh.Database.Chunks.First();
        mesh.Database.Add(row with { Delta = [9, 9] });

        mesh.EvictTerrain();
        mesh.Run(5 * Second);

        Assert.Equal(stamps.Keys.Except([row.Chunk]), Stamps(mesh).Keys);
        Assert.Contains(new ChunkNotLoaded(row.Chunk.Region(), row.Chunk, IsDeleted: false), mesh.Happenings);
        Assert.Equal([9, 9], mesh.Database.Read([row.Chunk])[0].Delta);
        mesh.Database.Add(row);
        mesh.Run(11 * Second);
        Assert.Equal(stamps, Stamps(mesh));
    }

    [Fact]
    [Trait("Tier", "2")]
    public void Random_evictions_and_faults_lose_no_edit_and_leave_no_stale_copy()
    {
        foreach (var seed in Sweep.Seeds(100, 8))
        {
            var random = new Random(seed);
            var mesh = new Scenario(servers: 3, seed, hasDisks: seed % 2 == 0, editedChunksKept: 0) { LinkTicksMax = random.Next(0, 6) };
            mesh.Run(60);
            var before = mesh.Material();
            var clients = Enumerable.Range(1, 6).Select(i => DiggersTests.Digger(mesh, (ulong)i)).ToArray();
            for (var round = 0; round < 6; round++)
            {
                mesh.Run(random.Next(180, 300), () => mesh.EvictTerrain(_ => random.Next(60) == 0));
                WalkersTests.Trouble(mesh, random);
            }

            mesh.Run(10 * Second);
            DiggersTests.Settle(mesh, clients);
            Assert.True(before.SequenceEqual(mesh.Material()), $"{mesh.At}: {string.Join(' ', before)} became {string.Join(' ', mesh.Material())}");
            Assert.All(clients, client => DiggersTests.AssertSameGround(mesh, client));
        }
    }

    private static (Scenario Mesh, ScriptedPlayer[] Diggers) Dug(int seed, int servers = 3)
    {
        var mesh = new Scenario(servers, seed, editedChunksKept: 0);
        var diggers = Enumerable.Range(1, 6).Select(i => DiggersTests.Digger(mesh, (ulong)i)).ToArray();
        mesh.Run(10 * Second);
        DiggersTests.Settle(mesh, diggers);
        Assert.True(Stamps(mesh).Count > 3);
        return (mesh, diggers);
    }

    private static void LogOut(Scenario mesh, ScriptedPlayer[] clients)
    {
        mesh.Clients.Clear();
        foreach (var (node, client) in from node in mesh.Servers.Values from client in clients select (node, client))
            node.Simulation.Kick(client.Id);
        mesh.Run(15 * Second);
    }

    private static IEnumerable<Simulation> Worlds(Scenario mesh) =>
        mesh.Servers.Values.Where(node => node.IsAlive).Select(node => node.Simulation);

    private static SortedDictionary<ChunkId, ulong> Stamps(Scenario mesh) => DiggersTests.Ground(mesh);
}
