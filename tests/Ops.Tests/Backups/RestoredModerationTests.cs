using PlanetarySurvival.Ops.Tests.Structures;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Tests.Backups;

public sealed class RestoredModerationTests(BackedUpWorld world) : IClassFixture<BackedUpWorld>
{
    [Fact]
    public async Task Old_accounts_come_with_their_blocks_and_mutes_and_later_mutes_stay()
    {
        var (database, place) = (await world.CreateAsync(), world.NewPlace());
        await using var littered = await LitteredWorld.FillAsync(database);
        await littered.RecordAsync(1, LitteredWorld.Ada, StructureAction.Built, LitteredWorld.Ada, 0, 0);
        await BackedUpWorld.ExecuteAsync(
            database,
            """
            INSERT INTO blocks VALUES (1, 2); INSERT INTO mutes VALUES (1, '2099-01-01', 'before'); INSERT INTO removal_orders VALUES (2, now());
            INSERT INTO teleports (player, id, by_operator, due_at) VALUES (1, 1, true, now())
            """);
        await world.OpsAsync("backup", "--database", database, "--to", place);
        await BackedUpWorld.ExecuteAsync(
            database,
            """
            TRUNCATE blocks, mutes, removal_orders, teleports, structure_events;
            INSERT INTO mutes VALUES (2, '2099-01-01', 'after')
            """);
        littered.Source.Clear();

        var restored = await world.RestoreAsync(database, place, "--old-accounts");

        Assert.Equal((0, ""), (restored.Code, restored.Errors));
        Assert.Equal(["before", "after"], await BackedUpWorld.ScalarAsync<string[]>(database, "SELECT array_agg(reason ORDER BY player) FROM mutes"));
        foreach (var table in (string[])["blocks", "teleports", "removal_orders", "structure_events"])
            Assert.Equal(1, await BackedUpWorld.ScalarAsync<long>(database, $"SELECT count(*) FROM {table}"));
    }

    [Fact]
    public async Task A_restore_of_old_accounts_keeps_later_grants_and_names_those_whose_player_it_lacks()
    {
        var (database, place) = (await world.CreateAsync(), world.NewPlace());
        await using var littered = await LitteredWorld.FillAsync(database);
        await GrantAsync(1, "before");
        await world.OpsAsync("backup", "--database", database, "--to", place);
        await littered.ScalarAsync("INSERT INTO accounts (player, name, name_key, password) VALUES (3, 'Later', 'later', '')");
        await GrantAsync(1, "after");
        await GrantAsync(3, "orphan");
        littered.Source.Clear();

        var restored = await world.RestoreAsync(database, place, "--old-accounts");

        Assert.Matches(@"(?s)grants since the backup \(1\).*player 0+3, who had these grants: orphan", restored.Output);
        Assert.Equal("before after", await littered.ScalarAsync("SELECT string_agg(mail_key, ' ' ORDER BY number) FROM player_mail"));
        await using var connection = await littered.Source.OpenConnectionAsync();
        Assert.True(await RetiredMail.ContainsAsync(connection, "later", "orphan", default));

        Task GrantAsync(long player, string key) =>
            littered.Source.ChangeRowsAsync(MailSql.Add, [player, MailSql.NumberAt(DateTime.UtcNow), key, new byte[6]], default);
    }
}
