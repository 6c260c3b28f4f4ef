using PlanetarySurvival.Game;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.GameServer.Tests.Mesh;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.GameServer.Tests.Storage;

/// <summary>Which builds of a game a world accepts, on a real PostgreSQL.</summary>
public sealed class GameCheckTests(WorldDatabase world) : IClassFixture<WorldDatabase>, IAsyncLifetime
{
    private readonly List<string> _warnings = [];

    public async ValueTask InitializeAsync()
    {
        string[] tables = ["world_settings", "world_content", "game_builds", "players", "region_journals"];
        if (PostgresServer.IsInstalled)
            await world.ExecuteAsync(string.Join(';', tables.Select(table => $"DELETE FROM {table}")));
    }

    public ValueTask DisposeAsync() => default;

    [Fact]
    public async Task A_new_world_gets_the_game_and_then_refuses_any_other()
    {
        Assert.True(await StartAsync(new Farm<Crop>()));

        var conflicts = await Check(new Farm<Crop> { Name = "Zoo" }).FindConflictsAsync(default);

        Assert.Equal(["The world runs the game Farm, but this server was built with Zoo."], conflicts);
        Assert.Equal(WorldSettingsSql.FormatVersion, await world.ScalarAsync<int>("SELECT format_version FROM world_settings"));
    }

    [Theory]
    [InlineData("INSERT INTO players (player, epoch, session, inventory, updated_at) VALUES (1, 1, 1, '', now())")] // Release 0.9 recorded no settings
    [InlineData("INSERT INTO world_settings VALUES (1, 7, 8000, 1, 1)")]
    public async Task An_existing_world_is_raised_but_runs_no_game_until_an_operator_activates_it(string existing)
    {
        await world.ExecuteAsync(existing);

        Assert.False(await StartAsync(new Farm<Crop>()));
        Assert.Equal(WorldSettingsSql.FormatVersion, await world.ScalarAsync<int>("SELECT format_version FROM world_settings"));
        Assert.Equal(0, await world.ScalarAsync<long>("SELECT count(*) FROM world_content WHERE number >= 256"));

        await world.ExecuteAsync(WorldSettingsSql.Activate.Replace("$1", "'Farm'", StringComparison.Ordinal));
        Assert.True(await StartAsync(new Farm<Crop>()));
    }

    [Fact]
    public async Task A_build_may_add_items_and_fields_and_the_previous_build_still_starts()
    {
        await StartAsync(new Farm<Crop>());

        Assert.True(await StartAsync(new Farm<Longer.Crop> { Items = 2 }));
        Assert.True(await StartAsync(new Farm<Crop>()));
    }

    [Fact]
    public async Task A_field_that_has_changed_is_refused_by_name()
    {
        await StartAsync(new Farm<Crop>());

        var conflict = Assert.Single(await Check(new Farm<Retyped.Crop>()).FindConflictsAsync(default));

        Assert.Matches("component 1 'Crop' as '.*Height.*'.* Fields can only be appended", conflict);
    }

    [Fact]
    public async Task A_name_that_could_not_be_granted_is_refused_unless_the_world_has_it_already()
    {
        var game = new Farm<Crop> { Seed = " seed" };
        Assert.Matches("^Line 1: .* white space", Assert.Single(await Check(game).FindConflictsAsync(default)));

        await world.ExecuteAsync("INSERT INTO world_content VALUES ('item', 256, ' seed256')");

        Assert.True(await StartAsync(game));
    }

    [Fact]
    public async Task A_changed_enum_is_refused_unless_the_build_opts_out_and_then_stays_accepted()
    {
        await StartAsync(new Farm<Kept.Crop>());
        await StartAsync(new Farm<Appended.Crop>());

        var conflicts = await Check(new Farm<Inserted.Crop>()).FindConflictsAsync(default);
        Assert.Empty(_warnings);
        await StartAsync(new Farm<Inserted.Crop> { IsStrict = false });

        Assert.Contains(conflicts, conflict =>
            conflict.Contains("Tame as the value 1 of Crop.Mood, but this build of Farm gives it the value 2"));
        Assert.Equal(conflicts.SkipLast(1), _warnings);
        await StartAsync(new Farm<Inserted.Crop> { Items = 2 });
        Assert.NotEmpty(await Check(new Farm<Appended.Crop> { Items = 2 }).FindConflictsAsync(default));
        await StartAsync(new Farm<Appended.Crop>());
    }

    [Fact]
    public async Task A_game_must_retire_a_component_that_it_drops_but_can_be_rolled_back()
    {
        await StartAsync(new Farm<Crop>());

        var conflicts = await Check(new Farm<Weed>()).FindConflictsAsync(default);
        await StartAsync(new Farm<Weed> { Retired = 1 });
        await StartAsync(new Farm<Crop>());

        Assert.Matches(@"component 1 'Crop'.*game.Replaces<Crop, TNew>.*game.Retire\(1\)", conflicts[0]);
    }

    [Fact]
    public async Task An_enum_that_changed_under_an_earlier_release_does_not_lock_the_world_out()
    {
        await StartAsync(new Farm<Appended.Crop>());
        await ForgetWhatEarlierReleasesLackedAsync();

        // Neither a build that the world has never seen, nor one that was strict before, can have run with it.
        Assert.NotEmpty(await Check(new Farm<Inserted.Crop> { Items = 2 }).FindConflictsAsync(default));
        Assert.NotEmpty(await Check(new Farm<Inserted.Crop> { IsStrict = true }).FindConflictsAsync(default));
        await StartAsync(new Farm<Inserted.Crop>());

        await StartAsync(new Farm<Inserted.Crop> { Items = 2 });
        Assert.NotEmpty(await Check(new Farm<Appended.Crop>()).FindConflictsAsync(default));
    }

    [Fact]
    public async Task A_component_that_was_dropped_under_an_earlier_release_does_not_lock_the_world_out()
    {
        await StartAsync(new Farm<Crop>());
        await ForgetWhatEarlierReleasesLackedAsync();

        await StartAsync(new Farm<Weed>());
        await StartAsync(new Farm<Weed> { Items = 2 });

        Assert.Contains("'Weed'", (await Check(new Farm<Crop> { Items = 3 }).FindConflictsAsync(default))[0]);
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, true)]
    public async Task Names_are_canonical_unless_an_earlier_release_ran_named_types(bool hadClans, bool hasLiteralNames)
    {
        Assert.False(await HasLiteralNamesAsync(new Farm<Crop> { HasClans = hadClans }));
        Assert.False(await HasLiteralNamesAsync(new Farm<Crop> { HasClans = hadClans }));
        await ForgetWhatEarlierReleasesLackedAsync();

        Assert.Equal(hasLiteralNames, await HasLiteralNamesAsync(new Farm<Crop> { HasClans = true }));
        Assert.Equal(hasLiteralNames, await HasLiteralNamesAsync(new Farm<Crop> { HasClans = true }));

        async Task<bool> HasLiteralNamesAsync(IGame game)
        {
            var check = Check(game);
            Assert.Empty(await check.FindConflictsAsync(default));
            return check.Game.Components.HasLiteralNames;
        }
    }

    [Fact]
    public async Task A_server_knows_which_components_an_earlier_release_has_recorded()
    {
        await StartAsync(new Farm<Crop>());
        var check = Check(new Farm<Crop>());
        await check.FindConflictsAsync(default);
        Assert.Equal(default, check.Game.Components);

        await world.ExecuteAsync("UPDATE world_content SET api_level = NULL");
        await check.FindConflictsAsync(default);

        Assert.Equal(new RecordedComponents(ComponentSet.Of(1), default), check.Game.Components);
    }

    [Fact]
    public async Task A_build_that_comes_back_knows_which_of_its_components_were_given_up()
    {
        await StartAsync(new Farm<Crop>());
        await using var coordinator = await OneHandCoordinator.StartAsync();
        await using var server = await TestServer.StartAsync(
            coordinators: [coordinator.Address], database: world.ConnectionString, settings: ["--Planet:Seed=7"],
            game: new GameDefinition(new Farm<Weed> { Retired = 1 }));
        await Wait.UntilAsync(() => server.Get<ServerNode>().Builds.GivenUp.Contains(1), "the leader has heard of it");

        var check = Check(new Farm<Crop>());
        Assert.Empty(await check.FindConflictsAsync(default));

        Assert.Equal(ComponentSet.Of(1), check.Game.Components.GivenUp);
    }

    private Task ForgetWhatEarlierReleasesLackedAsync() => world.ExecuteAsync(
        $"DELETE FROM game_builds WHERE fingerprint LIKE '{ContentChange.ExactPrefix}%'; " +
        "UPDATE world_settings SET has_canonical_names = NULL");

    private async Task<bool> StartAsync(IGame game)
    {
        var check = Check(game);
        Assert.Empty(await check.FindConflictsAsync(default));
        return check.Game.IsActive;
    }

    private WorldCheck Check(IGame game) =>
        new(world.Source, new Planet(7, 8000), GameContent.Standard)
        {
            Game = new HostedGame(new GameDefinition(game)),
            ActivatesNewWorld = true,
            Warn = _warnings.Add,
        };

    [Component(1, Seen.Nearby)]
    private record struct Crop(int Height);

    [Component(2, Seen.Nearby)]
    private record struct Weed;

    private static class Kept
    {
        public enum Mood : byte
        {
            Wild,
            Tame,
        }

        [Component(1, Seen.Nearby)]
        public record struct Crop(Mood Mood);
    }

    private static class Appended
    {
        public enum Mood : byte
        {
            Wild,
            Tame,
            Angry,
        }

        [Component(1, Seen.Nearby)]
        public record struct Crop(Mood Mood);
    }

    private static class Inserted
    {
        public enum Mood : byte
        {
            Wild,
            Angry,
            Tame,
        }

        [Component(1, Seen.Nearby)]
        public record struct Crop(Mood Mood);
    }

    private static class Longer
    {
        [Component(1, Seen.Nearby)]
        public record struct Crop(int Height, bool IsRipe);
    }

    private static class Retyped
    {
        [Component(1, Seen.Nearby)]
        public record struct Crop(float Height);
    }

    private sealed class Farm<TCrop> : IGame
        where TCrop : unmanaged
    {
        public string Name { get; init; } = "Farm";

        public int Items { get; init; } = 1;

        public string Seed { get; init; } = "seed ";

        public bool? IsStrict { get; init; }

        public bool HasClans { get; init; }

        public byte Retired { get; init; } = byte.MaxValue;

        public void Define(GameBuilder game)
        {
            (IsStrict is { } isStrict ? game.Strict(isStrict) : game).Retire(Retired);
            if (HasClans)
                game.Named(1, "clan");
            var items = Enumerable.Range(256, Items)
                .Select(number => $$"""{ "number": {{number}}, "name": "{{Seed}}{{number}}", "grams": 1, "stack": 9 }""");
            game.Content(GameContent.Standard.Extend($$"""{ "items": [{{string.Join(',', items)}}] }""")).Players.With<TCrop>();
        }
    }
}
