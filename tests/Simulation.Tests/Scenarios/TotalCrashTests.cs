using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>
/// All servers die at once, with whatever was not on their disks: what was acknowledged to players is there when they are back (invariant I3). The clients
/// check it by themselves: no input is taken back, and what they carried is theirs.
/// </summary>
[Trait("Tier", "2")]
public class TotalCrashTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void After_everything_was_killed_players_go_on_where_they_were(int servers)
    {
        foreach (var seed in Sweep.Seeds(0, 12))
        {
            var mesh = new Scenario(servers, seed, hasDisks: true) { DiskTicksMax = 1 + seed % 5, DatabaseTicksMax = 1 + seed % 7 };
            var clients = Enumerable.Range(1, 6).Select(i => Gatherer(mesh, (ulong)i)).ToArray();
            mesh.Run(300 + seed * 37);
            var safe = clients.Select(client => client.SafeMax).ToArray();
            KillAll(mesh);
            mesh.Run(1200);

            Assert.True(mesh.Replays > 0, $"{mesh.At}: no journal was read");
            Assert.All(clients.Zip(safe), pair => Assert.True(
                pair.First.IsPlaying && pair.Second > 0 && pair.First.SafeMax > pair.Second,
                $"{mesh.At}: {pair.First.Id} had {pair.Second} and has {pair.First.SafeMax}"));
        }
    }

    /// <summary>Neither in the midst of a dig nor of a crossing does anything get lost or doubled, whatever else goes wrong.</summary>
    [Fact]
    public void After_everything_was_killed_the_material_is_the_same()
    {
        foreach (var seed in Sweep.Seeds(0, 20))
        {
            var random = new Random(seed);
            var mesh = new Scenario(servers: 3, seed, hasDisks: true)
            {
                LinkTicksMax = random.Next(0, 6),
                DatabaseTicksMax = random.Next(1, 10),
                DiskTicksMax = random.Next(1, 12),
            };
            mesh.Run(60);
            var before = mesh.Material();
            var clients = Enumerable.Range(1, 6).Select(i => DiggersTests.Digger(mesh, (ulong)i)).ToArray();
            for (var round = 0; round < 3; round++)
            {
                mesh.Run(random.Next(200, 700));
                if (random.Next(2) == 0)
                    WalkersTests.Trouble(mesh, random);
                KillAll(mesh);
                mesh.Run(random.Next(400, 900));
            }

            mesh.Run(90 * 8);
            DiggersTests.Settle(mesh, clients);
            Assert.True(before.SequenceEqual(mesh.Material()), $"{mesh.At}: {string.Join(' ', before)} became {string.Join(' ', mesh.Material())}");
        }
    }

    [Fact]
    public void While_disks_do_not_answer_inputs_are_acknowledged_all_the_same()
    {
        for (var seed = 0; seed < Soak.Or(1, 6); seed++)
        {
            var mesh = new Scenario(servers: 3, seed, hasDisks: true);
            var clients = Enumerable.Range(1, 6).Select(i => Gatherer(mesh, (ulong)i)).ToArray();
            mesh.Run(400 + seed * 50);
            mesh.DisksAnswer = false;
            mesh.Run(200);
            var safe = clients.Select(client => client.SafeMax).ToArray();
            mesh.Run(200);
            Assert.All(clients.Zip(safe), pair => Assert.True(
                pair.First.SafeMax > pair.Second + 50, $"{mesh.At}: {pair.First.Id} had {pair.Second} and has {pair.First.SafeMax}"));

            // And once they answer again, what is acknowledged is on them again.
            mesh.DisksAnswer = true;
            mesh.Run(300);
            KillAll(mesh);
            mesh.Run(1200);
            Assert.All(clients, client => Assert.True(client.IsPlaying, $"{mesh.At}: {client.Id} does not play"));
        }
    }

    [Fact]
    public void Who_left_just_before_everything_was_killed_comes_back_with_what_it_had()
    {
        for (var ticks = 1; ticks < 16; ticks += 2)
        {
            var mesh = new Scenario(servers: 3, seed: ticks, hasDisks: true) { DatabaseTicksMax = 12 };
            var client = Gatherer(mesh, 1);
            mesh.Run(500);
            client.IsDone = true;
            mesh.Run(40);
            Assert.Equal((uint)client.Made, client.SafeMax);
            client.Leave();
            mesh.Run(ticks);
            KillAll(mesh);

            // Whoever is in the world without a client leaves it after half a minute.
            mesh.Run(90 * 33);
            var row = mesh.Database.Find(client.Id)!;
            Assert.Equal(client.Last.Inventory, row.Inventory);
            Assert.True(row.Place.DistanceMetres(WorldPosition.From(client.Last.Region.Origin, client.Last.Body.Position)) < 0.1, mesh.At);
        }
    }

    /// <summary>Rule R1: whoever had the region before may be acting for it still, and what it acknowledges would be missed.</summary>
    [Fact]
    public void Rows_and_journals_are_read_when_the_region_is_open_and_not_before()
    {
        var server = new ServerView("game-server-0", Guid.NewGuid(), true, true, "127.0.0.1", 1, "");
        var region = new RegionView(new RegionId(0, 0, 4, 0), 2, server.Name, server.Incarnation, null, default, false, Open: false, Moving: false);
        var simulation = new Simulation(
            server.Name, server.Incarnation, new World.Planet(7, 8000), new SimulationOptions(), new TerrainOptions());
        var tick = 0L;

        simulation.MapChanged(new MeshView(1, [server], [region]));
        Assert.False(IsReadWithin(500));

        simulation.MapChanged(new MeshView(2, [server], [region with { Open = true }]));
        Assert.True(IsReadWithin(500));

        bool IsReadWithin(int ticks)
        {
            var isRead = false;
            for (var end = tick + ticks; tick < end; tick++)
            {
                simulation.Step(new(tick * 11_111, DateTimeOffset.UnixEpoch));
                isRead |= simulation.Output.Requests.Exists(request => request is LoadRegion);
                simulation.Output.Clear();
            }

            return isRead;
        }
    }

    [Fact]
    public void A_region_waits_for_the_server_that_has_its_journal()
    {
        var mesh = new Scenario(servers: 3, seed: 2, hasDisks: true);
        var clients = Enumerable.Range(1, 6).Select(i => Gatherer(mesh, (ulong)i)).ToArray();
        mesh.Run(500);
        foreach (var name in mesh.Servers.Keys.ToArray())
            mesh.Kill(name);
        mesh.Run(30);
        mesh.Start("game-server-0");
        mesh.Run(900);
        var closed = mesh.Regions.Select(view => view.Region).Except(mesh.Acting().Select(owned => owned.Region.Id)).Count();
        mesh.Start("game-server-1");
        mesh.Start("game-server-2");
        mesh.Run(1200);

        Assert.InRange(closed, 1, 7);
        Assert.All(clients, client => Assert.True(client.IsPlaying, $"{client.Id}"));
        Assert.Equal(8, mesh.Acting().Count());
    }

    [Fact]
    public void A_region_whose_journal_is_gone_for_good_stays_closed_until_it_is_forfeited()
    {
        var mesh = new Scenario(servers: 3, seed: 3, hasDisks: true);
        mesh.Run(500);
        foreach (var name in mesh.Servers.Keys.ToArray())
            mesh.Kill(name);
        foreach (var disk in mesh.Servers.Keys.Select(mesh.DiskOf))
            disk.Lose();
        foreach (var name in mesh.Servers.Keys.ToArray())
            mesh.Start(name);
        mesh.Run(300);

        Assert.Empty(mesh.Acting());
        Assert.All(
            mesh.Servers.Values.SelectMany(server => server.Simulation.Status.Regions),
            region => Assert.Equal(ClosureReason.JournalDamaged, region.Closure?.Reason));

        mesh.Regions.ToList().ForEach(view => mesh.Database.Forfeit(view.Region));
        mesh.Run(300);

        Assert.Equal(0, mesh.Replays);
        Assert.Equal(8, mesh.Acting().Count());
    }

    internal static void KillAll(Scenario mesh, bool beginsAnew = false)
    {
        var names = mesh.Servers.Keys.ToArray();
        foreach (var name in names)
            mesh.Kill(name);
        if (beginsAnew)
            mesh.BeginAnew();
        foreach (var name in names)
            mesh.Start(name);
    }

    private static ScriptedPlayer Gatherer(Scenario mesh, ulong id)
    {
        var client = mesh.Join(id);
        client.Behaviour = sequence =>
        {
            var leg = (sequence + (uint)id * 211) / 900;
            return new PlayerInput(0, 127, (ushort)(leg * 16384 + id * 97), 0, sequence % 50 < 5 ? PlayerButtons.Gather : PlayerButtons.Run);
        };
        return client;
    }
}
