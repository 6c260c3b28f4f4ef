using Npgsql;

namespace PlanetarySurvival.Storage.Tests.Database;

/// <summary>A PostgreSQL whose synchronous standby is away acknowledges nothing.</summary>
public sealed class StandbyTests
{
    private const string Insert = "INSERT INTO grants VALUES (1) ON CONFLICT (id) DO NOTHING";

    [Fact]
    public async Task Neither_a_commit_that_stops_waiting_for_the_standby_nor_its_repetition_succeeds()
    {
        await using var server = await PostgresServer.StartAsync(isWatched: false);
        await using var database = NpgsqlDataSource.Create($"{server.ConnectionString};Options=-c synchronous_commit=off");
        await ExecuteAsync(database, "CREATE TABLE grants (id INT8 PRIMARY KEY)");
        await ExecuteAsync(database, "CHECKPOINT");
        await SetStandbyAsync("away");

        // The first one commits locally. The second finds its row, and has nothing to write.
        for (var attempt = 0; attempt < 2; attempt++)
        {
            var write = database.ChangeRowsAsync(Insert, [], default);
            await Wait.UntilAsync(async () => write.IsCompleted || await CancelWaitAsync(), "the commit waits for the standby");
            Assert.Contains("standby", (await Assert.ThrowsAsync<NpgsqlException>(() => write)).Message);
            Assert.Single(await database.ReadRowsAsync("SELECT id FROM grants", [], _ => 0, default));
        }

        await SetStandbyAsync("");
        Assert.Equal(0, await database.ChangeRowsAsync(Insert, [], default));

        // As Npgsql does when a command times out.
        async Task<bool> CancelWaitAsync() => await database.ReadRowsAsync(
            "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'", [], _ => 0, default) is [_];

        // A restart, because the processes of the server would each reload at another moment.
        async Task SetStandbyAsync(string name)
        {
            await ExecuteAsync(database, $"ALTER SYSTEM SET synchronous_standby_names = '{name}'");
            await server.StopAsync();
            await server.ResumeAsync();
            database.Clear();
        }
    }

    private static async Task ExecuteAsync(NpgsqlDataSource database, string sql)
    {
        await using var connection = await database.OpenConnectionAsync();
        await using var command = connection.Command(sql);
        await command.ExecuteNonQueryAsync();
    }
}
