using System.Text.RegularExpressions;
using Npgsql;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Storage;

public sealed partial class ReleasedWorldTests : IDisposable
{
    private readonly DirectoryInfo _journal = Directory.CreateTempSubdirectory("planetary-journal-");

    [Theory]
    [InlineData("dd1dfa4", "journal")]
    [InlineData("dd1dfa4", "rows")]
    [InlineData("7fdf523", "journal")]
    [InlineData("7fdf523", "rows")]
    [InlineData("e97e50fd", "journal")]
    [InlineData("e97e50fd", "rows")]
    [InlineData("29ded457", "journal")]
    [InlineData("29ded457", "rows")]
    [InlineData("3d4dd7ab", "journal")]
    [InlineData("3d4dd7ab", "rows")]
    [InlineData("dd1dfa4", "journal", true)]
    [InlineData("7fdf523", "journal", true)]
    public async Task A_world_of_1_3_or_earlier_opens_with_everything_that_its_own_build_found(string release, string source, bool activatesGame = false)
    {
        var hasClans = release is "29ded457" or "3d4dd7ab";
        await using var world = await StartAsync(release, source, hasClans ? new SurvivalWithClans() : new Survival());

        await world.LoadAsync(activatesGame);

        var expected = await File.ReadAllLinesAsync(Fixtures.PathOf(release, $"expected-{source}.txt"));
        Assert.Equal(expected.Select(Migrated), await EarlyWorldLines.ReadAsync(world, hasClans));
        await AssertRaisedAsync(world);
    }

    [Theory]
    [InlineData("journal")]
    [InlineData("rows")]
    public async Task The_world_of_2_0_opens_with_everything_that_its_own_build_found(string source)
    {
        await using var world = await StartAsync("3f13dab5", source, new SurvivalOnHills());

        await world.LoadAsync();

        Assert.Equal(await File.ReadAllLinesAsync(Fixtures.PathOf("3f13dab5", $"expected-{source}.txt")), await WorldLines.ReadAsync(world));
        await AssertRaisedAsync(world);
    }

    [Fact]
    public async Task The_orders_timers_and_posts_that_waited_in_the_world_of_2_0_take_effect_once()
    {
        await using var world = await StartAsync("3f13dab5", "journal", new SurvivalOnHills());
        await world.LoadAsync();

        var found = await WorldLines.PlayAsync(world);

        Assert.Equal(await File.ReadAllLinesAsync(Fixtures.PathOf("3f13dab5", "expected-in-play.txt")), found);
    }

    public void Dispose() => _journal.Delete(recursive: true);

    private async Task<OpenedWorld> StartAsync(string release, string source, IGame game)
    {
        var world = await SharedPostgres.CreateDatabaseAsync();
        await using (var database = NpgsqlDataSource.Create($"{world};Application Name=PostgreSQL only"))
        {
            var sql = await File.ReadAllTextAsync(Fixtures.PathOf(release, "world.sql"));
            await using var fill = database.CreateCommand(source == "rows" ? sql + "UPDATE public.region_journals SET journal = 0" : sql);
            await fill.ExecuteNonQueryAsync();
        }

        foreach (var file in source == "rows" ? [] : Directory.GetFiles(Fixtures.PathOf(release, "journal")))
            File.Copy(file, Path.Combine(_journal.FullName, Path.GetFileName(file)));
        return await OpenedWorld.StartAsync(world, _journal.FullName, game);
    }

    private static async Task AssertRaisedAsync(OpenedWorld world) =>
        Assert.Equal([WorldSettingsSql.FormatVersion], await world.Database.ReadRowsAsync(WorldSettingsSql.Format, [], row => row.GetInt32(0), default));

    // What becomes of a posted message's purpose and flags. One for an absent player is a parcel once its region has run.
    private static string Migrated(string line) => PostedMessage().Replace(line, match =>
    {
        var (head, number) = (match.Groups["head"].Value, match.Groups["number"].Value);
        var isParcel = match.Groups["isForPlayer"].Value == "01" && !line.StartsWith("Message", StringComparison.Ordinal);
        return match.Groups["flags"].Value == "02" ? $"{head}0d{number}00" : $"{head}01{number}{(isParcel ? "08" : "00")}";
    });

    [GeneratedRegex(@"(?<head>Message \d+: type 256, \w{16}(?<isForPlayer>\w\w)\w{34})01(?<number>\w\w)(?<flags>\w\w)")]
    private static partial Regex PostedMessage();
}
