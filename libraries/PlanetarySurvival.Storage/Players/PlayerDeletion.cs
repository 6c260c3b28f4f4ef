using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>
/// Deletes a player's account and personal data. What it has built, the reports by and about it, and a sanction in force stay, under an id
/// that names nobody. All methods throw what the database throws.
/// </summary>
/// <remarks>
/// A deletion waits for no game server, which may be lost. Saves only update a player's row, and a server drops a player whose row is gone.
/// History that a server still had queued is removed by <see cref="RepeatAsync"/>.
/// </remarks>
public static class PlayerDeletion
{
    private const int SecondsMax = 60;
    private const string Note = "INSERT INTO deletions (player) VALUES ($1) ON CONFLICT (player) DO NOTHING";
    private const string Noted = "SELECT player, at FROM deletions";
    private const string Forget = "DELETE FROM deletions WHERE player = $1";

    private static readonly TimeSpan RepeatedFor = TimeSpan.FromHours(1);

    // Foreign keys delete identities, blocks and teleports with the account.
    internal static readonly (SchemaStep? Needed, string Sql)[] Statements =
    [
        (null, "DELETE FROM friends WHERE player = $1"),
        (null, "DELETE FROM friends WHERE friend = $1"),
        (null, LoginsSql.DeleteOfPlayer),
        (null, AuditSql.ForgetDetails),
        (null, "DELETE FROM accounts WHERE player = $1"),
        (SchemaStep.Players, "DELETE FROM players WHERE player = $1"),
        (SchemaStep.Players, "UPDATE authority_transfers SET player = 0 WHERE player = $1"),
        (SchemaStep.StructureEvents, StructureEventsSql.ForgetPlayer),
        (SchemaStep.Game, MailSql.DeleteOfPlayer),
        (SchemaStep.Reports, ReportsSql.DeleteLinesOfBystander),
    ];

    public static Task RunAsync(NpgsqlDataSource database, long player, CancellationToken cancellation) => database.RunSerializableAsync(
        async (connection, token) =>
        {
            if (await connection.ReadRowsAsync(AccountsSql.Names, [new[] { player }], row => row.GetString(1), token) is not [var name])
                return 0;

            var identities = await PlayerRows.ReadIdentitiesAsync(connection, player, token);
            await SanctionKeys.KeepAsync(connection, player, identities, name.ToLowerInvariant(), token);
            List<NpgsqlBatchCommand> commands =
            [
                Commands.ForBatch(Note, player),
                Commands.ForBatch("DELETE FROM bans WHERE player = $1 AND until <= now()", player),
                Commands.ForBatch("DELETE FROM mutes WHERE player = $1 AND until <= now()", player),
            ];
            if (await SchemaStep.Aging.IsAppliedAsync(connection, token))
                commands.Add(RetiredMail.Add(await RetiredMail.HashesOfAsync(connection, player, token)));
            return await DeleteAsync(connection, player, commands, token);
        },
        cancellation, TimeSpan.FromSeconds(SecondsMax));

    /// <summary>Deletes what game servers have written about recently deleted players since.</summary>
    public static async Task RepeatAsync(NpgsqlDataSource database, CancellationToken cancellation)
    {
        var finishedBefore = await Retention.CutoffAsync(database, RepeatedFor, cancellation);
        foreach (var (player, at) in await database.ReadRowsAsync(
            Noted, [], row => (row.GetInt64(0), row.GetFieldValue<DateTimeOffset>(1)), cancellation))
        {
            var isLast = at < finishedBefore;
            await database.RunSerializableAsync(
                (connection, token) => DeleteAsync(connection, player, isLast ? [Commands.ForBatch(Forget, player)] : [], token),
                cancellation, TimeSpan.FromSeconds(SecondsMax));
        }
    }

    private static async Task<int> DeleteAsync(
        NpgsqlConnection connection, long player, List<NpgsqlBatchCommand> others, CancellationToken cancellation)
    {
        await using var batch = new NpgsqlBatch(connection) { Timeout = SecondsMax };
        others.ForEach(batch.BatchCommands.Add);
        foreach (var (needed, sql) in Statements)
        {
            // No game server may have migrated this world yet.
            if (needed is null || await needed.IsAppliedAsync(connection, cancellation))
                batch.BatchCommands.Add(Commands.ForBatch(sql, player));
        }

        return await batch.ExecuteNonQueryAsync(cancellation);
    }
}
