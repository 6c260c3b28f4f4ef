using System.Diagnostics;
using System.Text.Json.Nodes;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.GameServer.Tests.Storage;

/// <summary>What a world records of its planet and content, on a real PostgreSQL.</summary>
public sealed class WorldCheckTests(WorldDatabase world) : IClassFixture<WorldDatabase>, IAsyncLifetime
{
    private const ulong Seed = ulong.MaxValue - 1;

    public async ValueTask InitializeAsync()
    {
        if (PostgresServer.IsInstalled)
        {
            await world.ExecuteAsync("DELETE FROM world_settings; DELETE FROM planet_parts; DELETE FROM world_content");
            await world.ExecuteAsync("DELETE FROM players; DELETE FROM region_lumps");
        }
    }

    public ValueTask DisposeAsync() => default;

    [Fact]
    public async Task A_world_adopts_the_first_planet_and_refuses_others()
    {
        Assert.Empty(await CheckAsync());

        Assert.Equal([$"Planet:Seed is 42, but the world was created with {Seed}."], await CheckAsync(seed: 42));
        Assert.Equal(["Planet:RadiusMetres is 16000, but the world was created with 8000."], await CheckAsync(radius: 16000));
        Assert.Empty(await CheckAsync());
    }

    [Theory]
    [InlineData(null, 5.0, "The game declares a planet, but the world was created with the standard one.")]
    [InlineData(5.0, null, "this build declares none.")]
    [InlineData(5.0, 5.1, "The game's planet differs")]
    public async Task A_world_keeps_its_planet_and_says_how_to_begin_a_new_one(double? first, double? later, string reason)
    {
        Assert.All(await Task.WhenAll(StartAsync(first), StartAsync(first)), Assert.Empty);

        Assert.Matches($"{reason}.*--fresh", Assert.Single(await StartAsync(later)));
        Assert.Empty(await StartAsync(first, spawnX: 900));

        Task<IReadOnlyList<string>> StartAsync(double? height, int spawnX = 0)
        {
            var game = new Game.GameDefinition(new Plateau(height, spawnX));
            return new WorldCheck(world.Source, game.CreatePlanet(Seed, 8000), GameContent.Standard) { Game = new HostedGame(game) }
                .FindConflictsAsync(default);
        }
    }

    [Fact]
    public async Task Of_first_starts_with_different_seeds_only_one_passes()
    {
        var results = await Task.WhenAll(Enumerable.Range(1, 4).Select(seed => CheckAsync(seed: (ulong)seed)));

        Assert.Single(results, conflicts => conflicts.Count == 0);
    }

    [Theory]
    [InlineData("generator_version", "generator version is 1, but the world was created with 99")]
    [InlineData("format_version", "format version is 4, but a later release has raised the world to 99")]
    public async Task A_world_of_a_newer_build_is_refused(string column, string reason)
    {
        await CheckAsync();
        await world.ExecuteAsync($"UPDATE world_settings SET {column} = 99");

        Assert.Contains(reason, Assert.Single(await CheckAsync()));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task An_older_format_version_is_raised(int format)
    {
        await CheckAsync();
        await world.ExecuteAsync($"UPDATE world_settings SET format_version = {format}");

        Assert.Empty(await CheckAsync());
        Assert.Equal(4, await world.ScalarAsync<int>("SELECT format_version FROM world_settings"));
    }

    [Theory]
    [InlineData("a structure", "structure 32 'storage'")]
    [InlineData("an item drop", "item 21 'titanium frame'")]
    [InlineData("an inventory", "item 21 'titanium frame'")]
    [InlineData("the contents of a structure", "item 21 'titanium frame'")]
    [InlineData("the contents of a machine", "item 21 'titanium frame'")]
    [InlineData("the recipe of a machine", "recipe 5 'build a titanium frame'")]
    [InlineData("what a player has learned", "technology 5 'titanium work'")]
    public async Task Content_can_be_removed_only_while_nothing_uses_it(string use, string missing)
    {
        var frames = new Inventory();
        frames[21] = 3;
        await CheckAsync();
        await FillPagesAsync();
        Assert.Empty(await CheckAsync(Reduced()));

        await (use switch
        {
            "a structure" => StoreAsync(Built(32, default)),
            "an item drop" => StoreAsync(EntityRecord.AtRest(new BodyId(1), new Item(21), 1, 0, 0, 0)),
            "an inventory" => StorePlayerAsync([.. new byte[21 * 4], 3, 0, 0, 0], technologies: 0),
            "the contents of a structure" => StoreAsync(Built(33, new MachineState(0, 0, frames))),
            "the contents of a machine" => StoreAsync(Built(40, new MachineState(0, 0, frames))),
            "the recipe of a machine" => StoreAsync(Built(39, new MachineState(5, 0, default))),
            _ => StorePlayerAsync([], technologies: 1 << 5),
        });

        Assert.Equal([$"The world still uses {missing}, which is missing from items.json."], await CheckAsync(Reduced()));
        Assert.Empty(await CheckAsync());
    }

    [Fact]
    public async Task A_world_without_a_record_does_not_adopt_content_that_lacks_what_it_uses()
    {
        await StoreAsync(Built(32, default));

        Assert.Equal(["The world still uses structure 32, which is missing from items.json."], await CheckAsync(Reduced()));
        Assert.Equal(0, await world.ScalarAsync<long>("SELECT count(*) FROM world_settings"));
    }

    [Theory]
    [InlineData("\"number\": 32", "\"number\": 99", "The world has stored 'storage' as structure 32, but items.json defines it as structure 99.")]
    [InlineData("\"storage\"", "\"chest\"", "The world has stored structure 32 as 'storage', but items.json calls it 'chest'.")]
    public async Task Content_keeps_its_number_and_its_name(string before, string after, string reason)
    {
        await CheckAsync();

        Assert.Equal([reason], await CheckAsync(GameContent.Parse(StandardJson().Replace(before, after))));
    }

    [Fact]
    public async Task An_outage_delays_the_check_and_a_server_that_fails_it_stores_nothing_and_stops()
    {
        await using var postgres = await PostgresServer.StartAsync();
        await using var source = NpgsqlDataSource.Create(postgres.ConnectionString + ";Pooling=false");
        await new MigrationRun(source, "GameServer", Migration.ReadAll(typeof(WorldCheck).Assembly)).ApplyAsync(default);
        await new WorldCheck(source, new Planet(Seed, 8000), GameContent.Standard).FindConflictsAsync(default);
        await postgres.StopAsync();

        await using var server = await TestServer.StartAsync(ticks: false, database: postgres.ConnectionString, settings: ["--Planet:Seed=42"]);
        Assert.False(server.Lifetime.ApplicationStopping.IsCancellationRequested);
        await postgres.ResumeAsync();
        await Wait.UntilAsync(() => server.Lifetime.ApplicationStopping.IsCancellationRequested, "the server stops");

        var store = server.Get<PlayerStore>();
        store.Request(new SaveRegion(new RegionId(0, 0, 3, 0), 1, 1, []));
        store.Request(new LoadRegion(new RegionId(0, 0, 3, 0), 1));
        await Wait.UntilAsync(() => store.Answers == 2, "both requests fail");
        Assert.Null(store.Works);
        Assert.Contains("Planet:Seed is 42", Assert.Single(server.Get<MigrationGate>().Conflicts));
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task A_refused_process_names_the_setting_and_exits_with_1()
    {
        await CheckAsync();
        var (ports, nowhere) = (new TestServer.Ports(), FreePorts.Next());
        using var process = Process.Start(new ProcessStartInfo("dotnet",
        [
            typeof(WorldCheck).Assembly.Location, "--Mesh:Name=a", $"--Mesh:Secret={TestServer.MeshSecret}", $"--Tickets:Secret={TestServer.TicketSecret}",
            $"--Mesh:Coordinators:0=https://127.0.0.1:{nowhere}", $"--ConnectionStrings:cache=127.0.0.1:{nowhere},connectTimeout=100",
            $"--Endpoints:Http={ports.Http}", $"--Endpoints:Grpc={ports.Grpc}", $"--Endpoints:Game={ports.Game}", $"--Endpoints:Query={ports.Query}",
            $"--ConnectionStrings:world={world.ConnectionString}", $"--Planet:Seed={Seed}", "--Planet:RadiusMetres=16000", "--Logging:LogLevel:Default=None",
        ])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        try
        {
            await Wait.UntilAsync(() => process.HasExited, "the process exits");

            Assert.Contains("cannot start: Planet:RadiusMetres is 16000, but the world was created with 8000.", await process.StandardError.ReadToEndAsync());
            Assert.Equal(ServiceDefaults.ServiceStart.Refused, process.ExitCode);
        }
        finally
        {
            process.Kill();
        }
    }

    private Task<IReadOnlyList<string>> CheckAsync(GameContent? content = null, ulong seed = Seed, int radius = 8000) =>
        new WorldCheck(world.Source, new Planet(seed, radius), content ?? GameContent.Standard).FindConflictsAsync(default);

    /// <summary>More than a page of rows that sort before the one under test.</summary>
    private Task FillPagesAsync() => world.ExecuteAsync(
        $"""
        INSERT INTO players (player, epoch, session, inventory, updated_at) SELECT -n, 1, 1, '', now() FROM generate_series(0, {TableScan.PageRows}) AS n;
        INSERT INTO region_lumps SELECT 1, -n, '' FROM generate_series(0, {TableScan.PageRows}) AS n
        """);

    private async Task StoreAsync(EntityRecord lump)
    {
        var state = new byte[EntityFormat.SizeMax];
        var writer = new WireWriter(state);
        lump.Write(ref writer);
        await world.ExecuteAsync($"INSERT INTO region_lumps VALUES (1, 1, '\\x{Convert.ToHexString(state, 0, writer.Length)}')");
    }

    private Task StorePlayerAsync(byte[] inventory, long technologies) => world.ExecuteAsync(
        "INSERT INTO players (player, epoch, session, inventory, technologies, updated_at) " +
        $"VALUES (1, 1, 1, '\\x{Convert.ToHexString(inventory)}', {technologies}, now())");

    private static EntityRecord Built(byte kind, MachineState state) => new(
        BodyRecord.AtRest(new BodyId(1), GameContent.Standard.FindStructure(kind)!.Shape, 0, 0, 0, 0), new Item(kind), 1,
        new Structure(new PlayerId(1), state));

    /// <summary>The game's content without storages and without everything about titanium frames.</summary>
    private static GameContent Reduced()
    {
        string[] removed = ["storage", "titanium frame", "build a titanium frame", "titanium work"];
        var json = JsonNode.Parse(StandardJson().Replace("\"hew a brick\", \"build a titanium frame\",", "\"hew a brick\","))!;
        foreach (var list in (string[])["items", "structures", "recipes", "technologies"])
            json[list]!.AsArray().RemoveAll(entry => removed.Contains((string)entry!["name"]!));
        return GameContent.Parse(json.ToJsonString());
    }

    private static string StandardJson()
    {
        using var reader = new StreamReader(typeof(GameContent).Assembly.GetManifestResourceStream("items.json")!);
        return reader.ReadToEnd();
    }

    private sealed class Plateau(double? height, int spawnX) : Game.IGame
    {
        public void Define(Game.GameBuilder game) => game.Planet(planet =>
        {
            planet.Height = height ?? planet.Height;
            planet.SpawnPoints.Add(planet.At(spawnX, 0));
        });
    }
}
