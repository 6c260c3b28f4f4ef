using System.Text.Json;
using PlanetarySurvival.Ops.Tests.Backups;
using PlanetarySurvival.Ops.Tests.Pieces;
using PlanetarySurvival.Storage;
using static PlanetarySurvival.Ops.Tests.Structures.LitteredWorld;

namespace PlanetarySurvival.Ops.Tests.Structures;

public sealed class HistoryCommandTests(BackedUpWorld worlds) : IClassFixture<BackedUpWorld>
{
    [Theory]
    [InlineData("4 3 2 1")]
    [InlineData("4 3 2", "--by", "BEN")]
    [InlineData("3 2 1", "--owner", "@ada")]
    [InlineData("3", "--owner", "ada", "--action", "Destroyed")]
    [InlineData("3 2 1", "--near", "-30,7990,5")]
    [InlineData("4 3 2 1", "--near", "[-30,", "7990,", "5]", "--radius", "30")]
    [InlineData("2", "--before", "2026-12-31 21:03+09:00", "--top", "1")]
    public async Task It_finds_events_newest_first(string minutes, params string[] search)
    {
        await using var world = await CreateAsync();

        var run = await world.OpsAsync(["history", .. search, "--json"]);

        Assert.Equal(minutes, string.Join(' ', JsonElement.Parse(run.Output).EnumerateArray().Select(one => one.GetProperty("at").GetDateTime().Minute)));
    }

    [Fact]
    public async Task It_names_players_structures_and_items_and_forgets_who_was_deleted()
    {
        await using var world = await CreateAsync();

        var before = await world.OpsAsync("history");
        await world.OpsAsync("player", "delete", "Ben", "--yes");
        var after = await world.OpsAsync("history");

        Assert.Equal((0, ""), (before.Code, before.Errors));
        Assert.Matches(@"2026-12-31 12:03:00\W+Ben\W+destroyed\W+storage\W+Ada\W+-30,7990,5\W+640 soil", before.Output);
        Assert.Matches(@"\(deleted\)\W+built\W+storage\W+0000000000000002", after.Output);
    }

    [Fact]
    public async Task Pieces_have_their_own_names_and_do_not_push_structures_out()
    {
        await using var world = await CreateAsync();
        await world.BuildAsync();
        for (var minute = 5; minute < 10; minute++)
            await world.RecordAsync(minute, Ben, StructureAction.Destroyed, Ada, -30, 5, isPiece: true);

        var both = await world.OpsAsync("history", "--top", "1");
        var pieces = await world.OpsAsync("history", "--only", "pieces", "--json");
        var file = JsonElement.Parse((await world.OpsAsync("player", "export", "Ben")).Output);

        Assert.Matches(@"(?s)Structure.*12:04:00\W+Ben\W+built\W+storage.*Piece.*12:09:00\W+Ben\W+destroyed\W+low wall\W+Ada", both.Output);
        Assert.Contains("newest 1 events of pieces", both.Errors, StringComparison.Ordinal);
        Assert.Equal(5, JsonElement.Parse(pieces.Output).EnumerateArray().Count(one => one.GetProperty("isPiece").GetBoolean()));
        Assert.Equal((3, 5), (file.GetProperty("history").GetArrayLength(), file.GetProperty("pieceHistory").GetArrayLength()));
        Assert.Equal("low wall", file.GetProperty("pieceHistory")[0].GetProperty("piece").GetProperty("name").GetString());
    }

    [Fact]
    public async Task A_backup_from_before_pieces_still_shows_its_history()
    {
        await using var world = await CreateAsync();
        await world.ScalarAsync("ALTER TABLE structure_events DROP COLUMN is_piece");
        await world.ScalarAsync("DELETE FROM schema_migration WHERE name = 'piece-events'");

        Assert.Equal(4, JsonElement.Parse((await world.OpsAsync("history", "--json")).Output).GetArrayLength());
    }

    [Fact]
    public async Task Before_the_game_servers_are_upgraded_it_says_so_and_players_are_still_exported_and_deleted()
    {
        await using var world = await CreateAsync();
        await world.ScalarAsync("DROP TABLE structure_events");
        await world.ScalarAsync("DELETE FROM schema_migration WHERE name = 'structure-events'");

        Assert.Contains("Upgrade the game servers first", (await world.OpsAsync("history")).Errors, StringComparison.Ordinal);
        Assert.Equal("", (await world.OpsAsync("player", "export", "Ben")).Errors);
        Assert.Equal("", (await world.OpsAsync("player", "delete", "Ben", "--yes")).Errors);

        await world.ScalarAsync("DELETE FROM schema_migration WHERE name = 'deletions'");
        Assert.Contains("Start a gateway", (await world.OpsAsync("player", "delete", "Ada", "--yes")).Errors, StringComparison.Ordinal);
    }

    private async Task<LitteredWorld> CreateAsync()
    {
        var world = await FillAsync(await worlds.CreateAsync());
        await world.RecordAsync(1, Ada, StructureAction.Built, Ada, -30, 5);
        await world.RecordAsync(2, Ben, StructureAction.Fetched, Ada, -30, 5);
        await world.RecordAsync(3, Ben, StructureAction.Destroyed, Ada, -30, 5);
        // Within the box around the default sphere, but outside the sphere.
        await world.RecordAsync(4, Ben, StructureAction.Built, Ben, -12, 23);
        return world;
    }
}
