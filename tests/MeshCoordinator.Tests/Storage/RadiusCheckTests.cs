using Microsoft.Extensions.Options;
using Npgsql;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.MeshCoordinator.Storage;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;
using GameServerOptions = PlanetarySurvival.GameServer.Terrain.PlanetOptions;

namespace PlanetarySurvival.MeshCoordinator.Tests.Storage;

public sealed class RadiusCheckTests
{
    [Fact]
    public async Task A_coordinator_refuses_another_radius_once_the_world_has_recorded_one()
    {
        await using var source = NpgsqlDataSource.Create(await SharedPostgres.CreateDatabaseAsync());
        await new MigrationRun(source, "MeshCoordinator", Migration.ReadAll(typeof(RadiusCheck).Assembly)).ApplyAsync(default);
        Assert.Empty(await CheckAsync(16000));
        await new MigrationRun(source, "GameServer", Migration.ReadAll(typeof(GameServerOptions).Assembly)).ApplyAsync(default);
        Assert.Empty(await CheckAsync(16000));

        await using var record = source.CreateCommand("INSERT INTO world_settings VALUES (1, 7, 8000, 1, 1)");
        await record.ExecuteNonQueryAsync();

        Assert.Equal(["Planet:RadiusMetres is 16000, but the world was created with 8000."], await CheckAsync(16000));
        Assert.Empty(await CheckAsync(8000));

        Task<IReadOnlyList<string>> CheckAsync(double radius) =>
            new RadiusCheck(source, Options.Create(new PlanetOptions { RadiusMetres = radius })).FindConflictsAsync(default);
    }
}
