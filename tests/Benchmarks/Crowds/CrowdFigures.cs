using System.Globalization;
using PlanetarySurvival.Simulation.Tests.Crowds;

namespace PlanetarySurvival.Benchmarks.Crowds;

/// <summary>What players see in a crowd and what it costs, in one process without sockets.</summary>
internal static class CrowdFigures
{
    /// <summary>For the tick, the crowds take turns so many times. The median counts.</summary>
    private const int Rounds = 7;

    /// <summary>What congestion control settles at on a link of 64 kbit/s.</summary>
    private const int NarrowKilobits = 60;

    public static int Run()
    {
        Console.WriteLine("In one process, without sockets. Errors of heads are in cm.\n");
        Console.WriteLine($"{"",-40} kbit/s  shown  nearest: Hz  error  all: error    p99  vanish/s  rows/s");
        var crowd300 = Print("300", Crowd(300).Run());
        Print("300, shedding load", (Crowd(300) with { SnapshotInterval = 3 }).Run());
        var narrow = Print("100 at 64 kbit/s", (Crowd(100) with { LinkKilobits = NarrowKilobits }).Run());
        var crowd1000 = Print("1000", Crowd(1000).Run());
        Print("1000, budget of 116 kbit/s", (Crowd(1000) with { BudgetKilobits = 116 }).Run());
        var corner200 = Print("200 on a corner", (Crowd(200) with { IsOnCorner = true }).Run());
        var corner800 = Print("800 on a corner", (Crowd(800) with { IsOnCorner = true }).Run());

        var ticks = Enumerable.Range(0, Rounds)
            .Select(_ => (Large: Timed(Crowd(1000)).Run().TickMilliseconds, Small: Timed(Crowd(100)).Run().TickMilliseconds)).ToArray();
        Console.WriteLine();
        return Figure.Print(
        [
            new("300 players: the nearest five, Hz", crowd300.NearHertz, Min: 40),
            new("100 players at 64 kbit/s: the nearest five, Hz", narrow.NearHertz, Min: 20),
            new("1000 players: others shown", crowd1000.Shown, Min: 999),
            new("  kbit/s", crowd1000.Kilobits, Max: 256),
            new("  the tick, ms", Median(ticks.Select(round => round.Large))),
            new("  cost per player, over that with 100", Median(ticks.Select(round => round.Large / round.Small / 10)), Max: 1.5),
            new("on a corner: players who vanish", corner200.Vanishings + corner800.Vanishings, Max: 0),
            new("  rows per player with 800, over those with 200", corner800.Rows / corner200.Rows, Max: 1.5),
        ]);
    }

    private static CrowdTrial Crowd(int players) => new(players) { HasFarTier = true };

    private static CrowdTrial Timed(CrowdTrial trial) => trial with { Watchers = 1, Seconds = 1, TimedSeconds = 4 };

    private static double Median(IEnumerable<double> values) => values.Order().ElementAt(Rounds / 2);

    private static CrowdResult Print(string name, CrowdResult result)
    {
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"{name,-40}{result.Kilobits,7:0}{result.Shown,7:0}{result.NearHertz,13:0.0}{100 * result.NearMetres,7:0}" +
            $"{100 * result.Metres,12:0}{100 * result.MetresP99,7:0}{result.Vanishings,10:0.00}{result.Rows,8:0.00}"));
        return result;
    }
}
