using Npgsql;

namespace PlanetarySurvival.Storage.Tests.Database;

/// <summary>Services that start together take turns to migrate.</summary>
public sealed class MigrationRunTests
{
    private static readonly Migration[] Migrations =
    [
        new(1, "table", ["CREATE TABLE IF NOT EXISTS things (id INT8 PRIMARY KEY)"]),
        new(2, "column", ["ALTER TABLE things ADD COLUMN IF NOT EXISTS owner INT8", "CREATE INDEX IF NOT EXISTS things_owner ON things (owner)"]),
    ];

    [Fact]
    public async Task On_PostgreSQL_each_migration_runs_once() => await AssertRunOnceAsync(await SharedPostgres.CreateDatabaseAsync());

    [Fact]
    [Trait("Tier", "2")]
    public async Task On_CockroachDB_each_migration_runs_once()
    {
        await using var cockroach = await CockroachServer.StartAsync();
        await AssertRunOnceAsync(cockroach.ConnectionString);
    }

    private static async Task AssertRunOnceAsync(string connectionString)
    {
        await using var database = NpgsqlDataSource.Create(connectionString);

        var applied = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => new MigrationRun(database, "test", Migrations).ApplyAsync(default)));

        Assert.Equal(["table", "column"], applied.SelectMany(names => names));
    }
}
