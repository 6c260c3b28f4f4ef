using System.Data;
using System.Diagnostics;
using System.Runtime.CompilerServices;
using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>Runs SERIALIZABLE transactions, again from the beginning when another one stopped them: both databases ask for that.</summary>
public static class SerializableTransactions
{
    /// <summary>All attempts together take no longer, unless the caller or the connection string's <c>Timeout</c> allows more.</summary>
    /// <remarks>Their number is not limited: of n transactions that all conflict, the last can need n attempts.</remarks>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    // The last is that of two inserts of one key, each of which saw no row.
    private static readonly string[] TryAgain =
        [PostgresErrorCodes.SerializationFailure, PostgresErrorCodes.DeadlockDetected, PostgresErrorCodes.UniqueViolation];

    /// <summary>
    /// Runs the work and commits. The work may run several times. Throws <see cref="NpgsqlException"/> if the database rejects it or the time
    /// runs out. Metrics name the transaction after the method that calls this.
    /// </summary>
    public static Task<T> RunSerializableAsync<T>(
        this NpgsqlDataSource database, Func<NpgsqlConnection, CancellationToken, Task<T>> work, CancellationToken cancellation,
        TimeSpan extraTime = default, [CallerFilePath] string file = "", [CallerMemberName] string method = "") =>
        RunAsync(database, work, isQuery: false, extraTime, file, method, cancellation);

    /// <summary>Runs one statement as a transaction of its own and returns its rows. A SELECT does not wait for a standby.</summary>
    public static Task<List<T>> ReadRowsAsync<T>(
        this NpgsqlDataSource database, string sql, object[] values, Func<NpgsqlDataReader, T> read, CancellationToken cancellation,
        [CallerFilePath] string file = "", [CallerMemberName] string method = "") => RunAsync(
        database, (connection, token) => connection.ReadRowsAsync(sql, values, read, token),
        isQuery: sql.StartsWith("SELECT", StringComparison.Ordinal), default, file, method, cancellation);

    /// <summary>Runs one statement as a transaction of its own and returns how many rows it changed.</summary>
    public static Task<int> ChangeRowsAsync(
        this NpgsqlDataSource database, string sql, object[] values, CancellationToken cancellation, [CallerFilePath] string file = "",
        [CallerMemberName] string method = "") => database.RunSerializableAsync(
        async (connection, token) =>
        {
            await using var command = connection.Command(sql, values);
            return await command.ExecuteNonQueryAsync(token);
        },
        cancellation, default, file, method);

    private static async Task<T> RunAsync<T>(
        NpgsqlDataSource database, Func<NpgsqlConnection, CancellationToken, Task<T>> work, bool isQuery, TimeSpan extraTime, string file,
        string method, CancellationToken cancellation)
    {
        var (began, conflicts, isCommitted) = (Stopwatch.GetTimestamp(), 0, false);
        Exception? lastConflict = null;
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var limit = LimitOf(database) + extraTime;
        timeout.CancelAfter(limit);
        try
        {
            while (true)
            {
                try
                {
                    var result = await TryAsync(database, work, isQuery, timeout.Token);
                    isCommitted = true;
                    return result;
                }
                catch (PostgresException exception) when (TryAgain.Contains(exception.SqlState))
                {
                    conflicts++;
                    lastConflict = exception;

                    // Random, so that those who met once do not meet again.
                    await Task.Delay(Random.Shared.Next(1, 10 << Math.Min(conflicts, 5)), timeout.Token);
                }
            }
        }
        catch (OperationCanceledException exception) when (!cancellation.IsCancellationRequested)
        {
            var seconds = limit.TotalSeconds;
            var problem = lastConflict is null
                ? $"The database did not respond within {seconds:0} s."
                : $"The transaction did not commit within {seconds:0} s; conflicts with other transactions: {conflicts}.";

            // Npgsql's own timeouts have the same shape.
            throw new NpgsqlException(problem, new TimeoutException(problem, lastConflict ?? exception));
        }
        finally
        {
            TransactionMetrics.Ended(file, method, Stopwatch.GetElapsedTime(began), retries: conflicts, isCommitted);
        }
    }

    // A transaction includes opening its connection, so a shorter limit would silently override the time that is allowed for that.
    private static TimeSpan LimitOf(NpgsqlDataSource database)
    {
        using var unopened = database.CreateConnection();
        return TimeSpan.FromSeconds(Math.Max(Timeout.TotalSeconds, unopened.ConnectionTimeout));
    }

    private static async Task<T> TryAsync<T>(
        NpgsqlDataSource database, Func<NpgsqlConnection, CancellationToken, Task<T>> work, bool isQuery, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var transaction = await connection.BeginTransactionAsync(IsolationLevel.Serializable, cancellation);
        var result = await work(connection, cancellation);
        await (isQuery ? transaction.CommitAsync(cancellation) : DurableCommit.RunAsync(connection, transaction, cancellation));
        return result;
    }
}
