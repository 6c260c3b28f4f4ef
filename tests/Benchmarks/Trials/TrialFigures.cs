using System.Globalization;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Trials;

/// <summary>
/// Kills or stops processes of a running mesh again and again while bots play, and prints how long it took until others acted, how long players stood still,
/// and what was lost.
/// </summary>
internal static class TrialFigures
{
    /// <summary>Exit code 0 if nothing was lost and every time has reached its goal.</summary>
    public static async Task<int> RunAsync(IReadOnlyList<Trial> trials, int rounds, int bots, int servers, string network = "good")
    {
        var run = await new FaultInjector(Console.WriteLine) { Network = network }.PlayAsync(Turn.InOrder(trials, rounds), bots, servers);
        return PrintTimes(run) & run.Promises.Print(Console.WriteLine) ? 0 : 1;
    }

    private static bool PrintTimes(FaultInjector.Run run)
    {
        // A pause belongs to the last hit before it ended.
        var pauses = run.Promises.Report.LongestGaps.ToLookup(
            pause => run.Hits.FindLast(hit => hit.At <= pause.From.AddMilliseconds(pause.Milliseconds)), pause => pause.Milliseconds);

        var border = run.Promises.Report.TransferMilliseconds;
        Console.WriteLine();
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture, $"gap between applied inputs at a transfer: p50 {border.P50:0} ms, p99 {border.P99:0} ms"));
        Console.WriteLine($"{"",-46}{"median",10}{"max",10}{"goal",14}");
        var reached = run.Promises.Report.LongestGaps.Count < Bots.Reports.Measurements.PausesMax;
        if (!reached)
            Console.WriteLine("The bots kept only their newest pauses: those of the earlier rounds are missing below.");
        foreach (var trial in run.Hits.GroupBy(hit => hit.Trial))
        {
            var acts = trial.Select(hit => hit.Milliseconds).ToArray();
            var stood = trial.Select(hit => pauses[hit].DefaultIfEmpty().Max()).ToArray();
            Console.WriteLine($"{trial.Key.Name}, {acts.Length} times");
            Console.WriteLine($"{"  recovery time, ms",-46}{Median(acts),10:0}{acts.Max(),10:0}{$"{trial.Key.MedianGoal}, {trial.Key.WorstGoal}",14}");
            Console.WriteLine($"{"  longest pause of any player, ms",-46}{Median(stood),10:0}{stood.Max(),10:0}{trial.Key.PauseGoal,14}");
            reached &= Median(acts) <= trial.Key.MedianGoal && acts.Max() <= trial.Key.WorstGoal && stood.Max() <= trial.Key.PauseGoal;
        }

        Console.WriteLine($"{"live servers wrongly declared dead",-56}{run.FalseAlarms,10}{0,14}");
        return reached && run.FalseAlarms == 0;
    }

    private static double Median(double[] values) => values.Order().ElementAt(values.Length / 2);
}
