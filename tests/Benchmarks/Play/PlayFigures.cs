using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Play;

/// <summary>
/// What players feel: starts the whole application, lets a crowd play for a while behind a network, and prints the goals beside what was reached.
/// </summary>
internal static class PlayFigures
{
    public static async Task<int> RunAsync(int bots, string network, int seconds, int amongLight = 0)
    {
        CrowdReport report;
        await using (var mesh = await RunningMesh.StartAsync())
        {
            string[] gathering = amongLight > 0 ? ["--light", $"{amongLight}", "--gather", "0", "--game", "Survival", "--relay", "0"] : [];
            using var crowd = mesh.Begin(bots, network, seconds, gathering);
            report = await crowd.ReportAsync();
        }

        foreach (var line in CrowdTable.Lines(report, []))
            Console.WriteLine(line);
        Console.WriteLine();
        var isLoopback = report.Network == new Client.Links.NetworkConditions().ToString();
        return Figure.Print(
        [
            new("players connected at the end", report.Players, Min: report.Bots),
            new("disconnects", report.Disconnects, Max: 0),
            Figure.Loss("inputs lost", report.Inputs.Lost + report.Inputs.SafeBroken),
            new("input age in its snapshot, p99, ticks", report.Age.Ticks.P99, Max: isLoopback ? 2 : double.MaxValue),
            new("prediction correction, p99, m", report.CorrectionMetres.P99, Max: 0.05),
            new("remote head error, p99, m", report.Others.HeadMetres.P99),
            new("remote hand error, p99, m", report.Others.HandMetres.P99),
        ]);
    }
}
