using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Backups;

/// <summary>
/// A database's API keys, bans, mutes and audit log. A restore keeps the present ones, so that it neither revives a revoked key nor lifts a ban or mute.
/// </summary>
/// <remarks><see cref="Mutes"/> has the columns of <see cref="Bans"/>, and is null if the database is older than that table.</remarks>
internal sealed record AccessRules(List<object[]> Keys, List<object[]> Bans, List<object[]>? Mutes, List<object[]> Entries)
{
    private const int KeyId = 0;
    private const int KeyName = 1;
    private const int BanName = 0;
    private const int BanUntil = 1;
    private const int BanReason = 2;
    private const int BanPlayer = 3;

    /// <summary>Copies them from the present database into the restored one, and returns what the operator should know.</summary>
    public static async Task<IReadOnlyList<string>> KeepAsync(Database? present, Database restored, DateTimeOffset backedUp, CancellationToken cancellation)
    {
        if (await ReadAsync(restored, DateTimeOffset.MaxValue, cancellation) is not { } old)
            return [];

        // Services that were started on a new database have begun another world, whose lack of keys says nothing about the backup's keys.
        var now = await ReadAsync(present, backedUp, cancellation);
        if (now is null || (now.Keys is [] && await IsNewAsync(present!, now, restored, cancellation)))
        {
            return
            [
                "There is no previous world to compare with, so bans since the backup are lifted and API keys removed since then are valid again.",
                "Have your shop repeat its grants since the backup, by player id.",
                .. old.Keys.Select(key => $"Valid again, unless expired: API key {key[KeyId]} ({key[KeyName]})."),
            ];
        }

        await using var source = restored.Source();
        var kept = old.Mutes is null ? now with { Mutes = null } : now;
        await source.RunSerializableAsync(kept.WriteAsync, cancellation, TimeSpan.FromMinutes(1));
        return
        [
            $"Kept the present API keys ({now.Keys.Count}), bans ({now.Bans.Count}) and audit log.",
            .. await LaterGrants.KeepAsync(present!, restored, backedUp, cancellation),
            .. await LaterReports.KeepAsync(present!, restored, backedUp, cancellation),
            .. old.Keys.ExceptBy(now.Keys.Select(key => key[KeyId]), key => key[KeyId]).Select(key => $"Stays removed: API key {key[KeyId]} ({key[KeyName]})."),
            .. old.Bans.ExceptBy(now.Bans.Select(ban => ban[BanPlayer]), ban => ban[BanPlayer])
                .Select(ban => $"Banned again, as in the backup: {ban[BanName]}. 'ops unban' lifts that."),
            .. (old.Mutes ?? []).ExceptBy((now.Mutes ?? []).Select(mute => mute[BanPlayer]), mute => mute[BanPlayer])
                .Select(mute => $"Muted again, as in the backup: {mute[BanName]}. 'ops unmute' lifts that."),
            .. (old.Mutes is null ? now.Mutes ?? [] : []).Select(mute => $"No longer muted, because the backup has no table for mutes: {mute[BanName]}."),
        ];
    }

    private static async Task<bool> IsNewAsync(Database present, AccessRules rules, Database restored, CancellationToken cancellation) =>
        (rules.Entries is [] && await present.ReadAsync(AccountsSql.Any, cancellation) is null) ||
        !Equals(await present.ReadAsync(WorldSettingsSql.CreatedAt, cancellation), await restored.ReadAsync(WorldSettingsSql.CreatedAt, cancellation));

    private static async Task<AccessRules?> ReadAsync(Database? database, DateTimeOffset since, CancellationToken cancellation)
    {
        await using var source = database?.Source();
        try
        {
            if (source is null)
                return null;

            var hasMutes = await source.RunSerializableAsync(SchemaStep.BlocksMutesAndTeleports.IsAppliedAsync, cancellation);
            return new AccessRules(
                await RowsAsync(ApiKeyRows.Export), await RowsAsync(BansSql.All), hasMutes ? await RowsAsync(MutesSql.All) : null,
                await RowsAsync(AuditSql.ExportSince, since.UtcDateTime));
        }
        catch (PostgresException problem) when (problem.SqlState == PostgresErrorCodes.UndefinedTable)
        {
            // No gateway has run on it.
            return null;
        }

        Task<List<object[]>> RowsAsync(string sql, params object[] values) =>
            source.ReadRowsAsync(sql, values, row => Enumerable.Range(0, row.FieldCount).Select(row.GetValue).ToArray(), cancellation);
    }

    private async Task<int> WriteAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        await using var batch = new NpgsqlBatch(connection) { BatchCommands = { Commands.ForBatch(ApiKeyRows.Clear) } };
        Keys.ForEach(key => batch.BatchCommands.Add(Commands.ForBatch(ApiKeyRows.Import, key)));
        Entries.ForEach(entry => batch.BatchCommands.Add(Commands.ForBatch(AuditSql.Import, entry)));
        Bans.ForEach(ban => batch.BatchCommands.Add(Commands.ForBatch(BansSql.Save, ban[BanPlayer], ban[BanUntil], ban[BanReason])));
        Mutes?.ForEach(mute => batch.BatchCommands.Add(Commands.ForBatch(MutesSql.Save, mute[BanPlayer], mute[BanUntil], mute[BanReason])));
        return await batch.ExecuteNonQueryAsync(cancellation);
    }
}
