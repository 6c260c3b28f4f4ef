using Microsoft.Extensions.Options;
using Npgsql;
using Npgsql.Replication;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Storage;

public sealed class StandbyCheckTests
{
    [Fact]
    public async Task An_asynchronous_standby_is_refused_unless_the_operator_allows_it()
    {
        await using var server = await PostgresServer.StartAsync(isWatched: false);
        await using var owner = NpgsqlDataSource.Create(server.ConnectionString);
        await owner.ChangeRowsAsync("CREATE ROLE mesh LOGIN", [], default);
        await using var database = NpgsqlDataSource.Create($"{server.ConnectionString};Username=mesh");
        await using var backup = new PhysicalReplicationConnection($"{server.ConnectionString};Application Name=pg_basebackup");
        await backup.Open();
        Assert.Empty(await CheckAsync(new()));

        await using var standby = new PhysicalReplicationConnection($"{server.ConnectionString};Application Name=far-away");
        await standby.Open();

        Assert.Contains("'far-away' is asynchronous", Assert.Single(await CheckAsync(new())));
        Assert.Empty(await CheckAsync(new() { AllowAsynchronousStandby = true }));

        Task<IReadOnlyList<string>> CheckAsync(DatabaseOptions options) =>
            new StandbyCheck(database, Options.Create(options)).FindConflictsAsync(default);
    }
}
