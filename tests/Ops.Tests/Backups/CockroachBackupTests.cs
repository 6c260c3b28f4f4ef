using Npgsql;
using PlanetarySurvival.Ops.Backups;

namespace PlanetarySurvival.Ops.Tests.Backups;

/// <summary>The text of the statements that the CockroachDB of the tests is too old to run.</summary>
public sealed class CockroachBackupTests
{
    private readonly CockroachBackup _backup = new(
        new Database(new NpgsqlConnectionStringBuilder("Host=db;Database=world")), "s3://b/p?AUTH=implicit", "it's");

    [Fact]
    public void A_backup_is_as_of_a_moment_and_encrypted() => Assert.Equal(
        "BACKUP DATABASE \"world\" INTO 's3://b/p?AUTH=implicit' AS OF SYSTEM TIME '1970-01-01 00:00:00.000007' WITH encryption_passphrase = 'it''s'",
        _backup.MakeSql(DateTimeOffset.UnixEpoch.AddMicroseconds(7)));

    [Fact]
    public void An_incremental_one_is_added_to_the_newest() =>
        Assert.Contains(" INTO LATEST IN 's3://b/p?AUTH=implicit' AS OF", _backup.MakeSql(default, incremental: true), StringComparison.Ordinal);

    [Theory]
    [InlineData(null, "LATEST")]
    [InlineData("2026/12/22-020000.00", "'2026/12/22-020000.00'")]
    public void A_restore_makes_a_database_of_another_name(string? name, string chosen) => Assert.Equal(
        $"RESTORE DATABASE \"world\" FROM {chosen} IN 's3://b/p?AUTH=implicit' WITH encryption_passphrase = 'it''s', new_db_name = 'drill'",
        _backup.RestoreSql(name, "drill"));

    [Theory]
    [InlineData("s3://b/p?AWS_ENDPOINT=http://store:8333", "&AWS_USE_PATH_STYLE=true")]
    [InlineData("s3://b/p?AWS_ENDPOINT=http://store:8333&AWS_USE_PATH_STYLE=false", "")]
    public void A_self_hosted_store_is_addressed_by_path_unless_the_query_says_otherwise(string place, string added)
    {
        var backup = new CockroachBackup(new Database(new NpgsqlConnectionStringBuilder("Host=db;Database=world")), place, "key");

        Assert.All(
            [backup.MakeSql(default), backup.MakeSql(default, incremental: true), backup.RestoreSql(name: null, "drill")],
            sql => Assert.Contains($"'{place}{added}'", sql, StringComparison.Ordinal));
    }

    [Fact]
    public void A_time_after_the_name_leaves_out_later_increments()
    {
        var (full, until) = CockroachBackup.Split("2026/12/22-020000.00@2026-12-22T13:45");

        Assert.EndsWith("'it''s'] WHERE end_time <= '2026-12-22 13:45:00Z'", _backup.EndSql(full, until), StringComparison.Ordinal);
        Assert.Contains(
            "FROM '2026/12/22-020000.00' IN 's3://b/p?AUTH=implicit' AS OF SYSTEM TIME '2026-12-22 13:45:00.000000' WITH ",
            _backup.RestoreSql(full, "drill", until), StringComparison.Ordinal);
        Assert.Throws<CommandException>(() => CockroachBackup.Split("2026/12/22-020000.00@noon"));
    }
}
