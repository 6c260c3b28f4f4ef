using System.Globalization;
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
        return Print(report) ? 0 : 1;
    }

    private static bool Print(CrowdReport r)
    {
        var isLoopback = r.Network == new Client.Links.NetworkConditions().ToString();
        Goal[] goals =
        [
            new("players connected at the end", r.Players, r.Bots, AtLeast: true),
            new("disconnects", r.Disconnects, 0),
            new("inputs lost", r.Inputs.Lost + r.Inputs.SafeBroken, 0),
            new("input age in its snapshot, p99, ticks", r.Age.Ticks.P99, isLoopback ? 2 : null),
            new("prediction correction, p99, m", r.CorrectionMetres.P99, 0.05),
            new("remote head error, p99, m", r.Others.HeadMetres.P99, null),
            new("remote hand error, p99, m", r.Others.HandMetres.P99, null),
        ];

        Console.WriteLine($"{"",-46}{"measured",10}{"goal",10}");
        foreach (var goal in goals)
            Console.WriteLine($"{goal.What,-46}{Text(goal.Reached),10}{(goal.Bound is { } bound ? Text(bound) : "-"),10}{(goal.IsReached ? "" : "  missed")}");
        return goals.All(goal => goal.IsReached);
    }

    private static string Text(double number) => number.ToString("0.###", CultureInfo.InvariantCulture);

    private sealed record Goal(string What, double Reached, double? Bound, bool AtLeast = false)
    {
        public bool IsReached => Bound is not { } bound || (AtLeast ? Reached >= bound : Reached <= bound);
    }
}
