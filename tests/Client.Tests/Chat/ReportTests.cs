using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Tests.Chat;

public sealed class ReportTests : IDisposable
{
    private static readonly PlayerId Ben = new(77);

    private readonly Stage _stage = new();
    private readonly List<ReportResult> _results = [];

    public void Dispose() => _stage.Dispose();

    [Fact]
    public async Task A_report_is_repeated_through_an_outage_and_to_the_next_server_and_ends_once()
    {
        var (first, second) = (await ReportAsync(), _stage.Server("game-server-1"));
        Assert.False(_stage.Client.Report(Ben));
        var report = Reports(first)[0];
        Answer(first, report.Request + 1, ReportOutcome.TooMany);
        Answer(first, report.Request, ReportOutcome.Unavailable);
        first.Offer(second);
        _stage.RunUntil(() => second.Peer is not null);
        var player = first.Acting!.Copy();
        player.PlayerEpoch++;
        first.Acting = null;
        second.TakeOver(player);

        _stage.RunUntil(() => Reports(second).Count > 0);
        Answer(second, report.Request, ReportOutcome.Stored);
        Answer(second, report.Request, ReportOutcome.Stored);
        _stage.RunUntil(() => _results.Count > 0);
        _stage.Run(30);

        Assert.Equal(new PlayerReport(report.Request, Ben, "rude"), Reports(second)[0]);
        Assert.Equal([new ReportResult(Ben, ReportOutcome.Stored)], _results);
        Assert.True(_stage.Client.Report(Ben));
    }

    [Theory]
    [InlineData(ReportOutcome.NoAnswer)]
    [InlineData(ReportOutcome.Unavailable)]
    public async Task Without_a_final_answer_a_report_times_out_and_the_player_plays_on(ReportOutcome outcome)
    {
        var server = await ReportAsync();
        if (outcome != ReportOutcome.NoAnswer)
            Answer(server, Reports(server)[0].Request, outcome);

        _stage.Run(21 * ProtocolLimits.TickRate);

        Assert.Equal([new ReportResult(Ben, outcome)], _results);
        Assert.Equal(ClientState.Playing, _stage.Client.State);
    }

    [Fact]
    public async Task Leaving_ends_an_open_report()
    {
        await ReportAsync();
        Assert.Throws<ArgumentException>(() => _stage.Client.Report(Ben, new string('ü', 101)));

        _stage.Client.Leave();
        _stage.RunUntil(() => _stage.Client.State == ClientState.Left);

        Assert.Equal([new ReportResult(Ben, ReportOutcome.NoAnswer)], _results);
        Assert.False(_stage.Client.Report(Ben));
    }

    private static List<PlayerReport> Reports(TestGameServer server) =>
        [.. server.Chat.SelectMany(message => PlayerReport.TryRead(message, out var report) ? [report] : Array.Empty<PlayerReport>())];

    private static void Answer(TestGameServer server, ulong request, ReportOutcome outcome)
    {
        var message = new byte[ReportAnswer.Size];
        new ReportAnswer(request, outcome).Write(message);
        server.SendRaw(message);
    }

    private async Task<TestGameServer> ReportAsync()
    {
        var server = await _stage.PlayAsync();
        _stage.Client.ReportAnswered += _results.Add;
        Assert.True(_stage.Client.Report(Ben, "rude"));
        _stage.RunUntil(() => Reports(server).Count > 0);
        return server;
    }
}
