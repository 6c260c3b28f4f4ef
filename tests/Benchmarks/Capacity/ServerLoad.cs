using System.Text.Json;
using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Capacity;

/// <summary>What all game servers used between two moments.</summary>
/// <param name="Cores">CPU time per second, in sum.</param>
/// <param name="Threads">The same by thread name, for those that matter.</param>
/// <param name="Megabytes">The largest resident memory of one server.</param>
/// <param name="TickMillisecondsP99">Of the slowest server: the median of its samples, each over its last 1,024 ticks.</param>
internal sealed record ServerLoad(double Cores, IReadOnlyList<(string Name, double Cores)> Threads, double Megabytes, double TickMillisecondsP99)
{
    private const double ThreadCoresMin = 0.002;

    private static readonly TimeSpan SampleEvery = TimeSpan.FromSeconds(2);

    /// <summary>CPU time per second of all coordinators.</summary>
    public double CoordinatorCores { get; private init; }

    /// <summary>CPU time per second of the gateway. While nobody logs in, that is its relay's.</summary>
    public double RelayCores { get; private init; }

    /// <summary>Waits until a crowd has left, and returns its report and the load of the time that the report covers.</summary>
    public static async Task<(CrowdReport Report, ServerLoad Load)> MeasureAsync(RunningMesh mesh, int servers, RunningMesh.Crowd crowd)
    {
        var (samples, playing) = (new List<ServerSample>(), crowd.ReportAsync());
        for (; !playing.IsCompleted; await Task.WhenAny(playing, Task.Delay(SampleEvery)))
            samples.Add(await ServerSample.TakeAsync(mesh, servers));

        var report = await playing;
        var until = report.MeasuredFrom + TimeSpan.FromSeconds(report.SecondsMeasured);
        return (report, Of([.. samples.Where(sample => sample.At >= report.MeasuredFrom && sample.At <= until)]));
    }

    public static ServerLoad Of(IReadOnlyList<ServerSample> samples)
    {
        if (samples is not [var first, .., var last])
            throw new InvalidOperationException("The measurement was too short for two samples.");

        var seconds = (last.At - first.At).TotalSeconds;
        var before = first.Threads.ToDictionary(thread => thread.Id, thread => thread.Seconds);
        var threads = last.Threads.GroupBy(thread => thread.Name, thread => thread.Seconds - before.GetValueOrDefault(thread.Id))
            .Select(named => (Name: named.Key, Cores: named.Sum() / seconds));
        return new ServerLoad(
            (last.ProcessorSeconds - first.ProcessorSeconds) / seconds,
            [.. threads.Where(thread => thread.Cores >= ThreadCoresMin).OrderByDescending(thread => thread.Cores)],
            samples.Max(sample => sample.Megabytes),
            samples.Select(sample => sample.TickMillisecondsP99).Order().ElementAt(samples.Count / 2))
        {
            CoordinatorCores = (last.CoordinatorSeconds - first.CoordinatorSeconds) / seconds,
            RelayCores = (last.GatewaySeconds - first.GatewaySeconds) / seconds,
        };
    }
}

/// <summary>The counters of all game servers at one moment.</summary>
internal sealed record ServerSample(
    DateTimeOffset At, double ProcessorSeconds, IReadOnlyList<(string Id, string Name, double Seconds)> Threads, double Megabytes, double TickMillisecondsP99)
{
    public double CoordinatorSeconds { get; private init; }

    public double GatewaySeconds { get; private init; }

    /// <summary>Also scrapes each server's metrics, as Prometheus would.</summary>
    public static async Task<ServerSample> TakeAsync(RunningMesh mesh, int servers)
    {
        var names = Enumerable.Range(0, servers).Select(i => $"game-server-{i}").ToArray();
        var tick = 0.0;
        foreach (var name in names)
        {
            using var telemetry = mesh.App.CreateHttpClient(name, "telemetry");
            using var server = mesh.App.CreateHttpClient(name, "http");
            await telemetry.GetStringAsync("/metrics");
            tick = Math.Max(tick, JsonElement.Parse(await server.GetStringAsync("/v1/server")).GetProperty("tickMillisecondsP99").GetDouble());
        }

        return new ServerSample(
            DateTimeOffset.UtcNow, names.Sum(name => mesh.ProcessorTime(name).TotalSeconds), [.. names.SelectMany(mesh.Threads)], names.Max(mesh.Megabytes),
            tick)
        {
            CoordinatorSeconds = Enumerable.Range(0, 3).Sum(i => mesh.ProcessorTime(MeshMap.CoordinatorName(i)).TotalSeconds),
            GatewaySeconds = mesh.ProcessorTime("gateway").TotalSeconds,
        };
    }
}
