using PlanetarySurvival.Game;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.GameServer.Tests.Mesh;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.GameServer.Tests.Storage;

/// <summary>Which plants a world has, and which builds it accepts then, on a real PostgreSQL.</summary>
public sealed class WorldSceneryTests(WorldDatabase world) : IClassFixture<WorldDatabase>, IAsyncLifetime
{
    private const ulong First = 1UL << 1;
    private const ulong Last = 1UL << 63;

    public async ValueTask InitializeAsync()
    {
        string[] tables = ["world_settings", "world_content", "game_builds", "players", "region_journals"];
        if (PostgresServer.IsInstalled)
            await world.ExecuteAsync(string.Join(';', tables.Select(table => $"DELETE FROM {table}")));
    }

    public ValueTask DisposeAsync() => default;

    [Fact]
    public async Task A_new_world_has_all_plants_and_those_of_a_later_build_wait()
    {
        Assert.Equal(First, (await StartAsync(new Forest(1))).Plants);

        var later = await StartAsync(new Forest(1, 63));

        Assert.Equal((First, Last), (later.Plants, later.WaitingPlants));
        await StartAsync(new Forest(1));
    }

    [Fact]
    public async Task The_plants_of_a_game_that_is_activated_later_wait()
    {
        await world.ExecuteAsync("INSERT INTO world_settings VALUES (1, 7, 8000, 1, 1)");
        await StartAsync(new Forest(1));
        await world.Source.ChangeRowsAsync(WorldSettingsSql.Activate, [nameof(Forest)], default);

        Assert.Equal(First, (await StartAsync(new Forest(1))).WaitingPlants);
    }

    [Fact]
    public async Task A_running_server_takes_in_new_plants_and_the_previous_build_no_longer_starts()
    {
        await StartAsync(new Forest(1));
        await using var coordinator = await OneHandCoordinator.StartAsync();
        await using var server = await TestServer.StartAsync(
            coordinators: [coordinator.Address], database: world.ConnectionString, settings: ["--Planet:Seed=7"],
            game: new GameDefinition(new Forest(1, 63)));
        var game = server.Get<HostedGame>();
        await Wait.UntilAsync(() => game.IsActive, "the server runs the game");
        Assert.Equal(First, game.Plants);
        Assert.Equal(["tree 1", "tree 63"], await world.ScalarAsync<string[]>("SELECT plant_names FROM server_games"));

        await world.Source.ChangeRowsAsync(WorldSettingsSql.SetPlants, [unchecked((long)(First | Last))], default);

        await Wait.UntilAsync(() => game.Plants == (First | Last), "the server has noticed the plant");
        Assert.Equal(
            ["The world grows plant 63 'tree 63', which is missing from this build of Forest. A plant that grows cannot be removed."],
            await Check(new Forest(1)).FindConflictsAsync(default));
    }

    [Fact]
    public async Task A_build_that_would_move_the_plants_is_refused()
    {
        await StartAsync(new Forest(1));

        var conflicts = await Check(new Forest(1) { PerHectare = 20 }).FindConflictsAsync(default);

        Assert.Contains("habitat of plant 1 'tree 1'", Assert.Single(conflicts), StringComparison.Ordinal);
    }

    private async Task<HostedGame> StartAsync(IGame game)
    {
        var check = Check(game);
        Assert.Empty(await check.FindConflictsAsync(default));
        return check.Game;
    }

    private WorldCheck Check(IGame game) => new(world.Source, new Planet(7, 8000), GameContent.Standard)
    {
        Game = new HostedGame(new GameDefinition(game)),
        ActivatesNewWorld = true,
    };

    private sealed class Forest(params int[] plants) : IGame
    {
        public string Name => nameof(Forest);

        public int PerHectare { get; init; } = 10;

        public void Define(GameBuilder game)
        {
            var kinds = plants.Select(number => $$"""
                { "number": {{number}}, "name": "tree {{number}}", "perHectare": {{PerHectare}}, "gives": { "brick": 1 },
                  "regrowsSeconds": 600, "boxes": [{ "size": [50, 200, 50], "at": [0, 100, 0], "colour": "#5c4027" }] }
                """);
            game.Content(GameContent.Standard.Extend($$"""{ "plants": [{{string.Join(',', kinds)}}] }"""));
        }
    }
}
