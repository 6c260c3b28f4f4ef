using System.CommandLine;
using System.Globalization;
using Npgsql;
using PlanetarySurvival.Ops.Structures;
using PlanetarySurvival.Storage;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Players;

/// <summary><c>ops reports</c>: lists players' reports of each other, or shows one with its chat.</summary>
internal static class ReportsCommand
{
    private const int TopDefault = 50;
    private const int TopMax = 1000;

    /// <param name="output">For what was found.</param>
    /// <param name="errors">For what went wrong.</param>
    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var id = new Argument<string?>("id")
        {
            Description = "Shows this report, with the chat that the reporter had received.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var about = new Option<string?>("--about") { Description = "Only reports about this player: a name or id." };
        var by = new Option<string?>("--by") { Description = "Only reports that this player made: a name or id." };
        var before = new Option<DateTimeOffset?>("--before")
        {
            Description = "Only reports before this time, such as 2027-01-31T18:00:00Z.",
            CustomParser = Arguments.Timestamp,
        };
        var top = new Option<int?>("--top")
        {
            Description = $"The number of reports, at most {TopMax}. Defaults to {TopDefault}.",
            CustomParser = result => Arguments.Whole(result, 1, TopMax),
        };
        var command = new Command("reports", "Lists players' reports of each other, newest first, or shows one.")
        {
            id, about, by, before, top, Database.Option, Showing.Json,
        };
        return command.Running(errors, async (parsed, cancellation) =>
        {
            var wanted = parsed.GetValue(id) is { } text ? ParseId(text) : (long?)null;
            await using var database = Database.Of(parsed).Source();
            var world = await WorldLookup.OpenAsync(database, SchemaStep.Reports, cancellation);
            if (wanted is { } one)
            {
                output.Show(parsed, await ReadAsync(database, world, one, cancellation), Details);
                return;
            }

            var count = parsed.GetValue(top) ?? TopDefault;
            object[] search =
            [
                await world.FindPlayerAsync(parsed.GetValue(by), cancellation) ?? 0,
                await world.FindPlayerAsync(parsed.GetValue(about), cancellation) ?? 0,
                (parsed.GetValue(before) ?? DateTimeOffset.MaxValue.AddDays(-1)).UtcDateTime,
                (long)count,
            ];
            var reports = await database.ReadRowsAsync(ReportsSql.Newest, search, StoredReport.Read, cancellation);
            var names = await world.PlayerNamesAsync(reports.SelectMany(row => new[] { row.Reporter, row.Reported }), cancellation);
            output.Show(parsed, reports.ConvertAll(report => Entry(report, names)), Table);
            if (reports.Count == count)
                errors.Say($"These are the newest {count} reports. --top and --before show more.");
        });
    }

    private static long ParseId(string text) =>
        long.TryParse(text, NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var id) && text.Trim().Length == 16
            ? id
            : throw new CommandException(ExitCode.Usage, "A report's id has 16 hex digits. To search by player, use --about or --by.");

    private static async Task<ReportWithChat> ReadAsync(NpgsqlDataSource database, WorldLookup world, long id, CancellationToken token)
    {
        if (await database.ReadRowsAsync(ReportsSql.ById, [id], StoredReport.Read, token) is not [var report])
            throw new CommandException(ExitCode.Refused, $"There is no report {id:x16}. It may have expired.");

        var lines = await database.ReadRowsAsync(ReportsSql.Lines, [id], StoredChatLine.Read, token);
        var names = await world.PlayerNamesAsync([report.Reporter, report.Reported, .. lines.Select(line => line.Speaker)], token);
        return new(Entry(report, names), lines.ConvertAll(line => new ReportedLine(line.At, Name(line.Speaker, names), line.Text)));
    }

    private static ReportEntry Entry(StoredReport report, Dictionary<long, string> names) =>
        new($"{report.Id:x16}", report.At, Name(report.Reporter, names), Name(report.Reported, names), report.Reason);

    private static string Name(long player, Dictionary<long, string> names) => names.GetValueOrDefault(player) ?? $"{player:x16}";

    private static Table Table(IReadOnlyList<ReportEntry> reports)
    {
        var table = Cells.New("Id", "Time (UTC)", "By", "About", "Reason");
        foreach (var one in reports)
        {
            table.AddRow(
                Cells.Word(one.Id), Time(one.At), Cells.Word(one.By), Cells.Word(one.About), Cells.Sentence(one.Reason, Color.Default));
        }

        return table;
    }

    private static Rows Details(ReportWithChat shown)
    {
        var chat = Cells.New("Time (UTC)", "Speaker", "Chat that the reporter received");
        foreach (var line in shown.Chat)
        {
            var color = line.Speaker == shown.Report.About ? Color.Yellow : Color.Default;
            chat.AddRow(Time(line.At), Cells.Word(line.Speaker, color: color), Cells.Sentence(line.Text, color));
        }

        return new Rows(Table([shown.Report]), chat);
    }

    private static Text Time(DateTime at) => Cells.Word(at.ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture));
}

internal sealed record ReportEntry(string Id, DateTime At, string By, string About, string Reason);

internal sealed record ReportWithChat(ReportEntry Report, IReadOnlyList<ReportedLine> Chat);

internal sealed record ReportedLine(DateTime At, string Speaker, string Text);
