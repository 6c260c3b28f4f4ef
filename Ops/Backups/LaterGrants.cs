using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Backups;

/// <summary>
/// Keeps the grants that were accepted after a backup. The restore takes their items back together with the players' mailbox cursors, so
/// they are delivered once more.
/// </summary>
internal sealed class LaterGrants(NpgsqlDataSource present, NpgsqlDataSource restored, CancellationToken cancellation)
{
    /// <summary>A backup's time is by another clock than the database's.</summary>
    private static readonly TimeSpan ClockMargin = TimeSpan.FromDays(1);

    private readonly List<string> _notices = [];
    private int _kept;

    /// <summary>Returns what the operator should know.</summary>
    public static async Task<List<string>> KeepAsync(Database present, Database restored, DateTimeOffset made, CancellationToken token)
    {
        await using var from = present.Source();
        await using var to = restored.Source();
        return await new LaterGrants(from, to, token).KeepAsync(MailSql.NumberAt(made.UtcDateTime - ClockMargin));
    }

    private async Task<List<string>> KeepAsync(long firstNumber)
    {
        if (!await present.RunSerializableAsync(SchemaStep.Game.IsAppliedAsync, cancellation) ||
            await present.ReadRowsAsync(MailSql.Any, [], _ => true, cancellation) is [])
            return [];

        await foreach (var players in PlayerRows.IdsAsync(present, cancellation))
        {
            var rows = await present.ReadRowsAsync<object[]>(
                MailSql.Export, [players, firstNumber], row => [row[0], row[1], row[2], row[3], row[4]], cancellation);
            if (rows.Count > 0)
                await CopyAsync(players, rows);
        }

        return [$"Kept the grants since the backup ({_kept}). They are delivered at their players' next login.", .. _notices];
    }

    private async Task CopyAsync(long[] players, List<object[]> rows)
    {
        _kept += await WriteAsync(rows.Select(row => Commands.ForBatch(MailSql.Import, row)));
        var known = await restored.ReadRowsAsync(AccountsSql.Names, [players], row => row.GetInt64(0), cancellation);
        foreach (var lost in rows.GroupBy(row => (long)row[0], row => row[2]).ExceptBy(known, keys => keys.Key))
        {
            _notices.Add($"The backup lacks the player {lost.Key:x16}, who had these grants: {string.Join(", ", lost)}.");
            var hashes = await present.RunSerializableAsync(
                (open, token) => RetiredMail.HashesOfAsync(open, lost.Key, token), cancellation);
            await WriteAsync(hashes.Chunk(1000).Select(RetiredMail.Add));
        }
    }

    private Task<int> WriteAsync(IEnumerable<NpgsqlBatchCommand> commands) => restored.RunSerializableAsync(
        async (connection, token) =>
        {
            await using var batch = new NpgsqlBatch(connection) { Timeout = 0 };
            foreach (var command in commands)
                batch.BatchCommands.Add(command);
            return await batch.ExecuteNonQueryAsync(token);
        },
        cancellation, TimeSpan.FromMinutes(10));
}
