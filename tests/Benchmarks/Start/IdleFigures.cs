using System.Globalization;

namespace PlanetarySurvival.Benchmarks.Start;

/// <summary>The CPU time of a mesh in which nobody plays, shortly after its start. It can alternate with another checkout to compare.</summary>
internal static class IdleFigures
{
    private const string AppHost = "PlanetarySurvival.AppHost";
    private const int Rounds = 3;

    private static readonly TimeSpan AfterStart = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Measured = TimeSpan.FromSeconds(15);

    public static async Task<int> RunAsync(string[] others)
    {
        string[] checkouts = [.. others.Prepend(".").Select(Path.GetFullPath)];
        if (checkouts.FirstOrDefault(checkout => !File.Exists(ExecutableOf(checkout))) is { } unbuilt)
        {
            Console.Error.WriteLine($"{unbuilt} has no Release build of the AppHost. Run ./build bench there first.");
            return 1;
        }

        var sums = new double[checkouts.Length];
        for (var round = 0; round < Rounds; round++)
        {
            foreach (var (index, checkout) in checkouts.Index())
                sums[index] += await MeasureAsync(checkout);
        }

        foreach (var (sum, checkout) in sums.Zip(checkouts))
            Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"mean {sum / Rounds:0.000} cores, ratio {sums[0] / sum:0.00}: {checkout}"));
        return 0;
    }

    private static string ExecutableOf(string checkout) => Path.Combine(checkout, AppHost, "bin", "Release", "net10.0", AppHost);

    private static async Task<double> MeasureAsync(string checkout)
    {
        await using var run = new LocalRun(ExecutableOf(checkout), "--bots", "0");
        await run.UntilReadyAsync();
        await Task.Delay(AfterStart);
        var (servers, coordinators) = (Spent("GameServer"), Spent("MeshCoordinator"));
        await Task.Delay(Measured);
        (servers, coordinators) = (Spent("GameServer") - servers, Spent("MeshCoordinator") - coordinators);
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"game servers {servers:0.000}, coordinators {coordinators:0.000}: {checkout}"));
        return servers + coordinators;

        double Spent(string program) => LocalRun.Processes(checkout, program).Sum(process => process.TotalProcessorTime / Measured);
    }
}
