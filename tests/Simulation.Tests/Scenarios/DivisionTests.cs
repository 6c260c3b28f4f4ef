using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>Regions are divided and united while players play in them. The clients check that nothing acknowledged is taken back.</summary>
[Trait("Tier", "2")]
public class DivisionTests
{
    [Fact]
    public void A_region_is_divided_and_united_under_its_players_and_nobody_loses_a_session_or_an_input()
    {
        var mesh = new Scenario(servers: 2, seed: 1);
        var clients = Walkers(mesh);
        mesh.Run(90 * 5);
        var region = clients[0].Last.Region;
        for (var round = 0; round < 2; round++)
        {
            mesh.Divide(region);
            mesh.Run(90 * 5);
            Assert.DoesNotContain(mesh.Regions, view => view.Region == region);
            Assert.Contains(clients, client => client.Last.Region.Parent == region);

            Assert.True(mesh.TryUnite(region));
            mesh.Run(90 * 5);
            Assert.Contains(mesh.Regions, view => view.Region == region);
        }

        foreach (var client in clients)
            client.IsDone = true;
        mesh.Run(90 * 3);

        Assert.All(clients, client => Assert.Equal((uint)client.Made, client.Last.AppliedInput));
        Assert.All(clients, client => Assert.Equal((uint)client.Made, client.SafeMax));
        Assert.Equal(0ul, mesh.Servers.Values.Aggregate(0ul, (sum, node) => sum + node.Simulation.Status.Disconnects));
        Assert.All(clients, client => Assert.Equal(0, client.Losses));
    }

    /// <summary>Owner or backup dies at every tick from the order on.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Whoever_dies_around_a_division_takes_nothing_with_it(bool isOwner)
    {
        foreach (var ticks in Sweep.Ticks(60))
        {
            var mesh = new Scenario(servers: 3, seed: ticks) { LinkTicksMax = ticks % 6, DatabaseTicksMax = 9 };
            var clients = Walkers(mesh);
            mesh.Run(270);
            var safe = clients.Select(client => client.SafeMax).ToArray();
            var region = mesh.Regions.Single(view => view.Region == clients[ticks % 6].Last.Region);
            mesh.Divide(region.Region);
            mesh.After(ticks, () => mesh.Kill(isOwner ? region.Owner! : region.Replica!));
            mesh.Run(600);

            Assert.All(clients.Zip(safe), pair => Assert.True(
                pair.First.IsPlaying && pair.First.SafeMax > pair.Second, $"{mesh.At}: {pair.First.Id} does not go on"));
        }
    }

    [Fact]
    public void A_region_that_cannot_be_settled_plays_on_and_is_divided_later()
    {
        var mesh = new Scenario(servers: 2, seed: 3);
        var clients = Walkers(mesh);
        mesh.Run(270);
        var region = clients[0].Last.Region;
        mesh.Database.Answers = false;
        mesh.Divide(region);
        mesh.Run(90 * 4);
        var applied = clients.Select(client => client.Last.AppliedInput).ToArray();
        mesh.Run(90 * 2);

        Assert.Contains(mesh.Regions, view => view.Region == region);
        Assert.All(clients.Zip(applied), pair => Assert.True(pair.First.Last.AppliedInput > pair.Second + 90, $"{pair.First.Id} stands still"));

        mesh.Database.Answers = true;
        mesh.Run(90 * 12);
        Assert.DoesNotContain(mesh.Regions, view => view.Region == region);
        Assert.All(clients, client => Assert.Equal(0, client.Losses));
    }

    /// <summary>Regions are divided and united at random, with all that otherwise goes wrong.</summary>
    [Fact]
    public void In_random_trouble_nothing_acknowledged_is_taken_back_and_no_material_is_lost_or_doubled()
    {
        foreach (var seed in Sweep.Seeds(0, 30))
        {
            var random = new Random(seed);
            var mesh = new Scenario(servers: 3, seed) { LinkTicksMax = random.Next(0, 6), DatabaseTicksMax = random.Next(1, 10) };
            mesh.Run(60);
            var before = mesh.Material();
            var clients = Enumerable.Range(1, 6).Select(i => DiggersTests.Digger(mesh, (ulong)i)).ToArray();
            mesh.Run(180);
            for (var round = 0; round < 8; round++)
            {
                Reshape(mesh, random);
                mesh.Run(random.Next(1, 250));
                WalkersTests.Trouble(mesh, random);
            }

            mesh.Run(90 * 20);
            Assert.All(clients, client => Assert.True(client.IsPlaying, $"{mesh.At}: {client.Id} does not play"));
            DiggersTests.Settle(mesh, clients);
            Assert.True(before.SequenceEqual(mesh.Material()), $"{mesh.At}: {string.Join(' ', before)} became {string.Join(' ', mesh.Material())}");
        }
    }

    /// <summary>All servers die at once, wherever regions are divided or about to be.</summary>
    [Fact]
    public void After_everything_was_killed_the_journals_of_all_parts_have_what_was_acknowledged()
    {
        foreach (var seed in Sweep.Seeds(0, 20))
        {
            var random = new Random(seed);
            var mesh = new Scenario(servers: 3, seed, hasDisks: true)
            {
                DatabaseTicksMax = random.Next(1, 10),
                DiskTicksMax = random.Next(1, 12),
            };
            mesh.Run(60);
            var before = mesh.Material();
            var clients = Enumerable.Range(1, 6).Select(i => DiggersTests.Digger(mesh, (ulong)i)).ToArray();
            mesh.Run(180);
            for (var round = 0; round < 4; round++)
            {
                Reshape(mesh, random);
                mesh.Run(random.Next(1, 300));
                TotalCrashTests.KillAll(mesh, beginsAnew: random.Next(2) == 0);
                mesh.Run(random.Next(400, 900));
            }

            mesh.Run(90 * 8);
            DiggersTests.Settle(mesh, clients);
            Assert.True(before.SequenceEqual(mesh.Material()), $"{mesh.At}: {string.Join(' ', before)} became {string.Join(' ', mesh.Material())}");
        }
    }

    [Fact]
    public void Parts_that_hold_too_much_to_merge_keep_their_borders_open_retire_when_unused_and_return_whole()
    {
        var mesh = new Scenario(servers: 2, seed: 7, hasDisks: true);
        var whole = new RegionId(0, 0, -4, 0);
        mesh.Servers["game-server-0"].Await(whole);
        mesh.RunUntil(() => mesh.Regions.Any(view => view.Region == whole && view.IsReplicaSynced));
        mesh.Divide(whole);
        mesh.RunUntil(() => Parts().Count() == 8);
        var kind = Settler.Kind("storage");
        for (var i = 0; i < 1100; i++)
        {
            var part = whole.Child(i % 2);
            var place = part.Origin.Offset(900 * (i + 9), 99_000, 9000 * (i % 99 + 1));
            var body = BuildRules.Standing(kind, new BodyId((ulong)i + 1), place, 0);
            mesh.Lay(part, new EntityRecord(body, kind.Item, 1, new Structure(new PlayerId(1))));
        }

        mesh.Mesh.Log.Impose(new MeshCommand.PauseBalancing(false));
        for (var left = 90 * 900; left > 0 && mesh.Mesh.Map.Overlaps(whole); left -= 45)
        {
            mesh.Run(45);
            Assert.DoesNotContain(Parts(), part => part.View.IsMerging || part.Lifecycle.IsQuiescing);
        }

        Assert.False(mesh.Mesh.Map.Overlaps(whole));
        mesh.Servers["game-server-0"].Await(whole);
        mesh.RunUntil(() => Parts().Sum(part => part.Entities.StructureCount) == 1100);

        IEnumerable<OwnedRegion> Parts() => mesh.Acting().Select(owned => owned.Region).Where(region => region.Id.Overlaps(whole));
    }

    [Fact]
    public void A_region_with_a_player_is_split_before_it_has_no_room_for_structures_and_stays_split()
    {
        var mesh = new Scenario(servers: 2, seed: 7);
        WalkersTests.Walker(mesh, 1);
        mesh.Run(900);
        var wholes = mesh.Acting().Select(owned => owned.Region.Id).ToArray();
        var kind = Settler.Kind("storage");
        for (var i = 0; i < 900 * wholes.Length; i++)
        {
            var place = wholes[i / 900].Origin.Offset(2000 * (i % 900 + 9), 99_000, 18_000 * (i % 99 + 1));
            var body = BuildRules.Standing(kind, new BodyId((ulong)i + 1), place, 0);
            mesh.Lay(wholes[i / 900], new EntityRecord(body, kind.Item, 1, new Structure(new PlayerId(1))));
        }

        mesh.Mesh.Log.Impose(new MeshCommand.PauseBalancing(false));
        for (var second = 0; second < 140; second++)
        {
            mesh.Run(90);
            Assert.DoesNotContain(mesh.Regions, view => view.IsMerging);
        }

        Assert.Contains(mesh.Regions, view => view.Region.Level == 1);
        Assert.DoesNotContain(mesh.Regions, view => view.Region.Level > 1);
    }

    private static ScriptedPlayer[] Walkers(Scenario mesh) => [.. Enumerable.Range(1, 6).Select(i => WalkersTests.Walker(mesh, (ulong)i))];

    /// <summary>Some region around the pole is divided, or united with its siblings, if that can be.</summary>
    private static void Reshape(Scenario mesh, Random random)
    {
        var regions = mesh.Regions.Where(view => view is { IsReplicaSynced: true, Moving: false, IsSplitting: false, IsMerging: false }).ToArray();
        if (regions.Length == 0)
            return;

        var region = regions[random.Next(regions.Length)].Region;
        if (region.Level > 0 && random.Next(3) > 0)
            mesh.TryUnite(region.Parent);
        else if (region.Level < RegionId.LevelMax)
            mesh.Divide(region);
    }
}
