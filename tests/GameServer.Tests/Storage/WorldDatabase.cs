using Npgsql;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Storage;

/// <summary>A database with the tables of the game server, and with the fences that the coordinators make.</summary>
public sealed class WorldDatabase : IAsyncLifetime
{
    private NpgsqlDataSource? _source;

    public NpgsqlDataSource Source
    {
        get
        {
            PostgresServer.Require();
            return _source ??= NpgsqlDataSource.Create(ConnectionString);
        }
    }

    public string ConnectionString { get; private set; } = "";

    public async ValueTask InitializeAsync()
    {
        if (!PostgresServer.IsInstalled)
            return;

        ConnectionString = await SharedPostgres.CreateDatabaseAsync();
        await ExecuteAsync("CREATE TABLE friends (player INT8, friend INT8, PRIMARY KEY (player, friend))");
        await ExecuteAsync("CREATE TABLE bans (player INT8 PRIMARY KEY, until TIMESTAMPTZ)");
        await ExecuteAsync("CREATE TABLE region_fences (region INT8 PRIMARY KEY, epoch INT8, incarnation UUID, updated_at TIMESTAMPTZ)");
        await new MigrationRun(Source, "GameServer", Migration.ReadAll(typeof(PlayerTable).Assembly)).ApplyAsync(default);
        await RunningTime.RecordAsync(ConnectionString);
    }

    public async ValueTask DisposeAsync()
    {
        if (_source is not null)
            await _source.DisposeAsync();
    }

    public async Task ExecuteAsync(string sql)
    {
        await using var command = Source.CreateCommand(sql);
        await command.ExecuteNonQueryAsync();
    }

    public async Task<T> ScalarAsync<T>(string sql)
    {
        await using var command = Source.CreateCommand(sql);
        return (T)(await command.ExecuteScalarAsync())!;
    }
}
