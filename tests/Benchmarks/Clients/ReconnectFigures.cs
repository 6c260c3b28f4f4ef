using System.Diagnostics;
using PlanetarySurvival.Bots.Light;
using PlanetarySurvival.Bots.Pacing;
using PlanetarySurvival.Client;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Clients;

/// <summary>
/// How long a crowd takes to return after gateway, coordinators and game servers were killed. All ask for a ticket at once, with the tokens that they had.
/// Each leaves at its first snapshot, because two cores cannot keep a thousand playing.
/// </summary>
internal static class ReconnectFigures
{
    private const int Servers = 3;
    private const int StepsPerSecond = 20;
    private const int GoalSeconds = 60;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    public static async Task<int> RunAsync(int players)
    {
        Environment.SetEnvironmentVariable("Simulation__PlayersPerServerMax", $"{players}");
        await using var mesh = await RunningMesh.StartAsync(Servers);
        using var gateway = new GatewayClient(mesh.App.GetEndpoint("gateway", "http"));
        var logins = new PlayerLogin[players];
        await Parallel.ForAsync(0, players, new ParallelOptions { MaxDegreeOfParallelism = 2 }, async (i, cancellation) =>
        {
            var (name, password) = ($"bot-{i}", $"bot-{i} comes back");
            await gateway.CreateAccountAsync(name, password, cancellation);
            await (logins[i] = new PlayerLogin(gateway, name, password)).LogInAsync(cancellation);
        });
        Print("first visit", await Task.Run(() => Visit(logins)), players);

        string[] services =
            ["gateway", .. Enumerable.Range(0, 3).Select(MeshMap.CoordinatorName), .. Enumerable.Range(0, Servers).Select(i => $"game-server-{i}")];
        await Task.WhenAll(services.Select(service => mesh.UntilReplacedAsync(service, mesh.Signal(service, "KILL"), Patience)));
        var seconds = await Task.Run(() => Visit(logins));
        Print("after the processes were started again", seconds, players);
        return seconds.Count == players && seconds[^1] <= GoalSeconds ? 0 : 1;
    }

    private static void Print(string what, List<double> seconds, int players)
    {
        Console.WriteLine($"{what}: {seconds.Count} of {players} got in");
        if (seconds is [var first, .., var last])
            Console.WriteLine(FormattableString.Invariant($"  first / median / last: {first:0.0} / {seconds[seconds.Count / 2]:0.0} / {last:0.0} s"));
    }

    // The seconds until each player's first snapshot, ascending.
    private static List<double> Visit(PlayerLogin[] logins)
    {
        var (since, pacer, seconds) = (Stopwatch.StartNew(), new TickPacer(StepsPerSecond), new List<double>());
        var bots = logins.Select((login, i) => new LightBot(login, new GameClientOptions(), new Orbit(0, 1), i)).ToList();
        var waiting = bots.ToHashSet();
        for (; since.Elapsed < Patience && (waiting.Count > 0 || !bots.TrueForAll(bot => bot.IsGone)); pacer.Wait())
        {
            foreach (var bot in bots.Where(bot => waiting.Contains(bot) || !bot.IsGone))
            {
                bot.Step(since.Elapsed);
                if (bot.Snapshots == 0 || !waiting.Remove(bot))
                    continue;

                seconds.Add(since.Elapsed.TotalSeconds);
                bot.Leave();
            }
        }

        bots.ForEach(bot => bot.Dispose());
        return seconds;
    }
}
