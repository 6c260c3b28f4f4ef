using Npgsql;
using PlanetarySurvival.Game;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.GameServer.Tests.Storage;
using PlanetarySurvival.Samples;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Ops.Tests.Backups;

[Trait("Tier", "2")]
public sealed class ReleasedBackupTests(BackedUpWorld world) : IClassFixture<BackedUpWorld>
{
    /// <summary>Release 0.9 did not record the planet, so its world adopts that of the first server.</summary>
    [Theory]
    [InlineData("dd1dfa4", "3 players, 6 chunks, 42 bodies")]
    [InlineData("7fdf523", "3 players, 11 chunks, 43 bodies")]
    [InlineData("e97e50fd", "3 players, 11 chunks, 43 bodies")]
    [InlineData("29ded457", "4 players, 11 chunks, 45 bodies")]
    [InlineData("3d4dd7ab", "4 players, 11 chunks, 64 bodies")]
    public async Task A_released_backup_is_restored_and_the_next_backup_carries_its_planet(string release, string content)
    {
        IGame game = release is "29ded457" or "3d4dd7ab" ? new SurvivalWithClans() : new Survival();
        var (database, place) = (await world.CreateEmptyAsync(), world.NewPlace());

        var restored = await world.RestoreAsync(database, Fixtures.PathOf(release, "backup"));

        Assert.Equal((0, ""), (restored.Code, restored.Errors));
        Assert.Equal(content, await BackedUpWorld.ScalarAsync<string>(
            database,
            """
            SELECT (SELECT count(*) FROM players) || ' players, ' || (SELECT count(*) FROM region_chunks) || ' chunks, ' ||
                (SELECT count(*) FROM region_lumps) || ' bodies'
            """));
        Assert.Empty(await StartAsync(database, game, seed: 7));

        Assert.Equal(0, (await world.OpsAsync("backup", "--database", database, "--to", place)).Code);
        var other = await world.CreateEmptyAsync();
        Assert.Equal(0, (await world.RestoreAsync(other, place)).Code);

        Assert.Equal("storage", await BackedUpWorld.ScalarAsync<string>(other, "SELECT name FROM world_content WHERE kind = 'structure' AND number = 32"));
        Assert.Equal(["Planet:Seed is 42, but the world was created with 7."], await StartAsync(other, game, seed: 42));
    }

    /// <summary>The tests of the game server list what those rows mean.</summary>
    [Fact]
    public async Task The_backup_of_2_0_restores_the_rows_of_its_world_and_its_own_planet()
    {
        var (database, dumped) = (await world.CreateEmptyAsync(), await world.CreateEmptyAsync());
        await BackedUpWorld.ExecuteAsync(dumped, await File.ReadAllTextAsync(Fixtures.PathOf("3f13dab5", "world.sql")));

        var restored = await world.RestoreAsync(database, Fixtures.PathOf("3f13dab5", "backup"));

        Assert.Equal((0, ""), (restored.Code, restored.Errors));
        Assert.Empty(await StartAsync(database, new SurvivalOnHills(), seed: 7));
        Assert.Empty(await StartAsync(dumped, new SurvivalOnHills(), seed: 7));
        string[] tables =
        [
            "players", "player_mail", "region_chunks", "region_lumps", "parcels", "posts", "planet_parts", "world_settings", "structure_events",
        ];
        foreach (var table in tables)
        {
            // After a restore, nobody is online.
            var rows = $"SELECT string_agg(line, '' ORDER BY line) FROM (SELECT (to_jsonb(t) - 'online_incarnation')::TEXT AS line FROM {table} t) lines";
            Assert.Equal(await BackedUpWorld.ScalarAsync<string>(dumped, rows), await BackedUpWorld.ScalarAsync<string>(database, rows));
        }

        Assert.StartsWith(
            "The world was created with a game's own planet", (await StartAsync(database, new SurvivalWithClans(), seed: 7))[0], StringComparison.Ordinal);
    }

    /// <summary>What a game server does with the database when it starts.</summary>
    private static async Task<IReadOnlyList<string>> StartAsync(string database, IGame game, ulong seed)
    {
        await using var source = NpgsqlDataSource.Create(database);
        await new MigrationRun(source, "GameServer", Migration.ReadAll(typeof(WorldCheck).Assembly)).ApplyAsync(default);
        var definition = new GameDefinition(game);
        return await new WorldCheck(source, definition.CreatePlanet(seed, 8000), GameContent.Standard) { Game = new(definition) }
            .FindConflictsAsync(default);
    }
}
