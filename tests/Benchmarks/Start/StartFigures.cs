using System.Diagnostics;
using System.Globalization;
using System.Net.Http.Json;
using System.Text.RegularExpressions;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Benchmarks.Start;

/// <summary>Times the README's first command on a new data folder, optionally beside processes that keep every core busy.</summary>
internal static partial class StartFigures
{
    private const int Bots = 24;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(10);

    /// <summary>Exit code 0 if all bots came in, however long it took.</summary>
    public static async Task<int> RunAsync(int busyLoopsPerCore)
    {
        var project = Projects.PlanetarySurvival_AppHost.ProjectPath;
        await ChildProcess.RunAsync(project, ["dotnet", "build"]);

        var data = Directory.CreateTempSubdirectory("planetary-start-");
        var loops = Enumerable.Range(0, busyLoopsPerCore * Environment.ProcessorCount)
            .Select(_ => ChildProcess.Start(data.FullName, ["sh", "-c", "while :; do :; done"])).ToList();
        var since = Stopwatch.StartNew();
        var appHost = ChildProcess.Start(data.FullName, ["dotnet", "run", "--project", project, "--", "--ports", "free", "--data", "."]);
        try
        {
            await UntilAsync("dotnet run has built and the AppHost starts", () => Task.FromResult(appHost.Output.Contains("is starting")));
            await UntilAsync("all services are ready", () => Task.FromResult(Gateway().IsMatch(appHost.Output)));

            using var gateway = new HttpClient { BaseAddress = new Uri(Gateway().Match(appHost.Output).Groups[1].Value) };
            foreach (var players in (int[])[1, Bots])
                await UntilAsync($"{players} of {Bots} bots play", async () => (await gateway.GetFromJsonAsync<Mesh>("/v1/mesh"))!.Players >= players);
            return 0;
        }
        finally
        {
            await Task.WhenAll(loops.Select(loop => loop.KillAsync()));
            await appHost.TerminateAsync(Patience);
            data.Delete(recursive: true);
        }

        async Task UntilAsync(string what, Func<Task<bool>> condition)
        {
            while (!await condition())
            {
                if (appHost.HasExited || since.Elapsed > Patience)
                    throw new InvalidOperationException($"Timed out waiting until {what}:\n{appHost.Output}");
                await Task.Delay(TimeSpan.FromMilliseconds(250));
            }

            Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{since.Elapsed.TotalSeconds,6:0.0} s  {what}"));
        }
    }

    [GeneratedRegex(@"Gateway +(http://\S+)")]
    private static partial Regex Gateway();

    private sealed record Mesh(int Players);
}
