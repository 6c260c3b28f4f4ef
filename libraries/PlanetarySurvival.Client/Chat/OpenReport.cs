using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Chat;

/// <summary>
/// The report that awaits its answer. It is repeated to whichever server is the primary, so it survives a change of servers and a short
/// outage of the database.
/// </summary>
internal sealed class OpenReport(SendToPrimary send)
{
    private static readonly TimeSpan RepeatAfter = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan GiveUpAfter = TimeSpan.FromSeconds(20);

    private PlayerReport? _report;
    private ReportOutcome _outcome;
    private TimeSpan _sendAt;
    private TimeSpan _giveUpAt;

    private bool IsFinal => _outcome is not (ReportOutcome.NoAnswer or ReportOutcome.Unavailable);

    /// <summary>False if another report is still open.</summary>
    public bool TryBegin(PlayerId player, string reason, TimeSpan now)
    {
        if (_report is not null)
            return false;

        _report = new PlayerReport((ulong)Random.Shared.NextInt64(), player, reason);
        _outcome = ReportOutcome.NoAnswer;
        _sendAt = now;
        _giveUpAt = now + GiveUpAfter;
        Send(now);
        return true;
    }

    public void Send(TimeSpan now)
    {
        if (_report is not { } report || IsFinal || now < _sendAt)
            return;

        _sendAt = now + RepeatAfter;
        Span<byte> message = stackalloc byte[PlayerReport.SizeMax];
        send(message[..report.Write(message)]);
    }

    /// <summary>Takes an answer from any server.</summary>
    public void Answer(in ReportAnswer answer)
    {
        if (answer.Request == _report?.Request && !IsFinal)
            _outcome = answer.Outcome;
    }

    public bool TryTakeResult(TimeSpan now, bool hasLeft, out ReportResult result)
    {
        result = new ReportResult(_report?.Player ?? default, _outcome);
        if (_report is null || !(IsFinal || hasLeft || now >= _giveUpAt))
            return false;

        _report = null;
        return true;
    }
}
