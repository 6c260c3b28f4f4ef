using System.Globalization;
using System.Text.Json;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Trials;

/// <summary>Light bots cross between three servers every second or two, while the Raft leader is killed once a minute.</summary>
internal static class TransferFigures
{
    private const int SdkBots = 4;
    private const int LightBots = 44;

    /// <summary>Five ticks. Bots look for snapshots once per tick, so gaps are multiples of 11.1 ms.</summary>
    private const double GapMillisecondsGoal = 58;

    private static readonly TimeSpan BetweenKills = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    public static async Task<int> RunAsync(int transfers)
    {
        await using var mesh = await RunningMesh.StartAsync();
        using var crowd = mesh.Begin(SdkBots, "good", more: ["--light", $"{LightBots}", "--sprint", "--relay", "0", "--behaviours", "cross=3,fight=1"]);
        using var gateway = mesh.App.CreateHttpClient("gateway", "http");
        var coordinators = MeshMap.Coordinators(mesh.App, 3);
        var kills = 0;
        for (long done = 0; done < transfers; kills++)
        {
            await Task.Delay(BetweenKills);
            var before = done;
            done = JsonElement.Parse(await gateway.GetStringAsync("/v1/mesh")).GetProperty("transfers").GetInt64();
            if (done == before)
                throw new TimeoutException("No player was transferred for a minute.");

            var leader = (await MeshMap.UntilAsync(coordinators, map => map.IsSettled, Patience)).Self;
            await mesh.UntilReplacedAsync(leader, mesh.Signal(leader, "KILL"), Patience);
        }

        crowd.End();
        var report = await crowd.ReportAsync();
        var (light, gaps) = (report.Light!, report.Light!.TransferMilliseconds);
        var lost = report.Inputs.Lost + report.Inputs.SafeBroken + light.InputsLost + report.Items.Lost + report.Items.Doubled;
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"""

            {report.Transfers + light.Transfers} transfers in {report.Seconds:0} s, with {kills} leader kills
            gap between applied inputs at a transfer: p50 {gaps.P50:0} ms, p99 {gaps.P99:0} ms, worst {gaps.Max:0} ms
            {report.Disconnects + light.Disconnects} sessions lost, {lost} inputs or items lost or doubled
            """));
        return lost == 0 && gaps.P99 <= GapMillisecondsGoal ? 0 : 1;
    }
}
