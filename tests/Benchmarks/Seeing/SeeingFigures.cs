using System.Diagnostics;
using System.Globalization;
using System.Net.WebSockets;
using System.Text.Json;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Seeing;

/// <summary>
/// What it costs a game server that somebody watches it as closely as on a laptop: each second all metrics are read and sent by OTLP, and the live map is open.
/// Only the threads that do it are compared, or it would drown in the ups and downs of the tick.
/// </summary>
internal sealed class SeeingFigures(int bots, int servers)
{
    private const int Rounds = 7;

    private static readonly TimeSpan Round = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Warming = TimeSpan.FromSeconds(45);
    private static readonly TimeSpan ComingMax = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly string[] _names = [.. Enumerable.Range(0, servers).Select(i => $"game-server-{i}")];

    /// <summary>Rounds with and without a watcher take turns, so that both have the same players and neighbours.</summary>
    public async Task<int> RunAsync()
    {
        Environment.SetEnvironmentVariable("Simulation__PlayersPerServerMax", $"{bots}");
        await using var mesh = await RunningMesh.StartAsync(servers, hasDashboard: true);
        using var crowd = mesh.Begin(bots, "good");
        await mesh.UntilPlayingAsync(bots, ComingMax);

        await CoresAsync(mesh, isWatched: true, Warming);
        var rounds = new List<(Cores Alone, Cores Watched)>();
        for (var i = 0; i < Rounds; i++)
            rounds.Add((await CoresAsync(mesh, isWatched: false, Round), await CoresAsync(mesh, isWatched: true, Round)));

        using var gateway = mesh.App.CreateHttpClient("gateway", "http");
        var players = JsonElement.Parse(await gateway.GetStringAsync("/v1/mesh")).GetProperty("players").GetDouble() / servers;
        var megabytes = _names.Average(mesh.Megabytes);
        crowd.End();
        await crowd.ReportAsync();
        await Task.Delay(Round);
        var empty = (await CoresAsync(mesh, isWatched: false, Round)).All;

        var asked = rounds.Select(round => round.Watched.Answering - round.Alone.Answering).ToArray();
        var (busy, sending) = (Median(rounds.Select(round => round.Alone.All)), Median(rounds.Select(round => round.Watched.Exporting)));
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"""
            a server without players: {empty:0.000} cores; with {players:0}: {busy:0.000} cores and {megabytes:0} MB
            per player: {(busy - empty) / players:0.0000} cores
            scrapes and the live map: {Median(asked):0.0000} cores, from {asked.Min():0.0000} to {asked.Max():0.0000}; OTLP: {sending:0.0000} cores
            total overhead: {(Median(asked) + sending) / busy:0.0 %} of the server's CPU usage
            """));
        return 0;
    }

    private static double Median(IEnumerable<double> ofRounds) => ofRounds.Order().ElementAt(Rounds / 2);

    private async Task<Cores> CoresAsync(RunningMesh mesh, bool isWatched, TimeSpan time)
    {
        using var over = new CancellationTokenSource();
        var watching = Task.WhenAll(
            isWatched ? [.. _names.Select(name => ReadMetricsAsync(mesh, name, over.Token)), LookAsync(mesh, over.Token)] : (Task[])[]);
        var (before, began) = (_names.SelectMany(mesh.Threads).ToDictionary(thread => thread.Id, thread => thread.Seconds), Stopwatch.GetTimestamp());
        await Task.Delay(time, CancellationToken.None);
        var (after, seconds) = (_names.SelectMany(mesh.Threads).ToList(), Stopwatch.GetElapsedTime(began).TotalSeconds);
        await over.CancelAsync();
        await watching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return watching.IsFaulted ? throw watching.Exception : new Cores(Of("") - Of(".NET Tiered"), Of(".NET TP") + Of(".NET Sockets"), Of("OpenTelemetry"));

        double Of(string name) => after.Where(thread => thread.Name.StartsWith(name, StringComparison.Ordinal))
            .Sum(thread => thread.Seconds - before.GetValueOrDefault(thread.Id)) / seconds / servers;
    }

    private static async Task ReadMetricsAsync(RunningMesh mesh, string name, CancellationToken cancellation)
    {
        using var server = mesh.App.CreateHttpClient(name, "telemetry");
        using var timer = new PeriodicTimer(Interval);
        do
            await server.GetStringAsync("/metrics", cancellation);
        while (await timer.WaitForNextTickAsync(cancellation));
    }

    private static async Task LookAsync(RunningMesh mesh, CancellationToken cancellation)
    {
        using var socket = new ClientWebSocket();
        await socket.ConnectAsync(new UriBuilder(mesh.App.GetEndpoint("gateway", "http")) { Scheme = "ws", Path = "/map/live" }.Uri, cancellation);
        var buffer = new byte[64 * 1024];
        while (true)
            await socket.ReceiveAsync(buffer.AsMemory(), cancellation);
    }

    /// <summary>What the threads of a server took: all but the compiler's, those that answer requests, and those of the exporters.</summary>
    private readonly record struct Cores(double All, double Answering, double Exporting);
}
