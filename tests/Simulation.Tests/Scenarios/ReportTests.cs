using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Directing;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

public class ReportTests
{
    private const int Second = ProtocolLimits.TickRate;

    private readonly Scenario _mesh = new(servers: 3, seed: 31) { LinkTicksMax = 6 };
    private readonly ScriptedPlayer _ada;
    private readonly ScriptedPlayer _ben;
    private readonly ScriptedPlayer _cleo;

    public ReportTests()
    {
        _ada = _mesh.Join(1);
        _ben = _mesh.Join(2);
        _cleo = _mesh.Join(3);
    }

    [Fact]
    public void A_report_has_the_lines_that_the_reporter_received_also_of_a_player_who_has_left()
    {
        _mesh.Directives = new Directives { Blocked = new[] { _cleo.Id }.ToLookup(_ => _ada.Id) };
        _mesh.Run(3 * Second);
        Say(_ben, "you\u2028fool");
        Say(_cleo, "blocked");
        Say(_ada, "stop");
        _ben.Leave();
        _mesh.Run(Second);

        Assert.Equal(ReportOutcome.Stored, Report(_ben.Id, "rude\n\0"));

        var stored = Assert.Single(_mesh.Database.Reports);
        Assert.Equal((_ada.Id, _ben.Id, "rude  "), (stored.Reporter, stored.Report.Player, stored.Report.Reason));
        Assert.Equal([(_ben.Id, "you fool"), (_ada.Id, "stop")], stored.Lines.Select(line => (line.Speaker, line.Text)));
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(false, false)]
    [Trait("Tier", "2")]
    public void The_lines_follow_the_reporter_from_server_to_server_and_each_is_kept_once(bool walks, bool isNumbered)
    {
        if (isNumbered)
            _ada.UseSdkChat();
        _mesh.Run(3 * Second);
        Say(_ben, "long ago");
        _mesh.Run(10 * Second);
        Say(_ben, "just now");

        for (var moves = 1; moves <= 3; moves++)
        {
            ChangeServer(walks);
            Assert.Equal(ReportOutcome.Stored, Report(_ben.Id));
            Assert.Equal(["long ago", "just now"], _mesh.Database.Reports[^1].Lines.Select(line => line.Text));
        }
    }

    [Fact]
    public void Lines_that_arrive_after_the_player_has_moved_on_are_passed_on_but_not_in_a_circle()
    {
        _mesh.Run(3 * Second);
        var node = _mesh.Servers["game-server-0"];
        var heard = new HeardLines(node.Simulation.Context, node.Simulation.Players);
        var absent = new PlayerId(9);
        heard.Add(absent, new NumberedLine(1, 1, new ChatLine(_ben.Id, "Ben", "late")));
        heard.Follow(absent, "game-server-1");
        var frame = Assert.Single(Sent(heard));

        var next = new HeardLines(node.Simulation.Context, node.Simulation.Players);
        var frames = new FrameRouter();
        next.Register(frames);
        next.Follow(absent, "game-server-1");
        Assert.Empty(Sent(next));
        frames.Receive("game-server-1", frame);
        Assert.Equal(frame, Assert.Single(Sent(next)));
        frames.Receive("game-server-1", frame);
        Assert.Empty(Sent(next));

        byte[][] Sent(HeardLines lines)
        {
            node.Simulation.Output.Clear();
            lines.Step();
            return [.. node.Simulation.Output.Entries.Select(entry => node.Simulation.Output.Bytes(entry).ToArray())];
        }
    }

    [Fact]
    public void No_flood_takes_a_line_from_a_report_before_its_ten_minutes_are_over()
    {
        _mesh.Run(1);
        var world = _mesh.Servers["game-server-0"].Simulation;
        var heard = new HeardLines(world.Context, world.Players);
        var number = 0u;
        Hear(_ben.Id, lines: 1215);
        Assert.Equal(1215, heard.ForReport(_ada.Id, _ben.Id).Length);

        // Cleo speaks once, and a crowd then fills the buffer many times.
        Hear(_cleo.Id, lines: 1);
        for (var speaker = 100ul; speaker < 140; speaker++)
            Hear(new PlayerId(speaker), lines: 500);

        var report = heard.ForReport(_ada.Id, _cleo.Id);
        Assert.Equal((1216u, 1 + HeardLines.ContextLines, number), (report[0].Number, report.Length, report[^1].Number));
        Assert.InRange(heard.Of(_ada.Id).Count, 1000, HeardLines.LinesMax);
        world.Context.BeginTick(new(world.Context.Now, world.Context.Date + TimeSpan.FromMinutes(11)), StopPhase.Running);
        Assert.Empty(heard.Of(_ada.Id));

        void Hear(PlayerId speaker, int lines)
        {
            for (var i = 0; i < lines; i++)
                heard.Add(_ada.Id, new NumberedLine(1, ++number, new ChatLine(speaker, "Name", "more")));
        }
    }

    [Fact]
    public void The_reporter_learns_why_a_report_was_not_stored()
    {
        _mesh.Run(3 * Second);
        Assert.Equal(ReportOutcome.OwnPlayer, Report(_ada.Id));
        _mesh.Database.Answers = false;
        Assert.Equal(ReportOutcome.Unavailable, Report(_ben.Id));
        Assert.Empty(_mesh.Database.Reports);
    }

    [Fact]
    public void Ten_thousand_reports_cost_one_transaction_a_second()
    {
        _mesh.Run(3 * Second);
        var request = 0ul;
        _mesh.Run(500, () => Enumerable.Range(0, 20).ToList().ForEach(_ => _ada.Report(new PlayerReport(++request, _ben.Id, ""))));
        _mesh.RunUntil(() => _ada.ReportAnswers.Exists(answer => answer.Request == request));

        Assert.InRange(_mesh.Database.Reports.Count, 2, 8);
    }

    private void Say(ScriptedPlayer speaker, string text)
    {
        speaker.Say(text);
        _mesh.Run(30);
    }

    private ReportOutcome Report(PlayerId player, string reason = "")
    {
        _ada.ReportAnswers.Clear();
        _ada.Report(new PlayerReport(_mesh.Tick, player, reason));
        _mesh.RunUntil(() => _ada.ReportAnswers.Count > 0);
        return _ada.ReportAnswers[0].Outcome;
    }

    private void ChangeServer(bool walks)
    {
        var former = _ada.Server;
        var side = Math.Sign(WorldPosition.From(_ada.Last.Region.Origin, _ada.Last.Body.Position).X);
        if (walks)
            _ada.Behaviour = _ => new PlayerInput((sbyte)(-127 * side), 0, 0, 0, PlayerButtons.Run);
        else
            _mesh.Move(_ada.Last.Region);
        _mesh.RunUntil(() => _ada.Server is { } server && server != former);
        _mesh.Run(walks ? 10 : 0);
        _ada.Behaviour = _ => default;
    }
}
