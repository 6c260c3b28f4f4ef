using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Backups;

/// <summary>Keeps the reports that were acknowledged after a backup, if the backup has both of their players.</summary>
internal static class LaterReports
{
    /// <summary>A backup's time is by another clock than the database's.</summary>
    private static readonly TimeSpan ClockMargin = TimeSpan.FromDays(1);

    /// <summary>Returns what the operator should know.</summary>
    public static async Task<List<string>> KeepAsync(Database present, Database restored, DateTimeOffset made, CancellationToken token)
    {
        await using var from = present.Source();
        await using var to = restored.Source();
        if (!await from.RunSerializableAsync(SchemaStep.Reports.IsAppliedAsync, token))
            return [];

        var hasTables = await to.RunSerializableAsync(SchemaStep.Reports.IsAppliedAsync, token);
        object[] page = [made.UtcDateTime - ClockMargin, 0L];
        var lost = 0;
        while (await from.ReadRowsAsync(ReportsSql.PageSince, page, StoredReport.Read, token) is [.., var last] reports)
        {
            page[1] = last.Id;
            lost += hasTables ? await CopyAsync(from, to, reports, token) : reports.Count;
        }

        return lost == 0 ? [] : [$"Players' reports that are lost, because the backup lacks their table or one of their players: {lost}."];
    }

    /// <summary>Returns how many could not be copied.</summary>
    private static async Task<int> CopyAsync(NpgsqlDataSource from, NpgsqlDataSource to, List<StoredReport> page, CancellationToken token)
    {
        await using var source = await from.OpenConnectionAsync(token);
        return await to.RunSerializableAsync(
            async (target, limited) =>
            {
                var lost = 0;
                foreach (var report in page)
                {
                    long[] players = [report.Reporter, report.Reported];
                    if (await target.ReadRowsAsync(AccountsSql.Names, [players], _ => true, limited) is not [_, _])
                    {
                        lost++;
                    }
                    else if (await target.ReadRowsAsync(ReportsSql.ByRequest, [report.Reporter, report.Request], _ => true, limited) is [])
                    {
                        var lines = await source.ReadRowsAsync(ReportsSql.Lines, [report.Id], StoredChatLine.Read, limited);
                        await report.InsertAsync(target, lines, limited);
                    }
                }

                return lost;
            },
            token, TimeSpan.FromMinutes(10));
    }
}
