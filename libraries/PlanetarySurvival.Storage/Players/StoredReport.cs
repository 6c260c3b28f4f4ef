using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>A row of <c>player_reports</c>.</summary>
public sealed record StoredReport(long Id, DateTime At, long Reporter, long Request, long Reported, string Reason)
{
    public static StoredReport Read(NpgsqlDataReader row) =>
        new(row.GetInt64(0), row.GetDateTime(1), row.GetInt64(2), row.GetInt64(3), row.GetInt64(4), row.GetString(5));

    /// <summary>Writes it in the connection's open transaction. Throws what the database throws.</summary>
    public async Task InsertAsync(NpgsqlConnection connection, IEnumerable<StoredChatLine> lines, CancellationToken cancellation)
    {
        await using var batch = new NpgsqlBatch(connection);
        batch.BatchCommands.Add(Commands.ForBatch(ReportsSql.Insert, Id, At, Reporter, Request, Reported, Reason));
        foreach (var (number, line) in lines.Index())
            batch.BatchCommands.Add(Commands.ForBatch(ReportsSql.InsertLine, Id, number, line.At, line.Speaker, line.Text));
        await batch.ExecuteNonQueryAsync(cancellation);
    }
}

/// <summary>A row of <c>player_report_lines</c>.</summary>
public sealed record StoredChatLine(DateTime At, long Speaker, string Text)
{
    public static StoredChatLine Read(NpgsqlDataReader row) => new(row.GetDateTime(0), row.GetInt64(1), row.GetString(2));
}
