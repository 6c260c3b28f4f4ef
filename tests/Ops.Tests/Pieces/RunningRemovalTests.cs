using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.GameServer.Tests;
using PlanetarySurvival.MeshCoordinator;
using PlanetarySurvival.Ops.Tests.Backups;
using PlanetarySurvival.Ops.Tests.Structures;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;
using static PlanetarySurvival.Ops.Tests.Structures.LitteredWorld;

namespace PlanetarySurvival.Ops.Tests.Pieces;

/// <summary>A real coordinator and game server carry out what <c>ops remove</c> orders.</summary>
[Trait("Tier", "2")]
public sealed class RunningRemovalTests(BackedUpWorld worlds) : IClassFixture<BackedUpWorld>
{
    [Fact]
    public async Task Pieces_go_from_inactive_regions_and_from_chunks_that_are_paged_out()
    {
        var address = await worlds.CreateAsync();
        await using var world = new LitteredWorld(address);
        var (http, grpc, raft) = (FreePorts.Next(), FreePorts.Next(), FreePorts.Next());
        var settings = new Dictionary<string, string>
        {
            ["Mesh__Name"] = "mesh-coordinator-0",
            ["Mesh__Secret"] = TestServer.MeshSecret,
            ["Mesh__Coordinators__0"] = $"https://127.0.0.1:{grpc}",
            ["Endpoints__Http"] = $"{http}",
            ["Endpoints__Grpc"] = $"{grpc}",
            ["Raft__Self"] = $"127.0.0.1:{raft}",
            ["Raft__Members__0"] = $"127.0.0.1:{raft}",
            ["Raft__DataFolder"] = worlds.NewPlace(),
            ["ConnectionStrings__world"] = $"{address};Pooling=true",
        };
        await using var coordinator = await InProcessService.StartAsync(CoordinatorApp.Build, settings, _ => { });
        await using var server = await TestServer.StartAsync(
            coordinators: [settings["Mesh__Coordinators__0"]], database: settings["ConnectionStrings__world"],
            settings: ["--Planet:Seed=7", "--Game:ActivateInNewWorld=true", "--Terrain:EditedChunksKept=1000"],
            game: new GameDefinition(new Town()));
        await Wait.UntilAsync(
            async () => server.Get<HostedGame>().IsActive && await world.ScalarAsync("SELECT id FROM world_clock") is not null,
            "the mesh runs the game");

        // Across a border, far from the spawn.
        await world.BuildAsync([.. BuiltWorld.Row(Ben, 4020, 4010, 15), .. BuiltWorld.Row(Ada, 4020, 4016, 5)]);
        await DigAsync(world, ChunkId.At(WorldPosition.FromMetres(4020, 7000, 4010)));
        var limit = $"{(int)Wait.Limit.TotalSeconds}";
        var run = await world.OpsAsync("remove", "--owner", $"{Ben}", "--yes", "--wait", limit);

        Assert.EndsWith("Gone: 15 pieces.\n", run.Errors + run.Output, StringComparison.Ordinal);
        Assert.Contains("Removing 5 pieces", (await world.OpsAsync("remove", "--type", "floor")).Errors, StringComparison.Ordinal);
        Assert.DoesNotContain("brick", (await world.OpsAsync("remove", "--near", "4020,7990,4010", "--radius", "99")).Output);
        await Wait.UntilAsync(
            async () => await world.ScalarAsync("SELECT count(*) FROM structure_events WHERE is_piece") is 15L, "the history");
    }

    // More edited chunks than a region loads at once. Each has one block of air.
    private static Task DigAsync(LitteredWorld world, ChunkId first)
    {
        byte[] delta = [1, 1, 0, 0, 0, 1, 0, 0, 0x1E, 0x90, 0, 0];
        long[] chunks = [.. Enumerable.Range(0, 2500).Select(i => (long)first.Neighbour(i / 50, 0, i % 50).Packed)];
        return world.Source.ChangeRowsAsync(
            "INSERT INTO region_chunks SELECT $1, unnest($2::INT8[]), 1, $3", [(long)first.Region().Packed, chunks, delta], default);
    }

    private sealed class Town : IGame
    {
        public void Define(GameBuilder game) => game.Content(BuiltWorld.Content);
    }
}
