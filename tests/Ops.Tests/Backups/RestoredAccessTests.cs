using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Tests.Backups;

/// <summary>Who can log in and who can administer after a restore.</summary>
[Trait("Tier", "2")]
public sealed class RestoredAccessTests(BackedUpWorld world) : IClassFixture<BackedUpWorld>
{
    private const string Keys = "the account key of the time of the backup";
    private const string OtherKeys = "the account key of another installation";

    [Fact]
    public async Task Removed_keys_stay_removed_and_bans_are_the_present_ones()
    {
        var (database, place) = (await CreateAsync(Keys), world.NewPlace());
        await using var source = NpgsqlDataSource.Create(database);
        var (removed, leaked) = (await KeyAsync(source, "Eve"), await KeyAsync(source, "Ada"));
        await BackedUpWorld.ExecuteAsync(database, "INSERT INTO bans VALUES (1, '2099-01-01', 'before')");
        await world.OpsAsync("backup", "--database", database, "--to", place);
        await ApiKeyRows.RemoveAsync(source, removed.Id, default);
        var rotated = await ApiKeyRows.RotateAsync(source, leaked.Id, default);
        await BackedUpWorld.ExecuteAsync(
            database,
            """
            DELETE FROM bans; INSERT INTO bans VALUES (2, '2099-01-01', 'after');
            INSERT INTO audit_log (id, who, did, detail) VALUES (gen_random_uuid(), 'Ada', 'ban player-2', '')
            """);

        var restored = await world.RestoreAsync(database, place);

        Assert.Equal((0, ""), (restored.Code, restored.Errors));
        Assert.Matches($"Stays removed: API key {removed.Id} \\(Eve\\)", restored.Output);
        Assert.Null(await ApiKeyRows.UseAsync(source, removed, default));
        Assert.Null(await ApiKeyRows.UseAsync(source, leaked, default));
        Assert.NotNull(await ApiKeyRows.UseAsync(source, rotated!, default));
        Assert.Equal(["after"], await BackedUpWorld.ScalarAsync<string[]>(database, "SELECT array_agg(reason ORDER BY player) FROM bans"));
        Assert.Equal(
            ["ban 0000000000000002", "restore a backup"],
            await BackedUpWorld.ScalarAsync<string[]>(database, "SELECT array_agg(did ORDER BY at) FROM audit_log"));
    }

    [Fact]
    public async Task Without_a_previous_world_the_revived_keys_and_the_needed_account_keys_are_named()
    {
        var (database, place) = (await CreateAsync(Keys), world.NewPlace());
        await using var source = NpgsqlDataSource.Create(database);
        var key = await KeyAsync(source, "Eve");
        await world.OpsAsync("backup", "--database", database, "--to", place);
        await BackedUpWorld.ExecuteAsync(database, "DROP SCHEMA public CASCADE");

        var restored = await world.RestoreAsync(database, place);

        Assert.Contains($"Accounts:Keys must contain the key {AccountSeal.Of(Keys)!.KeyIds} (accounts: 2)", restored.Output, StringComparison.Ordinal);
        Assert.Contains($"Valid again, unless expired: API key {key.Id} (Eve)", restored.Output, StringComparison.Ordinal);
        Assert.NotNull(await ApiKeyRows.UseAsync(source, key, default));
    }

    [Fact]
    public async Task Players_who_registered_in_a_new_installation_do_not_cost_the_backup_its_keys()
    {
        var (lost, present, place) = (await CreateAsync(Keys), await CreateAsync(Keys), world.NewPlace());
        await using var source = NpgsqlDataSource.Create(lost);
        await KeyAsync(source, "Eve");
        await world.OpsAsync("backup", "--database", lost, "--to", place);

        await world.RestoreAsync(present, place);

        Assert.Equal("Eve", await BackedUpWorld.ScalarAsync<string>(present, "SELECT name FROM api_keys"));
    }

    [Fact]
    public async Task A_backup_that_needs_other_account_keys_is_refused_beforehand()
    {
        var (backedUp, present, place) = (await CreateAsync(Keys), await CreateAsync(OtherKeys), world.NewPlace());
        var (id, file) = (AccountSeal.Of(Keys)!.KeyIds, Path.Combine(world.NewPlace(), "keys"));
        await world.OpsAsync("backup", "--database", backedUp, "--to", place);
        await File.WriteAllTextAsync(file, OtherKeys);

        OpsRun[] refused = [await world.RestoreAsync(present, place), await VerifyAsync(), await VerifyAsync("--keys-file", file)];
        await File.WriteAllTextAsync(file, $"{OtherKeys}\r\n{Keys}\r\n");

        Assert.All(refused, run => Assert.Equal((3, true), (run.Code, run.Errors.Contains($"need the key {id} (accounts: 2)", StringComparison.Ordinal))));
        Assert.DoesNotContain(id, await BackedUpWorld.ScalarAsync<string>(present, "SELECT min(password) FROM accounts"), StringComparison.Ordinal);
        Assert.Equal((0, 0), ((await VerifyAsync("--keys-file", file)).Code, (await VerifyAsync("--lost-keys", id)).Code));

        Task<OpsRun> VerifyAsync(params string[] more) => world.OpsAsync(["verify", "--database", present, "--from", place, .. more]);
    }

    private static Task<ApiKey> KeyAsync(NpgsqlDataSource source, string name) =>
        ApiKeyRows.CreateAsync(source, name, OperatorRole.Admin, TimeSpan.FromDays(9), default);

    private async Task<string> CreateAsync(string keys)
    {
        var database = await world.CreateAsync();
        await using var source = NpgsqlDataSource.Create(database);
        for (var player = 1L; player <= 2; player++)
        {
            var name = $"player-{player}";
            await source.ChangeRowsAsync(AccountsSql.Insert, [player, name, name, AccountSeal.Of(keys)!.Seal(player, "hash")], default);
        }

        return database;
    }
}
