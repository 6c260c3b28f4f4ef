using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>Says what is old enough to delete. Ages count only time in which the mesh ran (rule F5).</summary>
public static class Retention
{
    /// <summary>
    /// The date before which rows or backups have been kept for long enough; null if nothing is known to be that old. Nothing that was
    /// written in the last <paramref name="keepFor"/> of running time has an earlier date, whatever the clocks did meanwhile. Throws what
    /// the database throws.
    /// </summary>
    public static async Task<DateTimeOffset?> CutoffAsync(
        NpgsqlDataSource database, DateTimeOffset now, TimeSpan keepFor, CancellationToken cancellation)
    {
        try
        {
            if (await database.ReadRowsAsync(WorldClockSql.Read, [], row => (Time(row, 1), Time(row, 3)), cancellation)
                is not [var (running, byDatabase)] || keepFor > running - DateTimeOffset.UnixEpoch)
                return null;

            var then = running - keepFor;
            var dates = await database.ReadRowsAsync(
                WorldClockSql.ReadPeriodAt, [then],
                row => (Time(row, 1) + (then - Time(row, 0)), row.IsDBNull(2) ? DateTimeOffset.MaxValue : Time(row, 2)), cancellation);
            return dates is [var (dateThen, earliestSince)]
                ? new[] { dateThen, earliestSince, now - keepFor, byDatabase - keepFor }.Min()
                : null;
        }
        catch (PostgresException problem) when (problem.SqlState == PostgresErrorCodes.UndefinedTable)
        {
            // No coordinator of this release has run yet, as in the backup before an upgrade.
            return null;
        }
    }

    /// <summary>The same without a clock of the caller's.</summary>
    public static Task<DateTimeOffset?> CutoffAsync(NpgsqlDataSource database, TimeSpan keepFor, CancellationToken cancellation) =>
        CutoffAsync(database, DateTimeOffset.MaxValue, keepFor, cancellation);

    /// <summary>The statement that deletes the oldest rows with a date before $1. The date's column needs an index.</summary>
    /// <param name="table">Its name.</param>
    /// <param name="key">The columns of its primary key.</param>
    /// <param name="date">The column.</param>
    /// <param name="limit">The most rows, as a number or parameter.</param>
    /// <remarks>
    /// By old statistics, the rows that have been deleted since are still there. The inner limit, which a subquery hides from the planner,
    /// makes it walk the index all the same. The outer one tells it that few rows are to be looked up.
    /// </remarks>
    public static string DeleteOldest(string table, string key, string date, string limit) =>
        $"""
        DELETE FROM {table} WHERE ({key}) IN (
            SELECT * FROM (SELECT {key} FROM {table} WHERE {date} < $1 ORDER BY {date} LIMIT (SELECT {limit}::INT8)) AS oldest
            LIMIT {limit})
        """;

    private static DateTimeOffset Time(NpgsqlDataReader row, int column) => row.GetFieldValue<DateTimeOffset>(column);
}
