using System.Reflection;
using Npgsql;
using PlanetarySurvival.Ops.Backups;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Ops.Tests.Backups;

/// <summary>Databases as the programs make them, a folder for backups, and a key.</summary>
public sealed class BackedUpWorld : IAsyncLifetime
{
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

    /// <summary>A database with the tables of all programs.</summary>
    public async Task<string> CreateAsync()
    {
        var database = await CreateEmptyAsync();

        // Without a pool, each statement of the migrations would start a PostgreSQL process.
        await using var source = NpgsqlDataSource.Create(database + ";Pooling=true");
        foreach (var program in (string[])["MeshCoordinator", "GameServer", "Gateway"])
            await new MigrationRun(source, program, Migration.ReadAll(Assembly.Load(program))).ApplyAsync(default);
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

    public async Task UntilUnusedAsync(string database)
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
}
