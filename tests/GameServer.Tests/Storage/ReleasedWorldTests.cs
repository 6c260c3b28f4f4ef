using System.Text.RegularExpressions;
using Npgsql;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Storage;

public sealed partial class ReleasedWorldTests
{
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
    public async Task A_released_world_opens_with_everything_that_its_own_build_found(string release, string source, bool activatesGame = false)
    {
        var world = await SharedPostgres.CreateDatabaseAsync();
        await using (var database = NpgsqlDataSource.Create($"{world};Application Name=PostgreSQL only"))
        {
            var sql = await File.ReadAllTextAsync(Fixtures.PathOf(release, "world.sql"));
            await using var fill = database.CreateCommand(source == "rows" ? sql + "UPDATE public.region_journals SET journal = 0" : sql);
            await fill.ExecuteNonQueryAsync();
        }

        var journal = Directory.CreateTempSubdirectory("planetary-journal-");
        try
        {
            foreach (var file in source == "rows" ? [] : Directory.GetFiles(Fixtures.PathOf(release, "journal")))
                File.Copy(file, Path.Combine(journal.FullName, Path.GetFileName(file)));

            IGame game = release is "29ded457" or "3d4dd7ab" ? new SurvivalWithClans() : new Survival();
            var found = await OpenedWorld.DescribeAsync(world, journal.FullName, game, activatesGame);

            var expected = await File.ReadAllLinesAsync(Fixtures.PathOf(release, $"expected-{source}.txt"));
            Assert.Equal(expected.Select(Migrated), found);
            await using var opened = NpgsqlDataSource.Create(world);
            Assert.Equal([3], await opened.ReadRowsAsync(WorldSettingsSql.Format, [], row => row.GetInt32(0), default));
        }
        finally
        {
            journal.Delete(recursive: true);
        }
    }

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
