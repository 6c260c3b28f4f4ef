using System.Diagnostics;
using System.Text.RegularExpressions;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Benchmarks.Start;

/// <summary>The time from saving a rule in the template's game until the world runs it.</summary>
internal sealed class ReloadFigures(string game)
{
    // A programmer tries a change before making the next one.
    private static readonly TimeSpan Trying = TimeSpan.FromSeconds(5);

    private ChildProcess _appHost = null!;
    private int _edits;

    public static async Task<int> RunAsync(int rounds)
    {
        var folder = Directory.CreateTempSubdirectory("planetary-reload-");
        using var feed = new PackageFeed(Path.Combine(folder.FullName, "packages"));
        try
        {
            await feed.CreateGameAsync(Path.Combine(folder.FullName, "game"));
            return Figure.Print([new("mean, s", await new ReloadFigures(Path.Combine(folder.FullName, "game")).MeasureAsync(rounds))]);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    // Returns the mean in seconds.
    private async Task<double> MeasureAsync(int rounds)
    {
        var times = new List<double>();
        try
        {
            await StartAsync();
            while (times.Count < rounds)
            {
                await SettleAsync();
                var since = Stopwatch.StartNew();
                Edit();
                await UntilPrintedAsync("The world runs the new build", times: _edits);
                times.Add(since.Elapsed.TotalSeconds);
                Console.WriteLine(FormattableString.Invariant($"{times[^1],6:0.0} s"));
            }
        }
        finally
        {
            await _appHost.TerminateAsync(Wait.Limit);
        }

        return times.Average();
    }

    private Task StartAsync()
    {
        _appHost = ChildProcess.Start(game, ["dotnet", "run", "--project", "AppHost", "--", "--ports", "free", "--no-monitoring"]);
        return UntilPrintedAsync("Planetary Survival is up.");
    }

    private async Task SettleAsync()
    {
        await UntilPrintedAsync("Ctrl+C");

        // The gateway may not have heard yet that the last reload has stopped servers.
        await Task.Delay(TimeSpan.FromSeconds(2));
        var address = Regex.Match(_appHost.Output, @"Gateway +(http://\S+)").Groups[1].Value;
        using var gateway = new HttpClient { BaseAddress = new Uri(address) };
        await Wait.UntilAsync(
            async () => (await gateway.GetFromJsonAsync<Mesh>("/v1/mesh"))!.Servers.Count(server => server.State == "ready") == 3,
            "all game servers are ready");
        await Task.Delay(Trying);
    }

    private void Edit()
    {
        var file = Path.Combine(game, "Rules", "Sheep.cs");
        File.WriteAllText(file, Regex.Replace(File.ReadAllText(file), @"WoolMax = \d+", $"WoolMax = {100 + ++_edits}"));
    }

    private Task UntilPrintedAsync(string text, int times = 1) => Wait.UntilAsync(
        () => _appHost.Output.AsSpan().Count(text) >= times ||
            (_appHost.HasExited ? throw new InvalidOperationException(_appHost.Output) : false),
        $"the AppHost prints '{text}'", TimeSpan.FromMinutes(10));

    private sealed record Mesh(MeshServer[] Servers);

    private sealed record MeshServer(string State);
}
