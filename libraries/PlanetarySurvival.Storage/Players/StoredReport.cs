using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>A row of <c>player_reports</c>.</summary>
public sealed record StoredReport(long Id, DateTime At, long Reporter, long Request, long Reported, string Reason)
{
    public static StoredReport Read(NpgsqlDataReader row) =>
        new(row.GetInt64(0), row.GetDateTime(1), row.GetInt64(2), row.GetInt64(3), row.GetInt64(4), row.GetString(5));

    /// <summary>
    /// Writes it in the connection's open transaction, without the lines of deleted players other than the reported one. Throws what the
    /// database throws.
    /// </summary>
    public async Task InsertAsync(NpgsqlConnection connection, IEnumerable<StoredChatLine> lines, CancellationToken cancellation)
    {
        long[] speakers = [.. lines.Select(line => line.Speaker).Distinct()];
        var known = await connection.ReadRowsAsync(AccountsSql.Names, [speakers], row => row.GetInt64(0), cancellation);
        var kept = lines.Where(line => line.Speaker == Reported || known.Contains(line.Speaker)).ToArray();

        await using var batch = new NpgsqlBatch(connection);
        batch.BatchCommands.Add(Commands.ForBatch(ReportsSql.Insert, Id, At, Reporter, Request, Reported, Reason));
        batch.BatchCommands.Add(Commands.ForBatch(
            ReportsSql.InsertLines, Id, Enumerable.Range(0, kept.Length).ToArray(), Array.ConvertAll(kept, line => line.At),
            Array.ConvertAll(kept, line => line.Speaker), Array.ConvertAll(kept, line => line.Text)));
        await batch.ExecuteNonQueryAsync(cancellation);
    }
}

/// <summary>A row of <c>player_report_lines</c>.</summary>
public sealed record StoredChatLine(DateTime At, long Speaker, string Text)
{
    public static StoredChatLine Read(NpgsqlDataReader row) => new(row.GetDateTime(0), row.GetInt64(1), row.GetString(2));
}
