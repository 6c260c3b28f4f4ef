using PlanetarySurvival.Integration.Tests.Crashes;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Benchmarks.Entrance;

/// <summary>The time until a crowd plays whose members have logged in, and then ask for tickets at the same moment.</summary>
internal static class Arrival
{
    /// <summary>So many play first, because a mesh that still compiles fills the cores and rightly admits nobody.</summary>
    private const int EarlierPlayers = 60;

    private const int Rounds = 3;

    /// <summary>The meshes run one after the other, because the crowd needs all the cores that it can get.</summary>
    public static async Task<int> RunAsync(string checkout, int players)
    {
        if (!Checkout.HasBuilt(checkout, Checkout.Services))
            return 1;

        var old = await MeasureAsync("old", await Checkout.StartAsync(checkout, servers: 3), players);
        var current = await MeasureAsync("new", await RunningMesh.StartAsync(), players);
        return Figure.Print([new($"time until {players} play, over the old build's", current / old, Max: 0.5)]);
    }

    private static async Task<double> MeasureAsync(string build, RunningMesh mesh, int players)
    {
        await using (mesh)
        {
            using (var earlier = mesh.Begin(bots: 1, "good", seconds: 5, Options(EarlierPlayers)))
                await earlier.ReportAsync();

            var rounds = new List<double>();
            while (rounds.Count < Rounds)
                rounds.Add(await ArriveAsync(build, mesh, players));
            return rounds.Order().ElementAt(Rounds / 2);
        }
    }

    private static string[] Options(int players) => ["--light", $"{players - 1}", "--together", "--relay", "0", "--behaviours", "wander=1"];

    private static async Task<double> ArriveAsync(string build, RunningMesh mesh, int players)
    {
        await Wait.UntilAsync(async () => (await mesh.PlayersByServerAsync()).All(server => server.Players == 0), "the mesh is empty");
        using var crowd = mesh.Begin(bots: 1, "good", more: Options(players));
        if (!await mesh.UntilPlayingAsync(players, Wait.Limit))
            throw new TimeoutException($"The {build} build has not admitted {players} players. This machine may be too slow for so many.");

        // The mesh counts a player before its client has heard of that.
        await Task.Delay(TimeSpan.FromSeconds(3));
        crowd.End();
        var seconds = (await crowd.ReportAsync()).SecondsUntilAllPlay ?? throw new InvalidOperationException("Not all bots have played.");
        Console.WriteLine(FormattableString.Invariant($"{build}: all play after {seconds:0.0} s"));
        return seconds;
    }
}
