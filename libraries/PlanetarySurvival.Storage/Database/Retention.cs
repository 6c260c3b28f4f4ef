using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>Says what is old enough to delete, so that no jump of a clock deletes anything (rule F5).</summary>
public static class Retention
{
    /// <summary>
    /// The time before which rows or backups have been kept for long enough, by the caller's clock, the database's and the world's. Null if
    /// nothing may be deleted now. Throws what the database throws.
    /// </summary>
    public static async Task<DateTimeOffset?> CutoffAsync(
        NpgsqlDataSource database, DateTimeOffset now, TimeSpan keepFor, CancellationToken cancellation)
    {
        if (await ReadAsync(database, cancellation) is not [var (settled, setBack, byDatabase)])
            return Before(now);

        // What was written while the database's clock was behind looks older than it is.
        return settled - setBack < keepFor ? null : Before(new[] { now, byDatabase, settled }.Min());

        DateTimeOffset Before(DateTimeOffset time) => keepFor < time - DateTimeOffset.UnixEpoch ? time - keepFor : DateTimeOffset.UnixEpoch;
    }

    /// <summary>The same without a clock of the caller's.</summary>
    public static async Task<DateTimeOffset?> CutoffAsync(NpgsqlDataSource database, TimeSpan keepFor, CancellationToken cancellation)
    {
        var now = await database.ReadRowsAsync("SELECT now()", [], row => Time(row, 0), cancellation);
        return await CutoffAsync(database, now[0], keepFor, cancellation);
    }

    // The table is missing until a coordinator of this release has started, as in the backup before an upgrade.
    private static async Task<List<(DateTimeOffset Settled, DateTimeOffset? SetBack, DateTimeOffset Now)>> ReadAsync(
        NpgsqlDataSource database, CancellationToken cancellation)
    {
        try
        {
            return await database.ReadRowsAsync(
                WorldClockSql.Read, [],
                row => (Time(row, 1), row.IsDBNull(3) ? (DateTimeOffset?)null : Time(row, 3), Time(row, 4)), cancellation);
        }
        catch (PostgresException problem) when (problem.SqlState == PostgresErrorCodes.UndefinedTable)
        {
            return [];
        }
    }

    private static DateTimeOffset Time(NpgsqlDataReader row, int column) => row.GetFieldValue<DateTimeOffset>(column);
}
