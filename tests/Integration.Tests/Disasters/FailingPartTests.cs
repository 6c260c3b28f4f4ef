using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Integration.Tests.Monitoring;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.Disasters;

/// <summary>Faults of one process's disk or database connection, on real processes. The simulator has them for every run of the tests.</summary>
[Collection("whole mesh")]
[Trait("Run", "Soak")]
public sealed class FailingPartTests(ITestOutputHelper output)
{
    private static readonly string[] Servers = ["game-server-0", "game-server-1", "game-server-2"];
    private static readonly string[] Coordinators = ["mesh-coordinator-0", "mesh-coordinator-1", "mesh-coordinator-2"];

    [Fact]
    public async Task A_failed_fsync_takes_a_journal_out_of_use_and_ends_a_coordinator()
    {
        SystemPart.Require(SystemPart.Find("cc") is not null, "cc");
        await using var mesh = new MeshApplication { Lease = null };
        foreach (var program in Servers.Concat(Coordinators))
            await StrainTests.PreloadAsync(mesh, program, Path.Combine(mesh.Folder, program));
        await mesh.InitializeAsync();
        await using var walker = await Walker.EnterAsync(mesh, "gatherer", spawn: Spawn.At(30, 30));
        walker.Behaviour = _ => new(0, 0, 0, 0, PlayerButtons.Gather);
        var (owner, leader) = (walker.Read(client => client.Server)!, (await mesh.MeshAsync()).Leader!);
        using var http = mesh.App.CreateHttpClient(owner, "http");

        await using (Break(owner))
        {
            await Wait.UntilAsync(async () => (await http.GetStringAsync("/ready")).Contains("journal: Degraded"), "the journal is out of use");
            var safe = walker.Read(client => client.Statistics.InputsMade);
            await walker.UntilAsync(client => client.Statistics.InputsSafe > safe, "is acknowledged through the database");
        }

        await Wait.UntilAsync(async () => (await http.GetStringAsync("/ready")).Contains("journal: Healthy"), "a new journal file is in use");

        foreach (var coordinator in (string[])[Coordinators.First(name => name != leader), leader])
        {
            var (process, server) = (mesh.Processes[coordinator], mesh.Processes[owner]);
            await using (Break(coordinator))
            {
                mesh.Signal(owner, "KILL");
                await Wait.UntilAsync(() => !Directory.Exists($"/proc/{process}"), $"{coordinator} exits");
            }

            await mesh.UntilHealthyAgainAsync(coordinator, process);
            await mesh.UntilHealthyAgainAsync(owner, server);
        }

        await walker.SettleAsync();
        Assert.Equal(0, walker.Read(client => client.Statistics.InputsSafeBroken));

        FileStream Break(string program) => File.Create(Path.Combine(mesh.Folder, program, "broken"), bufferSize: 1, FileOptions.DeleteOnClose);
    }

    [Fact]
    public async Task A_leader_a_game_server_and_a_gateway_that_alone_lose_the_database_give_way()
    {
        await using var postgres = await PostgresServer.StartAsync(isWatched: false);
        var world = await postgres.CreateDatabaseAsync("world");
        await using var database = NpgsqlDataSource.Create(world);
        await using var mesh = new MeshApplication { Lease = null, Database = world };
        foreach (var program in Servers.Concat(Coordinators).Append("gateway"))
        {
            await ExecuteAsync($"CREATE ROLE \"{program}\" LOGIN SUPERUSER");
            mesh.Settings.Add((program, "ConnectionStrings__world", $"{world};Username={program}"));
        }

        await mesh.InitializeAsync();
        await using var walker = await Walker.EnterAsync(mesh, "bystander", spawn: Spawn.At(30, 30));
        walker.Behaviour = _ => new(0, 0, 0, 0, PlayerButtons.Gather);
        var (owner, leader) = (walker.Read(client => client.Server)!, (await mesh.MeshAsync()).Leader!);

        await CutAsync([leader], () => mesh.UntilAsync(now => now.Leader is not null && now.Leader != leader, "another coordinator leads"));
        await CutAsync([owner], () => mesh.UntilAsync(now => now.Regions.All(region => region.Owner != owner), "the server has no region"));
        await CutAsync(["gateway"], () => Wait.UntilAsync(() => GatewaySaysAsync("database: Unhealthy"), "the gateway is not ready"));
        await CutAsync([.. Servers, "gateway"], () => Wait.UntilAsync(() => GatewaySaysAsync("database: Degraded"), "the gateway stays in an outage"));

        await mesh.UntilAsync(now => now.Servers.All(server => server.State == "ready"), "all servers are ready again");
        await walker.SettleAsync();
        Assert.Equal(0, (await mesh.MeshAsync()).Disconnects);

        async Task CutAsync(string[] programs, Func<Task> untilGivenWay)
        {
            var began = TimeProvider.System.GetTimestamp();
            foreach (var program in programs)
                await ExecuteAsync($"ALTER ROLE \"{program}\" NOLOGIN");
            await database.ReadRowsAsync("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = ANY($1)", [programs], _ => true, default);
            await untilGivenWay();
            output.WriteLine($"{string.Join(", ", programs)}: {TimeProvider.System.GetElapsedTime(began).TotalSeconds:0.0} s");
            foreach (var program in programs)
                await ExecuteAsync($"ALTER ROLE \"{program}\" LOGIN");
        }

        async Task<bool> GatewaySaysAsync(string line)
        {
            using var answer = await mesh.Gateway.GetAsync("/ready");
            return (await answer.Content.ReadAsStringAsync()).Contains(line, StringComparison.Ordinal);
        }

        Task ExecuteAsync(string sql) => database.ChangeRowsAsync(sql, [], default);
    }
}
