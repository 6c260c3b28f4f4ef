using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Gateway.Tests.Mesh;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Tests;

/// <summary>One database, one fake mesh and one Gateway for the tests of one class.</summary>
public sealed class GatewayFixture : IAsyncLifetime
{
    private string? _database;
    private FakeMesh? _mesh;
    private GatewayUnderTest? _gateway;
    private GatewayUnderTest? _deployed;
    private int _names;

    /// <summary>The connection string.</summary>
    internal string Database => Present(_database);

    internal FakeMesh Mesh => Present(_mesh);

    internal GatewayUnderTest Gateway => Present(_gateway);

    /// <summary>A second one, which takes nobody for a developer on its own machine.</summary>
    internal async Task<GatewayUnderTest> DeployedAsync() => _deployed ??= await GatewayUnderTest.StartAsync(
        Mesh, Database, new Dictionary<string, string> { ["DOTNET_ENVIRONMENT"] = "Production", ["ASPNETCORE_ENVIRONMENT"] = "Production" });

    /// <summary>A name that no other test uses.</summary>
    internal string NewName() => $"Player-{Interlocked.Increment(ref _names)}";

    /// <summary>Runs a statement and returns its first value, if it has one.</summary>
    internal async Task<object?> ExecuteAsync(string sql)
    {
        await using var connection = new NpgsqlConnection(Database);
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(sql, connection);
        return await command.ExecuteScalarAsync();
    }

    /// <summary>Saves a player in a region, as a game server would.</summary>
    internal Task SaveAsync(string player, RegionId region) => ExecuteAsync(FormattableString.Invariant(
        $"""
        INSERT INTO players (player, epoch, session, inventory, region, updated_at)
        VALUES ({Convert.ToInt64(player, 16)}, 1, 1, '', {region.Child(0).Child(0).Packed}, now())
        """));

    public async ValueTask InitializeAsync()
    {
        // Without PostgreSQL each test skips itself.
        if (!PostgresServer.IsInstalled)
            return;

        _database = await SharedPostgres.CreateDatabaseAsync();
        await ExecuteAsync("CREATE TABLE region_fences (region INT8 PRIMARY KEY, epoch INT8, incarnation UUID, updated_at TIMESTAMPTZ)");
        await using (var source = NpgsqlDataSource.Create(_database))
            await new MigrationRun(source, "GameServer", Migration.ReadAll(typeof(GatewayFixture).Assembly)).ApplyAsync(default);
        await RunningTime.RecordAsync(_database);
        _mesh = await FakeMesh.StartAsync();
        _gateway = await GatewayUnderTest.StartAsync(_mesh, _database);
    }

    public async ValueTask DisposeAsync()
    {
        if (_deployed is not null)
            await _deployed.DisposeAsync();
        if (_gateway is not null)
            await _gateway.DisposeAsync();
        if (_mesh is not null)
            await _mesh.DisposeAsync();
    }

    private static T Present<T>(T? part) where T : class
    {
        PostgresServer.Require();
        return part!;
    }
}
