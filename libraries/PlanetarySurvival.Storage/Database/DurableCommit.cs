using System.Diagnostics;
using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>Commits so that success means that the transaction is on the database's disk and on its synchronous standbys.</summary>
/// <remarks>
/// PostgreSQL commits locally and then waits for the standby. If a timeout cancels that wait, it warns and reports success. Others then see
/// the rows, so a repetition may find nothing left to write, and would not wait either. CockroachDB replicates before it commits.
/// </remarks>
internal static class DurableCommit
{
    /// <summary>Only for PostgreSQL. An empty message in the write-ahead log makes the commit wait for everything before it.</summary>
    public const string AwaitStandby =
        """
        SELECT CASE WHEN current_setting('synchronous_commit') IN ('off', 'local') THEN set_config('synchronous_commit', 'on', true) END,
            CASE WHEN current_setting('synchronous_standby_names') <> '' AND txid_current_if_assigned() IS NULL
                THEN pg_logical_emit_message(true, 'planetary-survival', '')::TEXT END
        """;

    /// <summary>Throws <see cref="NpgsqlException"/> if the outcome is unknown.</summary>
    public static async Task RunAsync(NpgsqlConnection connection, NpgsqlTransaction transaction, CancellationToken cancellation)
    {
        if (connection.PostgresParameters.ContainsKey("crdb_version"))
        {
            await transaction.CommitAsync(cancellation);
            return;
        }

        // One round trip. The warning has no code of its own, its text is translated, and a server can be set to withhold it.
        await using var batch = new NpgsqlBatch(connection) { BatchCommands = { new(AwaitStandby), new("COMMIT") } };
        var warning = default(string);
        var began = Stopwatch.GetTimestamp();
        connection.Notice += (_, told) => warning ??= told.Notice.InvariantSeverity == "WARNING" ? told.Notice.MessageText : null;
        await batch.ExecuteNonQueryAsync(cancellation);
        var isLate = batch.Timeout > 0 && Stopwatch.GetElapsedTime(began).TotalSeconds >= batch.Timeout;
        if (warning is null && !isLate && !cancellation.IsCancellationRequested)
            return;

        var problem = $"The commit may not have reached the database's standby: {warning ?? "it took too long"}.";
        throw new NpgsqlException(problem, new TimeoutException(problem));
    }
}
