using System.Globalization;
using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Backups;

/// <summary>
/// A restore takes back the world, but nobody's decisions: accounts, logins, API keys, sanctions, reports and grants are those of the
/// present database.
/// </summary>
internal sealed class AccessRules(NpgsqlDataSource present, NpgsqlDataSource restored, CancellationToken cancellation)
{
    private const string Restore = "restore a backup";
    private const string LoginsEnded = "Ended all logins.";

    private readonly TableCopy _copy = new(present, restored, cancellation);

    /// <summary>Copies them into the restored database, notes the restore there, and returns what the operator should know.</summary>
    /// <param name="present">Null if there is none.</param>
    /// <param name="restored">The backup.</param>
    /// <param name="made">When that was made.</param>
    /// <param name="oldAccounts">Whether the operator has asked for the backup's accounts.</param>
    /// <param name="cancellation">Gives up.</param>
    public static async Task<List<string>> KeepAsync(
        Database? present, Database restored, DateTimeOffset made, bool oldAccounts, CancellationToken cancellation)
    {
        await using var from = present?.Source();
        await using var to = restored.Source();
        if (!await HasAccountsAsync(to, cancellation))
            return [];

        var rules = from is not null && await HasAccountsAsync(from, cancellation) ? new AccessRules(from, to, cancellation) : null;
        if (rules is null || !await rules.IsSameWorldAsync())
        {
            await EndLoginsAsync(to, cancellation);
            await restored.NoteAsync(Restore, Describe(made, hasKeptAccounts: false), cancellation);
            return
            [
                "There is no previous world to compare with, so accounts, passwords and sanctions are those of the backup. " + LoginsEnded,
                "Repeat the deletions and bans since the backup, and have your shop repeat its grants, by player id.",
                .. rules is not null && await ApiKeyRows.ListAsync(from!, cancellation) is not []
                    ? await rules.KeepKeysAsync()
                    : (await ApiKeyRows.ListAsync(to, cancellation)).Select(key => $"Valid again, unless expired: {Describe(key)}."),
            ];
        }

        if (!oldAccounts)
            await rules.RefuseOutdatedAccountsAsync(made);
        await rules.MigrateAsync();
        await restored.NoteAsync(Restore, Describe(made, hasKeptAccounts: !oldAccounts), cancellation);
        return
        [
            .. oldAccounts ? await rules.TakeOldAccountsAsync() : await rules.KeepAccountsAsync(),
            .. await rules.KeepKeysAsync(),
            await rules.KeepRecordsAsync(),
            .. await LaterGrants.KeepAsync(present!, restored, made, cancellation),
        ];
    }

    /// <summary>For a database that has gone back in time: any of its logins may have ended, and any signing key have leaked.</summary>
    public static async Task EndLoginsAsync(NpgsqlDataSource database, CancellationToken cancellation)
    {
        if (!await HasAccountsAsync(database, cancellation))
            return;

        foreach (var sql in (string[])[LoginsSql.DeleteAll, TokenKeysSql.DeleteAll])
        {
            await using var command = database.Command(sql);
            await command.ExecuteNonQueryAsync(cancellation);
        }
    }

    // False if no gateway has run on it.
    private static async Task<bool> HasAccountsAsync(NpgsqlDataSource database, CancellationToken cancellation) =>
        await TableCopy.ColumnsAsync(database, "accounts", cancellation) is not [] &&
        await TableCopy.ColumnsAsync(database, "api_keys", cancellation) is not [];

    // Earlier releases wrote the short form, and took the backup's accounts.
    private static string Describe(DateTimeOffset made, bool hasKeptAccounts) =>
        hasKeptAccounts ? $"of {made:u}, with the present accounts" : $"of {made:u}";

    private static string Describe(ApiKeyRow key) => $"API key {key.Id} ({key.Name})";

    // Services that were started on an empty database have begun another world, which says nothing about the backup's accounts.
    private async Task<bool> IsSameWorldAsync() =>
        (await present.ReadRowsAsync(WorldSettingsSql.CreatedAt, [], row => row[0], cancellation))
            .SequenceEqual(await restored.ReadRowsAsync(WorldSettingsSql.CreatedAt, [], row => row[0], cancellation));

    // After a restore of an older backup's accounts, the present ones lack what this backup knows. They would undo its changes.
    private async Task RefuseOutdatedAccountsAsync(DateTimeOffset made)
    {
        var restores = await present.ReadRowsAsync(
            AuditSql.OfAction, [Restore], row => (At: row.GetFieldValue<DateTimeOffset>(0), Detail: row.GetString(1)), cancellation);
        foreach (var (at, detail) in restores)
        {
            var isOldAccounts = DateTimeOffset.TryParseExact(
                detail, "'of 'yyyy-MM-dd HH:mm:ss'Z'", CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var source);
            if (!isOldAccounts || source > made)
                continue;
            if (made < source.AddSeconds(1) || made > at)
                return;

            throw new CommandException(
                ExitCode.Refused,
                $"The present accounts were restored from the backup of {source:u}, so they lack changes that this backup has. " +
                $"Nothing was changed. --old-accounts takes this backup's accounts, and loses the changes since {at:u} instead.");
        }
    }

    // These migrations only add, so the release that made the backup can still run on it.
    private async Task MigrateAsync()
    {
        foreach (var (program, last) in (SchemaStep[])[SchemaStep.Deletions, SchemaStep.Reports])
        {
            var migrations = Migration.ReadAll(typeof(AccessRules).Assembly, $"{program}.");
            await new MigrationRun(restored, program, [.. migrations.Where(one => one.Number <= last)]).ApplyAsync(cancellation);
        }
    }

    private async Task<string[]> KeepAccountsAsync()
    {
        var deleted = 0;
        await foreach (var players in PlayerRows.IdsAsync(restored, cancellation))
        {
            var existing = await present.ReadRowsAsync(AccountsSql.Names, [players], row => row.GetInt64(0), cancellation);
            foreach (var player in players.Except(existing))
            {
                await PlayerDeletion.RunAsync(restored, player, cancellation);
                deleted++;
            }
        }

        var accounts = await _copy.OverwriteAsync("accounts");
        foreach (var table in (string[])["identities", "logins", "token_keys", "friends", "blocks", "bans", "mutes", "sanction_keys"])
            await _copy.ReplaceAsync(table);
        return
        [
            $"Kept the present accounts ({accounts}), with their passwords, identities, logins, friends, blocks, bans and mutes.",
            $"Accounts of the backup that stay deleted, with their players: {deleted}.",
            "To get the backup's accounts instead, restore again with --old-accounts.",
        ];
    }

    private async Task<string[]> TakeOldAccountsAsync()
    {
        await EndLoginsAsync(restored, cancellation);
        await _copy.OverwriteAsync("bans");
        await _copy.OverwriteAsync("mutes");
        await _copy.AddAsync("sanction_keys");
        return
        [
            "Accounts, passwords, identities, friends and blocks are those of the backup, also of players deleted since. " + LoginsEnded,
            "The bans and mutes of both the backup and the present apply.",
        ];
    }

    private async Task<IEnumerable<string>> KeepKeysAsync()
    {
        var (old, now) = (await ApiKeyRows.ListAsync(restored, cancellation), await ApiKeyRows.ListAsync(present, cancellation));
        await _copy.ReplaceAsync("api_keys");
        await _copy.AddAsync("audit_log");
        return old.ExceptBy(now.Select(key => key.Id), key => key.Id).Select(key => $"Stays removed: {Describe(key)}.")
            .Prepend($"Kept the present API keys ({now.Count}) and audit log.");
    }

    private async Task<string> KeepRecordsAsync()
    {
        var reports = await _copy.AddAsync("player_reports");
        foreach (var table in (string[])["player_report_lines", "used_proofs", "retired_mail"])
            await _copy.AddAsync(table);
        await AuditNames.ReplaceAsync(restored, cancellation);
        return $"Kept the present reports ({reports}).";
    }
}
