using System.Diagnostics;
using System.Globalization;
using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Trials;

/// <summary>
/// The gap between applied inputs that players feel when they change servers. Two small crowds play, one on loopback and one with a round trip of 60 ms,
/// which leaves the cores idle except while a process starts.
/// </summary>
internal sealed class MoveFigures(RunningMesh mesh)
{
    public static readonly string[] Phases = ["transfers", "drains", "restart", "vanish", "vanish-with-leader"];

    private const int BotsPerCrowd = 8;
    private const int Drains = 12;
    private const int Vanishings = 3;
    private const int VanishingsWithLeader = 8;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Crossing = TimeSpan.FromSeconds(40);
    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(1.5);
    private static readonly TimeSpan StoppedFor = TimeSpan.FromSeconds(5);

    private readonly IReadOnlyList<HttpClient> _coordinators = MeshMap.Coordinators(mesh.App, 3);
    private readonly Dictionary<string, long> _vanishedAt = [];
    private readonly List<(string Name, DateTimeOffset From, DateTimeOffset Until)> _steps = [];

    public static async Task<int> RunAsync(string[] phases)
    {
        await using var mesh = await RunningMesh.StartAsync();
        using var near = Begin("near", delay: 0);
        using var far = Begin("far", delay: 30);
        if (!await mesh.UntilPlayingAsync(2 * BotsPerCrowd, Patience))
            throw new TimeoutException("Not all bots joined.");

        var figures = new MoveFigures(mesh);
        await figures.PlayAsync(phases);
        near.End();
        far.End();
        CrowdReport[] reports = [await near.ReportAsync(), await far.ReportAsync()];
        figures.Print("loopback", reports[0]);
        figures.Print("60 ms round trip", reports[1]);
        return Figure.Print([Figure.Loss("inputs lost", reports.Sum(report => report.Inputs.Lost + report.Inputs.SafeBroken))]);

        RunningMesh.Crowd Begin(string prefix, int delay) => mesh.Begin(
            BotsPerCrowd, "good",
            more: ["--prefix", prefix, "--seed", $"{delay}", "--delay", $"{delay}", "--relay", "0", "--behaviours", "cross=6,dig=1,fight=1"]);
    }

    private async Task PlayAsync(string[] phases)
    {
        // The services compile their hot code in this time.
        await Task.Delay(TimeSpan.FromSeconds(10));
        if (phases.Contains("transfers"))
            await StepAsync("calm", () => Task.Delay(Crossing));
        for (var i = 0; i < Drains && phases.Contains("drains"); i++)
            await StepAsync("drain", DrainAsync);
        string[] services = [.. Enumerable.Range(0, 3).SelectMany(i => new[] { MeshMap.CoordinatorName(i), $"game-server-{i}" }).Order(), "gateway"];
        foreach (var service in phases.Contains("restart") ? services : [])
            await StepAsync($"restart {service}", () => mesh.RestartAsync(service, Patience));
        for (var i = 0; i < Vanishings && phases.Contains("vanish"); i++)
        {
            var server = await UntilNotLimitedAsync();
            await StepAsync("vanish", () => VanishAsync(server));
        }

        for (var i = 0; i < VanishingsWithLeader && phases.Contains("vanish-with-leader"); i++)
            await StepAsync("vanish with the leader", async () => await VanishAsync(await FullestAsync(), await LeaderAsync()));
    }

    private async Task StepAsync(string name, Func<Task> step)
    {
        var from = DateTimeOffset.UtcNow;
        await step();

        // Polling for the map is not free, so it begins only when the moves should be over.
        await Task.Delay(Rest);
        await MeshMap.UntilAsync(_coordinators, map => map.IsSettled, Patience);
        _steps.Add((name, from, DateTimeOffset.UtcNow));
    }

    private async Task DrainAsync()
    {
        var server = await FullestAsync();
        await CommandAsync(server, "drain");
        await Task.Delay(Rest);
        await MeshMap.UntilAsync(_coordinators, map => map.Regions.All(region => region.Owner != server), Patience);
        await CommandAsync(server, "undrain");
    }

    private async Task VanishAsync(params string[] services)
    {
        var processes = Array.ConvertAll(services, service => mesh.Signal(service, "STOP"));
        await Task.Delay(StoppedFor);
        Array.ForEach(processes, process => RunningMesh.Signal(process, "CONT"));
        await Task.Delay(StoppedFor);
    }

    // A leader suspects each server early only once a minute.
    private async Task<string> UntilNotLimitedAsync()
    {
        while (true)
        {
            var server = await FullestAsync();
            if (!_vanishedAt.TryGetValue(server, out var at) || Stopwatch.GetElapsedTime(at) > TimeSpan.FromSeconds(61))
            {
                _vanishedAt[server] = Stopwatch.GetTimestamp();
                return server;
            }

            await Task.Delay(Rest);
        }
    }

    private async Task<string> LeaderAsync() => (await MeshMap.UntilAsync(_coordinators, map => map.IsSettled, Patience)).Self;

    private async Task CommandAsync(string server, string command)
    {
        if (await mesh.App.ResourceCommands.ExecuteCommandAsync(server, command) is { Success: false } failure)
            throw new InvalidOperationException($"Cannot {command} {server}: {failure.Message}");
    }

    private async Task<string> FullestAsync() => (await mesh.PlayersByServerAsync()).MaxBy(server => server.Players).Server;

    private void Print(string network, CrowdReport report)
    {
        Console.WriteLine($"\n{network,-52}{"count",8}{"median",8}{"p99",8}{"worst",8}   gaps in ms; {report.Disconnects} sessions lost");
        foreach (var steps in _steps.GroupBy(step => step.Name))
        {
            var moves = report.Moves.Where(move => steps.Any(step => move.At >= step.From && move.At < step.Until)).ToLookup(move => move.IsTransfer);
            var gaps = report.LongestGaps.Where(gap => steps.Any(step => gap.From >= step.From && gap.From < step.Until));
            Row($"{steps.Key}: transfers", moves[true].Select(move => move.Milliseconds));
            Row($"{steps.Key}: moves with a region", moves[false].Select(move => move.Milliseconds));
            Row($"{steps.Key}: longest of each second", gaps.Select(gap => gap.Milliseconds));
            if (steps.Count() > 1)
            {
                Row($"{steps.Key}: longest of each round", steps.Select(
                    step => gaps.Where(gap => gap.From >= step.From && gap.From < step.Until).Max(gap => gap.Milliseconds)));
            }
        }
    }

    private static void Row(string name, IEnumerable<double> milliseconds)
    {
        if (milliseconds.Order().ToArray() is [_, ..] sorted)
        {
            Console.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"{name,-52}{sorted.Length,8}{sorted[sorted.Length / 2],8:0}{sorted[(sorted.Length * 99 + 99) / 100 - 1],8:0}{sorted[^1],8:0}"));
        }
    }
}
