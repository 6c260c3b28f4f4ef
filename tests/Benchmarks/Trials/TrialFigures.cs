using System.Globalization;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Trials;

/// <summary>
/// Kills or stops processes of a running mesh again and again while bots play, and prints how long it took until others acted, how long players stood still,
/// and what was lost.
/// </summary>
internal static class TrialFigures
{
    public static async Task<int> RunAsync(IReadOnlyList<Trial> trials, int rounds, int bots, int servers, string network = "good")
    {
        var run = await new FaultInjector(Console.WriteLine) { Network = network }.PlayAsync(Turn.InOrder(trials, rounds), bots, servers);
        PrintTimes(run);
        return Figure.Print([Losses(run.Promises), new("live servers wrongly declared dead", run.FalseAlarms, Max: 0)]);
    }

    /// <summary>Prints what has become of the acknowledged data. That of a bot which has not come back counts as lost.</summary>
    public static Figure Losses(Promises promises) => Figure.Loss("runs that lost or doubled data", promises.Print(Console.WriteLine) ? 0 : 1);

    private static void PrintTimes(FaultInjector.Run run)
    {
        // A pause belongs to the last hit before it ended.
        var pauses = run.Promises.Report.LongestGaps.ToLookup(
            pause => run.Hits.FindLast(hit => hit.At <= pause.From.AddMilliseconds(pause.Milliseconds)), pause => pause.Milliseconds);

        var border = run.Promises.Report.TransferMilliseconds;
        Console.WriteLine();
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture, $"gap between applied inputs at a transfer: p50 {border.P50:0} ms, p99 {border.P99:0} ms"));
        Console.WriteLine($"{"",-46}{"median",10}{"max",10}{"goal",14}");
        if (run.Promises.Report.LongestGaps.Count >= Bots.Reports.Measurements.PausesMax)
            Console.WriteLine("The bots kept only their newest pauses: those of the earlier rounds are missing below.");
        foreach (var trial in run.Hits.GroupBy(hit => hit.Trial))
        {
            var acts = trial.Select(hit => hit.Milliseconds).ToArray();
            var stood = trial.Select(hit => pauses[hit].DefaultIfEmpty().Max()).ToArray();
            Console.WriteLine($"{trial.Key.Name}, {acts.Length} times");
            Row("recovery time, ms", acts, $"{trial.Key.MedianGoal}, {trial.Key.WorstGoal}",
                isMet: Median(acts) <= trial.Key.MedianGoal && acts.Max() <= trial.Key.WorstGoal);
            Row("longest pause of any player, ms", stood, $"{trial.Key.PauseGoal}", isMet: stood.Max() <= trial.Key.PauseGoal);
        }
    }

    private static void Row(string name, double[] values, string goal, bool isMet) =>
        Console.WriteLine($"  {name,-44}{Median(values),10:0}{values.Max(),10:0}{goal,14}{(isMet ? "" : ", missed")}");

    private static double Median(double[] values) => values.Order().ElementAt(values.Length / 2);
}
