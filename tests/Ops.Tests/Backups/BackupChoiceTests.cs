using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Ops.Backups;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Ops.Tests.Backups;

/// <summary>Which backups are pruned, marked and taken by default.</summary>
public sealed class BackupChoiceTests(BackedUpWorld world) : IClassFixture<BackedUpWorld>
{
    private static readonly RegionId Neighbour = new(0, 1, 2, 3);

    [Fact]
    public async Task Pruning_counts_only_the_time_in_which_the_mesh_ran_and_keeps_the_newest()
    {
        var (database, place) = (await world.CreateAsync(), world.NewPlace());
        var old = Enumerable.Range(366, 4).Select(days => Path.Combine(place, BackupPlace.NameOf(DateTimeOffset.UtcNow.AddDays(-days))))
            .ToArray();
        var marked = Path.Combine(Directory.CreateDirectory(ConsistentCut.MarkedPlaceOf(place)).FullName, Path.GetFileName(old[0]));
        Array.ForEach([.. old, marked], file => File.WriteAllText(file, "a backup"));
        await RunningTime.RecordAsync(database, stoppedDays: 365);

        await world.OpsAsync("backup", "--database", database, "--to", place, "--keep-days", "30");
        Assert.Equal(old, old.Where(File.Exists));

        await RunningTime.RecordAsync(database);
        await world.OpsAsync("backup", "--database", database, "--to", place, "--keep-days", "30");
        Assert.Equal(BackupPlace.NewestKept, Directory.GetFiles(place).Length);
        Assert.Equal((true, false), (File.Exists(old[0]), File.Exists(marked)));
    }

    [Theory]
    [InlineData("SELECT 1", true)]
    [InlineData("UPDATE region_journals SET number = 20", false)]
    [InlineData("UPDATE region_journals SET epoch = 8, number = 1", false)]
    [InlineData("UPDATE region_journals SET journal = 1, forfeited_at = now()", false)]
    public async Task A_backup_is_marked_until_a_neighbour_that_was_given_up_has_saved_or_is_forfeited(string since, bool isMarked)
    {
        var (database, place) = (await world.CreateAsync(), world.NewPlace());
        await OpenGapAsync(database);
        await BackedUpWorld.ExecuteAsync(database, since);

        var backup = await world.OpsAsync("backup", "--database", database, "--to", place);

        Assert.Equal((0, isMarked), (backup.Code, backup.Output.Contains($"{Neighbour}", StringComparison.Ordinal)));
        Assert.Single(Directory.GetFiles(isMarked ? Path.Combine(place, ConsistentCut.Marked) : place));
        Assert.Single(Directory.GetFiles(place, "*", SearchOption.AllDirectories));
    }

    [Fact]
    public async Task Only_its_name_selects_a_marked_backup()
    {
        var (database, place) = (await world.CreateAsync(), world.NewPlace());
        await world.OpsAsync("backup", "--database", database, "--to", place);
        await OpenGapAsync(database);
        await world.OpsAsync("backup", "--database", database, "--to", place);
        var marked = (await world.OpsAsync("backups", "--from", place)).Output.Split('\n')[0];

        var byDefault = await world.RestoreAsync(database, place);
        Assert.Equal((0, 0L), (byDefault.Code, await CountGapsAsync()));
        Assert.Contains(marked, byDefault.Output);

        Assert.StartsWith($"{ConsistentCut.Marked}/", marked);
        Assert.Equal((0, 1L), ((await world.RestoreAsync(database, place, marked)).Code, await CountGapsAsync()));

        Task<long> CountGapsAsync() => BackedUpWorld.ScalarAsync<long>(database, "SELECT count(*) FROM checkpoint_gaps");
    }

    [Fact]
    public async Task A_backup_that_a_wrong_clock_has_dated_does_not_stay_the_newest()
    {
        var (database, place) = (await world.CreateAsync(), world.NewPlace());
        var misdated = BackupPlace.NameOf(DateTimeOffset.UtcNow.AddYears(1));
        await File.WriteAllTextAsync(Path.Combine(place, misdated), "an older backup");
        await world.OpsAsync("backup", "--database", database, "--to", place);

        var verified = await world.OpsAsync("verify", "--database", database, "--from", place);
        var restored = await world.RestoreAsync(database, place);

        Assert.Equal((0, 3), (verified.Code, restored.Code));
        Assert.Contains($"{misdated} is dated in the future", restored.Errors);
    }

    private static Task OpenGapAsync(string database) => BackedUpWorld.ExecuteAsync(database, $"""
        INSERT INTO region_journals (region, epoch, number, server, journal) VALUES ({(long)Neighbour.Packed}, 7, 19, 'lost', 2);
        INSERT INTO checkpoint_gaps VALUES (1, {(long)Neighbour.Packed}, 7, 20, now())
        """);
}
