using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Engine;

namespace PlanetarySurvival.Native.Tests;

public sealed class ReportTests
{
    [Fact]
    public void A_report_reaches_the_server_and_its_outcome_is_an_event()
    {
        using var scene = new Scene();
        scene.Play();
        var (report, answer) = (default(PlayerReport), new byte[ReportAnswer.Size]);

        Assert.True(scene.Client.Report(77, "grüße"));
        Assert.False(scene.Client.Report(78));
        scene.RunUntil(() => scene.Server.Chat.Exists(message => PlayerReport.TryRead(message, out report)));
        new ReportAnswer(report.Request, Contracts.Protocol.ReportOutcome.TooMany).Write(answer);
        scene.Server.SendRaw(answer);

        var (ended, _, _) = scene.Await(EventKind.Report);
        Assert.Equal((77UL, "grüße"), (report.Player.Value, report.Reason));
        Assert.Equal((77UL, Engine.ReportOutcome.TooMany), (ended.Player, (Engine.ReportOutcome)ended.Value));
    }
}
