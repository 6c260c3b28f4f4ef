using System.Diagnostics;

namespace PlanetarySurvival.Benchmarks.Comparing;

/// <summary>
/// Runs a benchmark in the baseline's checkout and in this one, and compares the costs that they print. Each build runs its own benchmark
/// program, and so its own AppHost, servers, bots, SDK and game.
/// </summary>
internal static class Comparison
{
    /// <summary>The cores' speed drifts within minutes, so a cost has grown only if it has in so many rounds in a row.</summary>
    private const int RoundsMax = 3;

    private const string Project = "tests/Benchmarks";

    /// <summary>Returns the exit code: 1 if this build has lost data, or if a cost has grown by more than its noise.</summary>
    public static async Task<int> RunAsync(string[] benchmark, string checkout)
    {
        if (Baseline.Of(benchmark, Path.GetFullPath(checkout)) is not var (theirCommand, costs))
        {
            Console.Error.WriteLine($"'{string.Join(' ', benchmark)}' has no costs to compare. './build bench' lists the benchmarks.");
            return 1;
        }

        if (!Checkout.HasBuilt(checkout, [Project]))
            return 1;

        if (benchmark.Contains("native"))
            Baseline.LinkOwnNativeLibrary(checkout);

        HashSet<string>? grown = null;
        for (var round = 1; round <= RoundsMax && grown is not { Count: 0 }; round++)
        {
            // The baseline's exit code says nothing, because it also fails for a missed goal.
            var theirs = await RunInAsync(checkout, theirCommand, $"Round {round}, the baseline");
            var ours = await RunInAsync(Testing.SourceRoot.Find(), benchmark, $"Round {round}, this build");
            if (ours.ExitCode != 0)
                return 1;

            var now = Compare(costs, theirs.Output, ours.Output);
            grown = [.. now.Intersect(grown ?? now)];
        }

        Console.WriteLine(grown!.Count == 0 ? "\nNo cost has grown." : $"\nGrown in each of {RoundsMax} rounds: {string.Join("; ", grown)}");
        return grown.Count == 0 ? 0 : 1;
    }

    private static async Task<(string Output, int ExitCode)> RunInAsync(string checkout, string[] arguments, string title)
    {
        Console.WriteLine($"\n== {title}: {string.Join(' ', arguments)}");
        var start = new ProcessStartInfo(Checkout.ProgramOf(checkout, Project), arguments) { WorkingDirectory = checkout, RedirectStandardOutput = true };
        using var process = Process.Start(start)!;
        var lines = new List<string>();
        while (await process.StandardOutput.ReadLineAsync() is { } line)
        {
            Console.WriteLine(line);
            lines.Add(line);
        }

        await process.WaitForExitAsync();
        return (string.Join('\n', lines), process.ExitCode);
    }

    // Returns the names of the costs that have grown.
    private static HashSet<string> Compare(Cost[] costs, string theirs, string ours)
    {
        Console.WriteLine($"\n{"cost",-76}{"baseline",10}{"now",10}  noise");
        var grown = new HashSet<string>();
        foreach (var cost in costs)
        {
            var (before, now) = (cost.In(theirs), cost.In(ours));
            if (before.Count == 0 || !before.Keys.All(now.ContainsKey))
                throw new InvalidOperationException($"{(before.Count == 0 ? "The baseline" : "This build")} has not printed '{cost.Name}'.");

            foreach (var (name, value) in before)
            {
                var hasGrown = cost.HasGrown(value, now[name]);
                Console.WriteLine($"{name,-76}{Figure.Text(value),10}{Figure.Text(now[name]),10}  {cost.Noise}{(hasGrown ? "  GROWN" : "")}");
                if (hasGrown)
                    grown.Add(name);
            }
        }

        return grown;
    }
}
