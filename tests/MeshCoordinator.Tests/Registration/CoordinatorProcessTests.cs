using System.Diagnostics;
using System.Globalization;
using Google.Protobuf;
using Npgsql;
using PlanetarySurvival.Testing;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Tests.Registration;

/// <summary>Three real coordinators with a real database; the game servers are played.</summary>
[Trait("Tier", "2")]
public sealed class CoordinatorProcessTests(ITestOutputHelper output)
{
    [Fact]
    public async Task A_reported_death_moves_the_regions_to_their_synced_backups_without_a_wait()
    {
        var database = await SharedPostgres.CreateDatabaseAsync();
        await using var cluster = await CoordinatorCluster.StartAsync(database);
        var servers = await StartServersAsync(cluster);
        var before = await SettledAsync(cluster, servers);

        await servers[1].KillAsync();
        var since = Stopwatch.StartNew();
        await cluster.ReportExitAsync(servers[1]);
        var after = await UntilMapAsync(cluster, map => map.Regions.All(r => r.Open && r.Owner != servers[1].Name), "every region is open elsewhere");
        output.WriteLine($"From the report to open: {since.ElapsedMilliseconds} ms");

        foreach (var old in before.Regions.Where(r => r.Owner == servers[1].Name))
        {
            var next = after.Regions.Single(r => r.Region == old.Region);
            Assert.Equal(old.Backup, next.Owner);
            Assert.True(next.Epoch > old.Epoch);
        }

        await StopAsync(servers);
    }

    [Fact]
    public async Task The_next_leader_has_the_map_and_its_totals_do_not_fall()
    {
        var database = await SharedPostgres.CreateDatabaseAsync();
        await using var cluster = await CoordinatorCluster.StartAsync(database);
        var servers = await StartServersAsync(cluster);
        servers[0].Transfers = 40;
        servers[2].Transfers = 2;
        servers[1].Players = 7;
        var before = await SettledAsync(cluster, servers);
        await Wait.UntilAsync(async () => (await cluster.LeadersReplyAsync()).Reply.Totals.Transfers == 42, "the leader heard the counters");
        var leader = await cluster.LeaderAsync();

        var since = Stopwatch.StartNew();
        await cluster.KillAsync(leader);
        var (next, reply) = await cluster.LeadersReplyAsync();
        output.WriteLine($"From the kill to the next leader's totals: {since.ElapsedMilliseconds} ms");

        Assert.NotEqual(leader, next);
        Assert.Equal($"mesh-coordinator-{next}", reply.Leadership.Leader);
        Assert.Equal(cluster.GrpcAddress(next), reply.Leadership.LeaderAddress);
        Assert.Equal(42UL, reply.Totals.Transfers);
        Assert.Equal(7UL, reply.Totals.Players);
        Assert.Equal(
            before.Regions.Select(r => (r.Region, r.Epoch, r.Owner)).Order(), reply.Map.Regions.Select(r => (r.Region, r.Epoch, r.Owner)).Order());

        // Who has the former leader's map is told only what is new.
        servers[1].Draining = true;
        var heartbeat = servers[1].Heartbeat();
        (heartbeat.MapRevision, heartbeat.MapMark) = (before.Revision, before.Mark);
        var news = default(Wire.MeshMap);
        await Wait.UntilAsync(
            async () => (news = (await cluster.Client(await cluster.LeaderAsync()).HeartbeatAsync(heartbeat)).Map) is not null,
            "whoever leads by now has something new");
        Assert.Equal(before.Revision, news!.Since);
        await StopAsync(servers);
    }

    [Fact]
    public async Task All_coordinators_killed_and_started_again_go_on_with_the_map_that_they_had()
    {
        var database = await SharedPostgres.CreateDatabaseAsync();
        await using var cluster = await CoordinatorCluster.StartAsync(database, asProcesses: true);
        var servers = await StartServersAsync(cluster);
        var before = await SettledAsync(cluster, servers);

        for (var i = 0; i < 3; i++)
            await cluster.KillAsync(i);
        for (var i = 0; i < 3; i++)
            cluster.Start(i);

        var after = (await cluster.LeadersReplyAsync()).Reply.Map;
        Assert.True(after.Revision >= before.Revision);
        Assert.Equal(
            before.Regions.Select(r => (r.Region, r.Epoch, r.Owner)).Order(), after.Regions.Select(r => (r.Region, r.Epoch, r.Owner)).Order());
        await Wait.UntilAsync(() => servers.All(s => s.HoldsItsRegions), "the servers are granted their regions again");
        await StopAsync(servers);
    }

    [Fact]
    public async Task A_coordinator_that_lost_its_disk_comes_in_anew_while_the_servers_go_on()
    {
        var database = await SharedPostgres.CreateDatabaseAsync();
        await using var cluster = await CoordinatorCluster.StartAsync(database);
        var servers = await StartServersAsync(cluster);
        var before = await SettledAsync(cluster, servers);
        var lost = await cluster.LeaderAsync();

        await cluster.KillAsync(lost);
        var oldLines = cluster.Lines.Length;
        cluster.LoseLog(lost);
        cluster.Start(lost);

        var after = await UntilMapAsync(cluster, map => map.Regions.Count == 8, "it has the map again", coordinator: lost);
        Assert.Equal(before.Regions.Select(r => (r.Region, r.Epoch)).Order(), after.Regions.Select(r => (r.Region, r.Epoch)).Order());

        // It catches up before it gets its vote.
        var added = $"Added {cluster.RaftAddress(lost)} to the Raft voters";
        await Wait.UntilAsync(() => cluster.Lines.Skip(oldLines).Any(line => line.Contains(added, StringComparison.Ordinal)), "it votes");
        await cluster.UntilAllVoteAsync(oldLines);

        // It votes again: with one of the others dead it takes two of two.
        await cluster.KillAsync((lost + 1) % 3);
        await cluster.LeaderAsync();
        await Wait.UntilAsync(() => servers.All(s => s.HoldsItsRegions), "the servers hold their regions");
        await StopAsync(servers);
    }

    [Fact]
    public async Task With_most_disks_lost_the_next_generation_begins_above_every_epoch_and_waits_for_whoever_held_a_region()
    {
        var database = await SharedPostgres.CreateDatabaseAsync();
        await using var cluster = await CoordinatorCluster.StartAsync(database);
        var servers = await StartServersAsync(cluster);
        await SettledAsync(cluster, servers);

        // Only these rows tell the next generation that a region had an owner.
        await Wait.UntilAsync(async () => (await ReadFencesAsync(database)).Count == 8, "every region has a fencing token");
        for (var i = 0; i < 3; i++)
            await cluster.KillAsync(i);
        cluster.LoseLog(0);
        cluster.LoseLog(2);
        var oldLines = cluster.Lines.Length;
        for (var i = 0; i < 3; i++)
            cluster.Start(i);
        await cluster.LeaderAsync();

        // The times are the leader's own: on a busy machine, this test learns of the election seconds late.
        await Wait.UntilAsync(() => cluster.Lines.Skip(oldLines).Any(IsOpening), "a region is open");
        var lines = cluster.Lines[oldLines..];
        var opened = lines.First(IsOpening);
        var elected = lines.TakeWhile(line => line != opened)
            .Last(line => line[0] == opened[0] && line.Contains("Became the Raft leader", StringComparison.Ordinal));
        Assert.True(TimeOf(opened) - TimeOf(elected) > TimeSpan.FromSeconds(3), $"A lease of an old epoch may still be valid:\n{elected}\n{opened}");

        var after = await SettledAsync(cluster, servers);
        Assert.True(after.Revision > 1UL << 40);
        Assert.All(after.Regions, region => Assert.Equal(1UL, region.Epoch >> 40));
        await StopAsync(servers);

        static bool IsOpening(string line) => line.Contains("Opened region", StringComparison.Ordinal);

        static TimeOnly TimeOf(string line) => TimeOnly.Parse(line.Split(' ')[1], CultureInfo.InvariantCulture);
    }

    [Fact]
    public async Task A_server_that_falls_silent_loses_its_regions_and_a_new_start_of_it_gets_some_again()
    {
        var database = await SharedPostgres.CreateDatabaseAsync();
        await using var cluster = await CoordinatorCluster.StartAsync(database);
        var servers = await StartServersAsync(cluster);
        await SettledAsync(cluster, servers);

        await servers[0].KillAsync();
        await UntilMapAsync(cluster, map => map.Regions.All(r => r.Open && r.Owner != "game-server-0"), "its regions are open elsewhere");

        var again = await new FakeGameServer(cluster, "game-server-0").StartAsync();
        await Wait.UntilAsync(() => again.HoldsItsRegions, "the new start holds a region");
        Assert.True(await servers[0].RegisterAsync() is { Ok: false, Retired: true });
        await StopAsync([again, .. servers[1..]]);
    }

    [Fact]
    public async Task Regions_open_without_their_fences_while_the_database_is_away_and_are_fenced_when_it_is_back()
    {
        await using var database = await PostgresServer.StartAsync();
        await using var cluster = await CoordinatorCluster.StartAsync(database.ConnectionString);
        var servers = await StartServersAsync(cluster);
        await SettledAsync(cluster, servers);

        await database.StopAsync();
        await servers[2].KillAsync();
        await cluster.ReportExitAsync(servers[2]);
        await UntilMapAsync(cluster, map => map.Regions.All(r => r.Open && r.Owner != servers[2].Name), "proof of death opens the regions");

        await database.ResumeAsync();
        await Wait.UntilAsync(
            async () => Same(await ReadFencesAsync(database.ConnectionString), (await cluster.LeadersReplyAsync()).Reply.Map),
            "the fences stand at the epochs of the map");
        await StopAsync(servers[..2]);

        // The map may go on meanwhile; what counts is that its fences follow.
        static bool Same(Dictionary<long, long> rows, Wire.MeshMap map) => map.Regions.All(r => rows.GetValueOrDefault((long)r.Region) == (long)r.Epoch);
    }

    [Fact]
    public async Task A_draining_server_is_left_alone_and_a_leaving_one_is_forgotten()
    {
        var database = await SharedPostgres.CreateDatabaseAsync();
        await using var cluster = await CoordinatorCluster.StartAsync(database);
        var servers = await StartServersAsync(cluster);
        servers[1].Transfers = 5;
        await SettledAsync(cluster, servers);

        servers[1].Draining = true;
        await UntilMapAsync(
            cluster, map => map.Regions.All(r => r is { Open: true, BackupSynced: true } && r.Owner != servers[1].Name && r.Backup != servers[1].Name),
            "everything is moved away");

        await servers[1].KillAsync();
        var leave = new Wire.ReleaseRequest
        {
            Server = servers[1].Name,
            Incarnation = ByteString.CopyFrom(servers[1].Incarnation),
            Leaving = true,
            Counters = new() { Transfers = 6 }
        };
        await Wait.UntilAsync(async () => (await cluster.Client(await cluster.LeaderAsync()).ReleaseAsync(leave)).Ok, "a leader accepts the release");
        var (_, reply) = await cluster.LeadersReplyAsync();
        Assert.DoesNotContain(reply.Map.Servers, s => s.Name == servers[1].Name);
        Assert.Equal(6UL, reply.Totals.Transfers);
        await StopAsync([servers[0], servers[2]]);
    }

    internal static async Task<FakeGameServer[]> StartServersAsync(CoordinatorCluster cluster)
    {
        var servers = Enumerable.Range(0, 3).Select(i => new FakeGameServer(cluster, $"game-server-{i}")).ToArray();
        foreach (var server in servers)
            await server.StartAsync();
        return servers;
    }

    /// <summary>Waits until each server holds its regions and nothing is left to move or sync.</summary>
    internal static async Task<Wire.MeshMap> SettledAsync(CoordinatorCluster cluster, FakeGameServer[] servers)
    {
        return await UntilMapAsync(
            cluster,
            map => map.Regions.Count == 8 && map.Regions.All(r => r is { Open: true, Moving: false, BackupSynced: true }) &&
                map.Regions.GroupBy(r => r.Owner).All(g => g.Count() is 2 or 3) && servers.All(s => s.HoldsItsRegions && s.Map.Revision == map.Revision),
            "the mesh is settled");
    }

    /// <summary>Asks whoever leads at each moment, unless a coordinator is named.</summary>
    private static async Task<Wire.MeshMap> UntilMapAsync(
        CoordinatorCluster cluster, Func<Wire.MeshMap, bool> holds, string what, int? coordinator = null)
    {
        var newest = new Wire.MeshMap();
        try
        {
            await Wait.UntilAsync(async () => await AskAsync() is { Map: { } map } && holds(newest = map), what);
            return newest;
        }
        catch (TimeoutException exception)
        {
            throw new TimeoutException($"{exception.Message}\n{newest}\n{cluster.Output}", exception);
        }

        async Task<Wire.GetMapReply?> AskAsync() =>
            coordinator is { } index ? await cluster.TryGetMapAsync(index) : (await cluster.LeadersReplyAsync()).Reply;
    }

    private static async Task<Dictionary<long, long>> ReadFencesAsync(string database)
    {
        await using var source = NpgsqlDataSource.Create(database);
        await using var command = source.CreateCommand("SELECT region, epoch FROM region_fences");
        await using var reader = await command.ExecuteReaderAsync();
        var rows = new Dictionary<long, long>();
        while (await reader.ReadAsync())
            rows.Add(reader.GetInt64(0), reader.GetInt64(1));
        return rows;
    }

    private static Task StopAsync(IEnumerable<FakeGameServer> servers) => Task.WhenAll(servers.Select(s => s.KillAsync()));
}
