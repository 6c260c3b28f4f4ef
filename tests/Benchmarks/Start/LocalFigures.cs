using System.Diagnostics;
using System.Diagnostics.Tracing;
using Microsoft.Diagnostics.NETCore.Client;
using Microsoft.Diagnostics.Tracing;
using Microsoft.Diagnostics.Tracing.Parsers;
using Microsoft.Diagnostics.Tracing.Parsers.Clr;
using Microsoft.Playwright;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Benchmarks.Start;

/// <summary>What a local run costs: start-up, the first login in a browser, CPU and garbage collections. It can measure another checkout to compare.</summary>
internal static class LocalFigures
{
    private const string AppHost = "PlanetarySurvival.AppHost";
    private static readonly string[] Programs = ["GameServer", "MeshCoordinator", "Gateway", "Bots"];

    public static async Task<int> RunAsync(int bots, int seconds, string checkout)
    {
        checkout = Path.GetFullPath(checkout);
        var executable = Path.Combine(checkout, AppHost, "bin", "Debug", "net10.0", AppHost);
        if (!File.Exists(executable) || SystemPart.Find("chromium") is not { } chromium)
        {
            Console.Error.WriteLine($"This benchmark needs chromium, and a Debug build of the AppHost in {checkout}.");
            return 1;
        }

        await using var run = new LocalRun(executable, "--bots", $"{bots}");
        await run.UntilPlayingAsync(bots);
        await OpenPlayAsync(chromium, run.AddressOf("Play"));

        // CPU is measured in the second half, after most of the tiered compilation.
        var time = TimeSpan.FromSeconds(seconds);
        var collections = Task.WhenAll(LocalRun.Processes(checkout, "GameServer").Select(server => CollectionsAsync(server.Id, time)));
        await Task.Delay(time / 2);
        var before = Array.ConvertAll(Programs, CpuSeconds);
        await Task.Delay(time / 2);
        foreach (var (program, earlier) in Programs.Zip(before))
            Console.WriteLine($"{(CpuSeconds(program) - earlier) / (seconds / 2.0),6:0.000} cores  {program}");
        var pauses = (await collections).SelectMany(server => server).Order().ToArray();
        Console.WriteLine($"{pauses.Length} garbage collection pauses in game servers: " +
            $"median {pauses.ElementAtOrDefault(pauses.Length / 2):0.0} ms, longest {pauses.LastOrDefault():0.0} ms");
        return 0;

        double CpuSeconds(string program) => LocalRun.Processes(checkout, program).Sum(process => process.TotalProcessorTime.TotalSeconds);
    }

    private static async Task OpenPlayAsync(string chromium, string address)
    {
        using var playwright = await Playwright.CreateAsync();
        await using var browser = await playwright.Chromium.LaunchAsync(new() { ExecutablePath = chromium, Args = ["--disable-gpu"] });
        var page = await browser.NewPageAsync();
        page.SetDefaultTimeout(180_000);
        var since = Stopwatch.StartNew();
        await page.GotoAsync(address);
        await page.Locator("#server", new() { HasText = "game-server" }).WaitForAsync(new() { State = WaitForSelectorState.Attached });
        Console.WriteLine($"{since.Elapsed.TotalSeconds,6:0.0} s  from loading Play until the player is in");
    }

    /// <summary>The milliseconds from the suspension of all threads until their restart, for each collection.</summary>
    private static async Task<List<double>> CollectionsAsync(int process, TimeSpan time)
    {
        var provider = new EventPipeProvider(ClrTraceEventParser.ProviderName, EventLevel.Informational, (long)ClrTraceEventParser.Keywords.GC);
        using var session = new DiagnosticsClient(process).StartEventPipeSession(provider, requestRundown: false);
        using var events = new EventPipeEventSource(session.EventStream);
        var pauses = new List<double>();
        var began = new Dictionary<int, double>();
        events.Clr.GCSuspendEEStart += suspension =>
        {
            if (suspension.Reason is GCSuspendEEReason.SuspendForGC or GCSuspendEEReason.SuspendForGCPrep)
                began[suspension.ThreadID] = suspension.TimeStampRelativeMSec;
        };
        events.Clr.GCRestartEEStart += restart =>
        {
            if (began.Remove(restart.ThreadID, out var since))
                pauses.Add(restart.TimeStampRelativeMSec - since);
        };
        var reading = Task.Factory.StartNew(events.Process, TaskCreationOptions.LongRunning);
        await Task.Delay(time);
        await session.StopAsync(CancellationToken.None);
        await reading;
        return pauses;
    }
}
