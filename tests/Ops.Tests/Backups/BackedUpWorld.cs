using System.Reflection;
using Npgsql;
using PlanetarySurvival.Ops.Backups;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Ops.Tests.Backups;

/// <summary>Databases as the programs make them, a folder for backups, and a key.</summary>
public sealed class BackedUpWorld : IAsyncLifetime
{
    private static readonly Lazy<Task<string>> Template = new(MigrateAsync);

    /// <summary>Everything of the tests lies in it.</summary>
    private string Folder { get; } = Directory.CreateTempSubdirectory("planetary-backups-").FullName;

    public string KeyFile => Path.Combine(Folder, "key");

    public async ValueTask InitializeAsync() => await File.WriteAllTextAsync(KeyFile, "a passphrase that is long enough for the world");

    public ValueTask DisposeAsync()
    {
        Directory.Delete(Folder, recursive: true);
        return default;
    }

    /// <summary>An empty database.</summary>
    public async Task<string> CreateEmptyAsync() => await SharedPostgres.CreateDatabaseAsync() + ";Pooling=false";

    /// <summary>A database with the tables of all programs. The migrations run once, because a copy is faster.</summary>
    public async Task<string> CreateAsync()
    {
        var template = await Template.Value;
        var server = (await SharedPostgres.ServerAsync()).ConnectionString;
        var name = $"world_{Guid.NewGuid():N}";
        await ExecuteAsync(server, $"CREATE DATABASE {name} TEMPLATE {template}");
        var database = new NpgsqlConnectionStringBuilder(server) { Database = name, Pooling = false }.ConnectionString;

        // A restore tells worlds apart by the time of their first migration.
        await ExecuteAsync(database, "UPDATE schema_migration SET applied_at = now()");
        return database;
    }

    /// <summary>An empty folder.</summary>
    public string NewPlace() => Directory.CreateDirectory(Path.Combine(Folder, $"place-{Guid.NewGuid():N}")).FullName;

    internal async Task<OpsRun> OpsAsync(params string[] args) => await OpsRun.OfAsync(
        (output, errors) => BackupCommands.Create(output, errors, TimeProvider.System),
        args[0] is "backups" or "fence" ? args : [.. args, "--key-file", KeyFile]);

    /// <summary>Restores the newest backup, once the server has noticed that all connections of the test are closed.</summary>
    internal async Task<OpsRun> RestoreAsync(string database, string place, params string[] more)
    {
        await UntilUnusedAsync(database);
        return await OpsAsync(["restore", "--database", database, "--from", place, .. more]);
    }

    public static async Task UntilUnusedAsync(string database)
    {
        var sql = $"SELECT count(*) FROM pg_stat_activity WHERE datname = '{new NpgsqlConnectionStringBuilder(database).Database}'";
        var server = await SharedPostgres.ServerAsync();
        await Wait.UntilAsync(async () => await ScalarAsync<long>(server.ConnectionString, sql) == 0, "all connections are closed");
    }

    public static async Task ExecuteAsync(string database, string sql)
    {
        await using var connection = await OpenAsync(database);
        await using var command = new NpgsqlCommand(sql, connection);
        await command.ExecuteNonQueryAsync();
    }

    public static async Task<T> ScalarAsync<T>(string database, string sql)
    {
        await using var connection = await OpenAsync(database);
        await using var command = new NpgsqlCommand(sql, connection);
        return (T)(await command.ExecuteScalarAsync())!;
    }

    private static async Task<NpgsqlConnection> OpenAsync(string database)
    {
        var connection = new NpgsqlConnection($"{database};Application Name=PostgreSQL only");
        await connection.OpenAsync();
        return connection;
    }

    private static async Task<string> MigrateAsync()
    {
        var database = await SharedPostgres.CreateDatabaseAsync();
        await using (var source = NpgsqlDataSource.Create(database))
        {
            foreach (var program in (string[])["MeshCoordinator", "GameServer", "Gateway"])
                await new MigrationRun(source, program, Migration.ReadAll(Assembly.Load(program))).ApplyAsync(default);
        }

        await UntilUnusedAsync(database);
        return new NpgsqlConnectionStringBuilder(database).Database!;
    }
}
