using System.Text.Json;
using PlanetarySurvival.Ops.Tests.Backups;
using PlanetarySurvival.Ops.Tests.Structures;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Tests.Players;

public sealed class ReportsCommandTests(BackedUpWorld worlds) : IClassFixture<BackedUpWorld>
{
    private const long Ada = 1;
    private const long Ben = 2;
    private const long Cleo = 3;
    private const string AddCleo = "INSERT INTO accounts (player, name, name_key, password) VALUES (3, 'Cleo', 'cleo', '')";
    private static readonly DateTime Noon = new(2026, 12, 31, 12, 0, 0, DateTimeKind.Utc);

    [Fact]
    public async Task It_lists_reports_newest_first_and_shows_their_chat_as_plain_text()
    {
        await using var world = await CreateAsync();

        Assert.Equal("3 2 1", await ListAsync(world));
        Assert.Equal("2 1", await ListAsync(world, "--about", "@ben"));
        Assert.Equal("3 1", await ListAsync(world, "--by", "Ada"));
        Assert.Equal("2", await ListAsync(world, "--before", "2026-12-31T12:03:00Z", "--top", "1"));
        var shown = await world.OpsAsync("reports", "0000000000000001");
        Assert.Matches(@"(?s)12:01:00\W+Ada\W+Ben\W+\[red\]reason 1.*Ben\W+\[2J\[/\]'; -- 你好.*Cleo\W+hello", shown.Output);
        Assert.DoesNotMatch("[\u001b\u202E]", shown.Output);
        Assert.Equal(ExitCode.Refused, (await world.OpsAsync("reports", "0000000000000009")).Code);
        Assert.Equal(ExitCode.Usage, (await world.OpsAsync("reports", "Ada")).Code);
    }

    [Fact]
    public async Task An_export_has_the_players_own_reports_and_a_deletion_leaves_only_its_lines_in_reports_about_it()
    {
        await using var world = await CreateAsync();

        var export = JsonElement.Parse((await world.OpsAsync("player", "export", "Cleo")).Output);
        await world.OpsAsync("player", "delete", "Cleo", "--yes");

        Assert.Equal("[red]reason 2", Assert.Single(export.GetProperty("reports").EnumerateArray()).GetProperty("reason").GetString());
        Assert.Equal("3 2 1", await ListAsync(world));
        Assert.Equal(4L, await world.ScalarAsync("SELECT count(*) FROM player_report_lines"));
    }

    [Fact]
    public async Task A_restore_keeps_earlier_and_later_reports_once()
    {
        var (database, place) = (await worlds.CreateAsync(), worlds.NewPlace());
        await using var world = await LitteredWorld.FillAsync(database);
        var now = DateTime.UtcNow;
        await AddAsync(world, 1, Ada, Ben, now);
        await worlds.OpsAsync("backup", "--database", database, "--to", place);
        await world.ScalarAsync(AddCleo);
        await AddAsync(world, 2, Ben, Ada, now);
        await AddAsync(world, 3, Ada, Cleo, now);
        world.Source.Clear();

        var restored = await worlds.RestoreAsync(database, place);

        Assert.Equal((0, ""), (restored.Code, restored.Errors));
        Assert.Contains("Kept the present reports (3).", restored.Output, StringComparison.Ordinal);
        Assert.Equal("3 2 1", await ListAsync(world));
        Assert.Equal(5, await BackedUpWorld.ScalarAsync<long>(database, "SELECT count(*) FROM player_report_lines"));
    }

    private static async Task<string> ListAsync(LitteredWorld world, params string[] search)
    {
        var run = await world.OpsAsync(["reports", .. search, "--json"]);
        Assert.True(run.Code == 0, run.Errors);
        return string.Join(' ', JsonElement.Parse(run.Output).EnumerateArray().Select(one => one.GetProperty("id").GetString()![^1]));
    }

    private static Task<bool> AddAsync(LitteredWorld world, long id, long reporter, long reported, DateTime start) =>
        world.Source.RunSerializableAsync(
            async (connection, token) =>
            {
                StoredChatLine[] lines = [new(start, Ben, "\u001b[2J[/]'; -- \u202E你好"), new(start, Cleo, "hello")];
                var report = new StoredReport(id, start.AddMinutes(id), reporter, id, reported, $"[red]reason {id}");
                await report.InsertAsync(connection, lines, token);
                return true;
            },
            default);

    private async Task<LitteredWorld> CreateAsync()
    {
        var world = await LitteredWorld.FillAsync(await worlds.CreateAsync());
        await world.ScalarAsync(AddCleo);
        await AddAsync(world, 1, Ada, Ben, Noon);
        await AddAsync(world, 2, Cleo, Ben, Noon);
        await AddAsync(world, 3, Ada, Cleo, Noon);
        return world;
    }
}
