namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>player_reports</c> and <c>player_report_lines</c>. A report's lines are deleted with it.</summary>
public static class ReportsSql
{
    public const string ById = Select + "WHERE id = $1";
    public const string ByRequest = Select + "WHERE reporter = $1 AND request = $2";
    public const string ByReporter = Select + "WHERE reporter = $1 ORDER BY at DESC";
    public const string Lines = "SELECT at, speaker, said FROM player_report_lines WHERE report = $1 ORDER BY number";

    /// <summary>A player's lines, except in the reports about it.</summary>
    public const string DeleteLinesOfBystander =
        "DELETE FROM player_report_lines WHERE speaker = $1 AND report NOT IN (SELECT id FROM player_reports WHERE reported = $1)";

    /// <summary>A reporter's reports of the last 24 hours, and the time.</summary>
    public const string CountOfDay = "SELECT count(*), now() FROM player_reports WHERE reporter = $1 AND at > now() - INTERVAL '24 hours'";

    /// <summary>A zero for the reporter or the reported player matches all.</summary>
    public const string Newest = Select +
        "WHERE ($1::INT8 = 0 OR reporter = $1) AND ($2::INT8 = 0 OR reported = $2) AND at < $3 ORDER BY at DESC LIMIT $4";

    public static readonly string DeleteOlder = Retention.DeleteOldest("player_reports", "id", "at", "100");

    internal const string Insert =
        "INSERT INTO player_reports (id, at, reporter, request, reported, reason) VALUES ($1, $2, $3, $4, $5, $6)";

    internal const string InsertLines =
        """
        INSERT INTO player_report_lines (report, number, at, speaker, said)
        SELECT $1::INT8, * FROM ROWS FROM (unnest($2::INT4[]), unnest($3::TIMESTAMPTZ[]), unnest($4::INT8[]), unnest($5::TEXT[]))
        """;

    private const string Select = "SELECT id, at, reporter, request, reported, reason FROM player_reports ";
}
