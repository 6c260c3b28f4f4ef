using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Benchmarks.Start;

/// <summary>The AppHost as a user starts it, on free ports and a new data folder.</summary>
internal sealed class LocalRun : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(10);

    private readonly DirectoryInfo _data = Directory.CreateTempSubdirectory("planetary-start-");
    private readonly Stopwatch _since = Stopwatch.StartNew();
    private readonly ChildProcess _appHost;

    public LocalRun(params string[] command) => _appHost = ChildProcess.Start(_data.FullName, [.. command, "--ports", "free", "--data", "."]);

    /// <summary>An address on the start screen, such as that of "Play"; empty until the screen is shown.</summary>
    public string AddressOf(string name) => Regex.Match(_appHost.Output, $@"{name} +(http://\S+)").Groups[1].Value;

    /// <summary>Waits until the bots play, and prints when each stage of the start was reached.</summary>
    public async Task UntilPlayingAsync(int bots)
    {
        await UntilAsync("the AppHost starts", () => Task.FromResult(_appHost.Output.Contains("is starting")));
        await UntilAsync("all services are ready", () => Task.FromResult(AddressOf("Gateway").Length > 0));
        using var gateway = new HttpClient { BaseAddress = new Uri(AddressOf("Gateway")) };
        foreach (var players in (int[])[1, bots])
            await UntilAsync($"{players} of {bots} bots play", async () => (await gateway.GetFromJsonAsync<Mesh>("/v1/mesh"))!.Players >= players);
    }

    public async ValueTask DisposeAsync()
    {
        await _appHost.TerminateAsync(Patience);
        _data.Delete(recursive: true);
    }

    private async Task UntilAsync(string what, Func<Task<bool>> condition)
    {
        while (!await condition())
        {
            if (_appHost.HasExited || _since.Elapsed > Patience)
                throw new InvalidOperationException($"Timed out waiting until {what}:\n{_appHost.Output}");
            await Task.Delay(TimeSpan.FromMilliseconds(250));
        }

        Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{_since.Elapsed.TotalSeconds,6:0.0} s  {what}"));
    }

    private sealed record Mesh(int Players);
}
