using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Chat;

/// <summary>Adds the evidence to reports, and has them stored. The database enforces the daily limit and drops repetitions.</summary>
internal sealed class PlayerReports(TickContext context, HeardLines heard)
{
    /// <summary>After an arrival, the lines from the previous server need this long at most, unless that server is in trouble.</summary>
    private const uint ArrivalTicks = 2 * ProtocolLimits.TickRate;

    /// <summary>A connection causes at most one transaction a second. Its newest report waits, and replaces any earlier one.</summary>
    private const uint TicksPerReport = ProtocolLimits.TickRate;

    public void Step(Client client)
    {
        var chat = client.Chat;
        if (chat.ArrivedTick is not { } arrived)
            chat.Report = null;
        else if (chat.Report is { } report && context.Tick - arrived >= ArrivalTicks && context.Tick >= chat.NextReportTick)
            Submit(client, report);
    }

    public void Answer(Client client, in ReportAnswer answer) =>
        context.Output.CommitClient(client.Connection, answer.Write(context.Output.Reserve(ReportAnswer.Size)), Delivery.Reliable);

    private void Submit(Client client, in PlayerReport report)
    {
        client.Chat.Report = null;
        client.Chat.NextReportTick = context.Tick + TicksPerReport;
        var cleaned = report with { Reason = PlayerText.Clean(report.Reason) };
        if (report.Player == client.Id)
            Answer(client, new ReportAnswer(report.Request, ReportOutcome.OwnPlayer));
        else
            context.Output.Requests.Add(new StoreReport(client.Id, cleaned, heard.ForReport(client.Id, report.Player)));
    }
}
