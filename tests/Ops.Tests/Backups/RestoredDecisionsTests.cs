using System.Reflection;
using Npgsql;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Ops.Tests.Backups;

/// <summary>A restore takes back the world, and never a person's decisions.</summary>
public sealed class RestoredDecisionsTests(BackedUpWorld world) : IClassFixture<BackedUpWorld>
{
    [Fact]
    public async Task Every_later_change_of_accounts_and_access_is_kept()
    {
        var (database, place) = await BackUpAsync();
        await using var source = NpgsqlDataSource.Create(database);
        await Decisions.MakeAsync(source);
        var decided = await Decisions.ReadAsync(source);

        var restored = await world.RestoreAsync(database, place);

        Assert.Equal((0, ""), (restored.Code, restored.Errors));
        Assert.Matches(@"(?s)Kept the present accounts \(3\).*stay deleted, with their players: 1\.", restored.Output);
        Assert.Equal(decided, await Decisions.ReadAsync(source));
        Assert.Equal(
            "11: 10",
            await BackedUpWorld.ScalarAsync<string>(database, "SELECT string_agg(player || ': ' || experience, '') FROM players"));
        Assert.DoesNotMatch("Ben|private", string.Concat(await Decisions.ReadAsync(source, "audit_log")));
    }

    [Theory]
    [InlineData("old accounts")]
    [InlineData("lost database")]
    [InlineData("other tools")]
    public async Task Accounts_that_go_back_in_time_have_no_logins(string how)
    {
        var (database, place) = await BackUpAsync();
        database = how == "lost database" ? await world.CreateEmptyAsync() : database;
        await using var source = NpgsqlDataSource.Create(database);
        if (how == "old accounts")
            await Decisions.MakeAsync(source);

        var run = await (how == "other tools"
            ? world.OpsAsync("fence", "--database", database)
            : world.RestoreAsync(database, place, how == "old accounts" ? ["--old-accounts"] : []));

        Assert.Contains("Ended all logins.", run.Output, StringComparison.Ordinal);
        Assert.Empty(await Decisions.ReadAsync(source, "logins", "token_keys"));
        Assert.Equal(3, await BackedUpWorld.ScalarAsync<long>(database, "SELECT count(*) FROM accounts WHERE password = 'old'"));
    }

    [Fact]
    public async Task Accounts_that_were_restored_from_an_older_backup_do_not_replace_those_of_a_newer_one()
    {
        var (database, place) = await BackUpAsync();
        await BackedUpWorld.ExecuteAsync(
            database, "INSERT INTO audit_log VALUES (gen_random_uuid(), now(), 'ops', 'restore a backup', 'of 2020-01-01 00:00:00Z')");

        var refused = await world.RestoreAsync(database, place);
        var asked = await world.RestoreAsync(database, place, "--old-accounts");
        var again = await world.RestoreAsync(database, place);

        Assert.Equal((ExitCode.Refused, 0, 0), (refused.Code, asked.Code, again.Code));
        Assert.Contains("restored from the backup of 2020-01-01", refused.Errors, StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Tier", "2")]
    [InlineData("dd1dfa4")]
    [InlineData("e97e50fd")]
    [InlineData("3d4dd7ab")]
    public async Task The_backup_of_an_earlier_release_gets_the_tables_that_it_lacks(string release)
    {
        var (database, place) = (await world.CreateEmptyAsync(), Fixtures.PathOf(release, "backup"));
        await world.RestoreAsync(database, place);
        await using var source = NpgsqlDataSource.Create(database);
        foreach (var program in (string[])["GameServer", "Gateway"])
            await new MigrationRun(source, program, Migration.ReadAll(Assembly.Load(program))).ApplyAsync(default);
        await foreach (var players in PlayerRows.IdsAsync(source, default))
            await Task.WhenAll(players.Select(player => PlayerDeletion.RunAsync(source, player, default)));
        var withoutAccounts = await BackedUpWorld.ScalarAsync<long>(database, "SELECT count(*) FROM players");
        await BackedUpWorld.ExecuteAsync(database, Decisions.Before);
        await Decisions.MakeAsync(source);
        string[] tables =
            ["accounts", "identities", "logins", "friends", "blocks", "mutes", "sanction_keys", "used_proofs", "player_reports"];
        var decided = await Decisions.ReadAsync(source, tables);

        var restored = await world.RestoreAsync(database, place);

        Assert.Equal((0, ""), (restored.Code, restored.Errors));
        Assert.Equal(decided, await Decisions.ReadAsync(source, tables));
        Assert.Equal(withoutAccounts, await BackedUpWorld.ScalarAsync<long>(database, "SELECT count(*) FROM players"));
        Assert.Equal("second", await BackedUpWorld.ScalarAsync<string>(database, "SELECT mail_key FROM player_mail WHERE player = 14"));
    }

    private async Task<(string Database, string Place)> BackUpAsync()
    {
        var (database, place) = (await world.CreateAsync(), world.NewPlace());
        await BackedUpWorld.ExecuteAsync(database, Decisions.Before);
        await world.OpsAsync("backup", "--database", database, "--to", place);
        return (database, place);
    }
}
