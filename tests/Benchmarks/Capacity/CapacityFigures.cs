using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Capacity;

/// <summary>What a crowd costs and sees with everything on, beside bare sockets and LiteNetLib.</summary>
internal static class CapacityFigures
{
    private const int BareSeconds = 10;

    // Below these rates per player and second, the servers were not under the stated load.
    private const double InputsMin = 88;
    private const double SnapshotsMin = 44;

    /// <summary>The other transports carry datagrams of the same rates and sizes.</summary>
    public static async Task<int> RunAsync(CapacityRun run)
    {
        CapacityResult result;
        await using (var mesh = await RunningMesh.StartAsync(run.Servers))
            result = await run.PlayAsync(mesh);
        Console.WriteLine($"\n{result}\n");

        var (down, up) = result.Report.KilobitsPerSecond;
        var snapshots = Math.Max((int)Math.Round(result.Light.SnapshotsPerSecond), 1);
        var traffic = new Traffic(run.Players, PayloadBytes(up, ProtocolLimits.TickRate), PayloadBytes(down, snapshots), snapshots);
        var plain = BareTransports.Cores("plain", traffic, BareSeconds);
        return Figure.Print(
        [
            new("bare UDP sockets, cores", plain),
            new("  LiteNetLib, times that", BareTransports.Cores("litenetlib", traffic, BareSeconds) / plain),
            new("  game servers", result.Load.Cores / plain),
            new("  with coordinators and relay", (result.Load.Cores + result.Load.CoordinatorCores + result.Load.RelayCores) / plain),
            new("players who are missing", run.Players - result.Players, Max: 0),
            new("  light bots that do not play the game", run.Game is null ? 0 : result.Light.Players - result.Light.PlayingGame, Max: 0),
            new("inputs applied per player and second", result.Light.InputsAppliedPerSecond, Min: InputsMin),
            new("snapshots received", result.Light.SnapshotsPerSecond, Min: SnapshotsMin),
            new("failovers", result.Failovers, Max: 0),
            Figure.Loss("inputs lost", result.InputsLost),
        ]);
    }

    private static int PayloadBytes(Quantiles kilobitsPerSecond, int datagramsPerSecond) =>
        Math.Max(1, (int)(kilobitsPerSecond.P50 * 1000 / 8 / datagramsPerSecond) - SealedConnection.Overhead);
}
