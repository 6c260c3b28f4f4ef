using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Ops.Tests.Backups;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Tests.Structures;

public sealed class BodySearchTests(BackedUpWorld worlds) : IClassFixture<BackedUpWorld>
{
    /// <summary>A scan would stop at the malformed row.</summary>
    [Theory]
    [InlineData("remove", "--owner", "Ben", "--yes", "--wait", "0")]
    [InlineData("remove", "--near", "-20,7990,5", "--radius", "2000", "--yes", "--wait", "0")]
    [InlineData("remove", "--region", "0:-1,3,0", "--yes", "--wait", "0")]
    [InlineData("show", "entities", "--near", "-20,7990,5")]
    public async Task A_search_by_owner_or_place_reads_no_other_rows(params string[] command)
    {
        await using var world = await LitteredWorld.FillAsync(await worlds.CreateAsync());
        await world.ScalarAsync("INSERT INTO region_lumps VALUES (1, 99, '')");

        var run = await world.OpsAsync(command);

        Assert.Equal((0, ""), (run.Code, run.Errors));
    }

    [Fact]
    public async Task The_migration_finds_the_owners_of_stored_structures_and_the_cells_of_waiting_orders()
    {
        await using var world = await LitteredWorld.FillAsync(await worlds.CreateAsync());
        await world.ScalarAsync("ALTER TABLE region_lumps DROP COLUMN built_by");
        await world.ScalarAsync("ALTER TABLE removal_orders DROP COLUMN region");
        await world.ScalarAsync("""
            INSERT INTO removal_orders VALUES (5, now()); DELETE FROM schema_migration WHERE program = 'GameServer' AND number >= 23
            """);

        await new MigrationRun(world.Source, "GameServer", Migration.ReadAll(typeof(PlayerTable).Assembly)).ApplyAsync(default);
        await world.OpsAsync("remove", "--owner", "Ben", "--yes", "--wait", "0");

        Assert.Equal("1 2 5", string.Join(' ', await world.OrderedAsync()));
        Assert.Single(await world.Source.ReadRowsAsync(RemovalsSql.Waiting, [new[] { 5L }], _ => true, default));
    }
}
