using System.Text.Json;
using PlanetarySurvival.Bots.Behaviours;
using PlanetarySurvival.Bots.Crowds;
using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Tests.Crowds;

[Trait("Tier", "2")]
public sealed class CrowdTests
{
    [Fact]
    public async Task A_crowd_plays_its_time_says_goodbye_and_writes_what_it_saw()
    {
        using var gateway = new TestGateway(Stage.Player);
        using var server = new TestGameServer("game-server-0", Stage.Player) { Begin = () => TestGameServer.AtSpawn(Stage.Player) };
        gateway.Target = server;
        using var end = new CancellationTokenSource();
        var ticking = TickAsync(server, end.Token);
        var folder = Directory.CreateTempSubdirectory("crowd-");
        try
        {
            var report = new FileInfo(Path.Combine(folder.FullName, "deep", "report.json"));
            var code = await Crowd.RunAsync(new CrowdOptions
            {
                Gateway = gateway.Address,
                Count = 1,
                Duration = TimeSpan.FromSeconds(2),
                Report = report,
            });

            Assert.Equal(0, code);
            Assert.True(server.LeaveSeen);
            using var json = JsonDocument.Parse(await File.ReadAllTextAsync(report.FullName, TestContext.Current.CancellationToken));
            Assert.Equal(1, json.RootElement.GetProperty("players").GetInt32());
            Assert.Equal(0, json.RootElement.GetProperty("disconnects").GetInt32());
            Assert.InRange(json.RootElement.GetProperty("inputs").GetProperty("applied").GetInt64(), 30, 30 * ProtocolLimits.TickRate);
            Assert.Equal("bot-1", json.RootElement.GetProperty("eachPlayer")[0].GetProperty("name").GetString());
        }
        finally
        {
            await end.CancelAsync();
            await ticking;
            folder.Delete(recursive: true);
        }
    }

    [Fact]
    public async Task A_bot_that_logs_out_and_in_reports_what_it_does_not_get_back()
    {
        using var gateway = new TestGateway(Stage.Player);
        var logins = 0u;
        using var server = new TestGameServer("game-server-0", Stage.Player) { ForgetsWhoLeaves = true, Begin = Row };
        gateway.Target = server;
        using var end = new CancellationTokenSource();
        var ticking = TickAsync(server, end.Token);
        var file = new FileInfo(Path.GetTempFileName());
        try
        {
            await Crowd.RunAsync(new CrowdOptions
            {
                Gateway = gateway.Address,
                Count = 1,
                Behaviours = BehaviourMix.Parse("cross"),
                RelogEvery = TimeSpan.FromSeconds(0.3),
                Duration = TimeSpan.FromSeconds(1),
                Report = file,
            });

            var report = CrowdReport.Load(file);
            Assert.Equal((1, 0, 0), (report.Players, report.Disconnects, report.Failures));
            Assert.True(report.Relogs > 0 && report.Inputs.SafeBroken > 0, $"{report.Relogs} relogs, {report.Inputs}");
            Assert.Equal((report.Relogs, 0), (report.Items.Lost, report.Items.Doubled));
        }
        finally
        {
            await end.CancelAsync();
            await ticking;
            file.Delete();
        }

        // Each login finds one unit less.
        TestPlayer Row()
        {
            var player = TestGameServer.AtSpawn(Stage.Player);
            player.PlayerEpoch = ++logins;
            player.Inventory[0] = 1000 - logins;
            return player;
        }
    }

    private static Task TickAsync(TestGameServer server, CancellationToken end) => Task.Factory.StartNew(
        () =>
        {
            while (!end.IsCancellationRequested)
            {
                server.Tick();
                Thread.Sleep(10);
            }
        },
        CancellationToken.None,
        TaskCreationOptions.LongRunning,
        TaskScheduler.Default);
}
