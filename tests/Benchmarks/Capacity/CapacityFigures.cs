using System.Globalization;
using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Capacity;

/// <summary>
/// The CPU time and memory that game servers need for a crowd, with everything on, beside bare sockets and LiteNetLib at the same packet rate and sizes. Most
/// players are light bots; a few SDK bots report what a player experiences.
/// </summary>
internal static class CapacityFigures
{
    private const int SdkBots = 4;
    private const int BaselineSeconds = 10;

    /// <summary>Below this many inputs or snapshots per player and second, the servers were not under the stated load.</summary>
    private const double RateMin = 88;

    public static async Task<int> RunAsync(int players, int servers, int seconds, string? game)
    {
        if (players <= SdkBots)
        {
            Console.Error.WriteLine($"The capacity benchmark needs more than {SdkBots} players.");
            return 1;
        }

        var (report, load) = await PlayAsync(players, servers, seconds, game);
        var light = report.Light!;
        var traffic = new Traffic(players, PayloadBytes(report.KilobitsPerSecond.Up), PayloadBytes(report.KilobitsPerSecond.Down));
        var plain = Baseline.Cores("plain", traffic, BaselineSeconds);
        var liteNetLib = Baseline.Cores("litenetlib", traffic, BaselineSeconds);
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"""

            players {report.Players + light.Players} of {players}, game servers {servers}, in view {light.InView:0}, measured for {report.SecondsMeasured:0} s
            {light.PlayingGame} of them play the game
            per player and second: {light.InputsAppliedPerSecond:0.0} inputs applied, {light.SnapshotsPerSecond:0.0} snapshots received
            {report.Transfers + light.Transfers} transfers, {report.Disconnects + light.Disconnects} sessions lost, {InputsLost(report)} inputs lost

                            cores   vs bare
            bare UDP        {plain,5:0.000}      1.00
            LiteNetLib      {liteNetLib,5:0.000}     {liteNetLib / plain,5:0.00}
            game servers    {load.Cores,5:0.000}     {load.Cores / plain,5:0.00}
            coordinators    {load.CoordinatorCores,5:0.000}
            load generator  {report.Cost.ProcessorPercent / 100,5:0.000}

            game servers: {load.Cores / players * 1000:0.00} ms of CPU per player and second, {load.Megabytes:0} MB, tick p99 {load.TickMillisecondsP99:0.0} ms
            by thread: {string.Join(", ", load.Threads.Select(thread => FormattableString.Invariant($"{thread.Name} {thread.Cores:0.000}")))}
            SDK bots: input latency {report.Age.Milliseconds.P50:0} / {report.Age.Milliseconds.P99:0} ms (p50 / p99)
            """));

        var isLoaded = report.Players + light.Players == players && Math.Min(light.InputsAppliedPerSecond, light.SnapshotsPerSecond) >= RateMin;
        if (!isLoaded)
            Console.Error.WriteLine($"The figures do not count: all players must be connected, with at least {RateMin} inputs and snapshots per second.");
        var isPlayed = game is null || light.PlayingGame == light.Players;
        if (!isPlayed)
            Console.Error.WriteLine($"The figures do not count: all light bots must play {game}.");
        return isLoaded && isPlayed && InputsLost(report) == 0 ? 0 : 1;
    }

    private static async Task<(CrowdReport Report, ServerLoad Load)> PlayAsync(int players, int servers, int seconds, string? game)
    {
        await using var mesh = await RunningMesh.StartAsync(servers);
        string[] options = ["--light", $"{players - SdkBots}", "--relay", "0", "--behaviours", "wander=1"];
        using var crowd = mesh.Begin(SdkBots, "good", seconds, game is null ? options : [.. options, "--game", game]);
        return await ServerLoad.MeasureAsync(mesh, servers, crowd);
    }

    private static long InputsLost(CrowdReport report) => report.Inputs.Lost + report.Inputs.SafeBroken + report.Light!.InputsLost;

    private static int PayloadBytes(Quantiles kilobitsPerSecond) =>
        Math.Max(1, (int)(kilobitsPerSecond.P50 * 1000 / 8 / ProtocolLimits.TickRate) - SealedConnection.Overhead);
}
