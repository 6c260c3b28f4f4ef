using System.Diagnostics;
using System.Text.RegularExpressions;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Benchmarks.Start;

/// <summary>The time from saving a rule in the template's game until the world runs it: by a reload, and by a restart.</summary>
internal sealed class ReloadFigures(string game)
{
    private const double RatioMax = 0.5;

    // A programmer tries a change before making the next one.
    private static readonly TimeSpan Trying = TimeSpan.FromSeconds(10);

    private ChildProcess _appHost = null!;
    private int _edits;

    /// <summary>Exit code 0 if a reload takes at most half as long.</summary>
    public static async Task<int> RunAsync(int rounds)
    {
        var folder = Directory.CreateTempSubdirectory("planetary-reload-");
        using var feed = new PackageFeed(Path.Combine(folder.FullName, "packages"));
        try
        {
            await feed.CreateGameAsync(Path.Combine(folder.FullName, "game"));
            var ratio = await new ReloadFigures(Path.Combine(folder.FullName, "game")).MeasureAsync(rounds);
            Console.WriteLine(FormattableString.Invariant($"A reload takes {ratio:0.00} of the time; at most {RatioMax} is required."));
            return ratio <= RatioMax ? 0 : 1;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static async Task<double> TimeAsync(string what, Func<Task> work)
    {
        var since = Stopwatch.StartNew();
        await work();
        Console.WriteLine(FormattableString.Invariant($"{since.Elapsed.TotalSeconds,6:0.0} s  {what}"));
        return since.Elapsed.TotalSeconds;
    }

    private async Task<double> MeasureAsync(int rounds)
    {
        var reloads = 0.0;
        var restarts = 0.0;
        try
        {
            await StartAsync();
            for (var round = 0; round < rounds; round++)
            {
                await SettleAsync();
                reloads += await TimeAsync("reload", ReloadAsync);
                await SettleAsync();
                restarts += await TimeAsync("stop, build and start", RestartAsync);
            }
        }
        finally
        {
            await _appHost.TerminateAsync(Wait.Limit);
        }

        return reloads / restarts;
    }

    private Task ReloadAsync()
    {
        Edit();
        return UntilPrintedAsync("The world runs the new build");
    }

    private async Task RestartAsync()
    {
        await _appHost.TerminateAsync(Wait.Limit);
        await _appHost.DisposeAsync();
        Edit();
        await StartAsync();
    }

    private Task StartAsync()
    {
        _appHost = ChildProcess.Start(game, ["dotnet", "run", "--project", "AppHost", "--", "--ports", "free", "--no-monitoring"]);
        return UntilPrintedAsync("Planetary Survival is up.");
    }

    private async Task SettleAsync()
    {
        await UntilPrintedAsync("Ctrl+C");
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

    private Task UntilPrintedAsync(string text) => Wait.UntilAsync(
        () => _appHost.Output.Contains(text) || (_appHost.HasExited ? throw new InvalidOperationException(_appHost.Output) : false),
        $"the AppHost prints '{text}'", TimeSpan.FromMinutes(10));

    private sealed record Mesh(MeshServer[] Servers);

    private sealed record MeshServer(string State);
}
