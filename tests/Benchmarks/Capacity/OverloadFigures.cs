using System.Diagnostics;
using System.Globalization;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Capacity;

/// <summary>Offers one server more players than it can carry. It has no head count, so only its load limits it.</summary>
internal static class OverloadFigures
{
    private const int SdkBots = 2;

    private static readonly string[] Gauges = ["active_players", "login_queue_length", "server_load", "snapshot_rate_hz", "server_fps_avg"];

    public static async Task<int> RunAsync(int players, int seconds)
    {
        Environment.SetEnvironmentVariable("Simulation__PlayersPerServerMax", "10000");
        await using var mesh = await RunningMesh.StartAsync(servers: 1);
        using var crowd = mesh.Begin(SdkBots, "good", more: ["--light", $"{players - SdkBots}", "--relay", "0", "--behaviours", "wander=1"]);
        using var telemetry = mesh.App.CreateHttpClient("game-server-0", "telemetry");
        for (var since = Stopwatch.StartNew(); since.Elapsed.TotalSeconds < seconds;)
        {
            await Task.Delay(TimeSpan.FromSeconds(10));
            var metrics = (await telemetry.GetStringAsync("/metrics")).Split('\n');
            Console.WriteLine($"after {since.Elapsed.TotalSeconds:0} s: {string.Join(", ", Gauges.Select(name => Gauge(metrics, name)))}");
        }

        crowd.End();
        var report = await crowd.ReportAsync();
        var light = report.Light!;
        var (playing, lost) = (report.Players + light.Players, report.Disconnects + light.Disconnects);
        var inputsLost = report.Inputs.Lost + report.Inputs.SafeBroken + light.InputsLost;
        Console.WriteLine($"""

            {players} players offered: {playing} play
            SDK bots: input latency {report.Age.Milliseconds.P50:0} / {report.Age.Milliseconds.P99:0} ms (p50 / p99)
            """);
        return Figure.Print([new("players in the queue", light.Queued, Min: 1), new("sessions lost", lost, Max: 0), Figure.Loss("inputs lost", inputsLost)]);
    }

    private static string Gauge(string[] metrics, string name)
    {
        var line = metrics.First(line => line.StartsWith(name, StringComparison.Ordinal));
        var value = line[(Math.Max(line.LastIndexOf('}'), name.Length - 1) + 1)..].Trim().Split(' ')[0];
        return FormattableString.Invariant($"{name} {double.Parse(value, CultureInfo.InvariantCulture):0.##}");
    }
}
