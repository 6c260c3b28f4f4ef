using System.Diagnostics;
using PlanetarySurvival.Integration.Tests.Crashes;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Benchmarks.Entrance;

/// <summary>The time from the first player of a crowd until the gateway reports that all of it plays.</summary>
internal static class Arrival
{
    private const int Players = 300;

    public static async Task<Figure> CompareAsync(RunningMesh old, RunningMesh current)
    {
        var seconds = await MeasureAsync("new", current);
        return new($"time until {Players} play, over the old build's", seconds / await MeasureAsync("old", old), Max: 0.5);
    }

    private static async Task<double> MeasureAsync(string build, RunningMesh mesh)
    {
        await Wait.UntilAsync(async () => (await mesh.PlayersByServerAsync()).All(server => server.Players == 0), "the mesh is empty");
        using var crowd = mesh.Begin(bots: 1, "good", more: ["--light", $"{Players - 1}", "--relay", "0", "--behaviours", "wander=1"]);
        var since = new Stopwatch();
        var counts = new SortedDictionary<int, int>();
        await Wait.UntilAsync(
            async () =>
            {
                await Task.Delay(100);
                var playing = (await mesh.PlayersByServerAsync()).Sum(server => server.Players);
                if (playing > 0)
                    since.Start();
                counts[(int)since.Elapsed.TotalSeconds] = playing;
                return playing >= Players;
            },
            "the whole crowd plays");

        var seconds = since.Elapsed.TotalSeconds;
        var progress = string.Join(' ', counts.Values);
        Console.WriteLine(FormattableString.Invariant($"{build}: all play after {seconds:0.0} s; after each second: {progress}"));
        crowd.End();
        await crowd.ReportAsync();
        return seconds;
    }
}
