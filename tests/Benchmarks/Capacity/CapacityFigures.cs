using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Capacity;

/// <summary>What a crowd costs and sees with everything on, beside bare sockets and LiteNetLib, or beside another build.</summary>
internal static class CapacityFigures
{
    private const int BaselineSeconds = 10;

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
        var plain = Baseline.Cores("plain", traffic, BaselineSeconds);
        return Figure.Print(
        [
            new("bare UDP sockets, cores", plain),
            new("  LiteNetLib, times that", Baseline.Cores("litenetlib", traffic, BaselineSeconds) / plain),
            new("  game servers", result.Load.Cores / plain),
            new("  with coordinators and relay", (MeshCores(result) + result.Load.RelayCores) / plain),
            .. Conditions("", [result]),
        ]);
    }

    /// <summary>
    /// Two meshes run, one with the services of a checkout. The same bots visit them in turn, because the cores' speed drifts.
    /// </summary>
    public static async Task<int> CompareAsync(CapacityRun run, string checkout, int rounds)
    {
        if (!Checkout.HasBuilt(checkout, Checkout.Services))
            return 1;

        await using var oldMesh = await Checkout.StartAsync(checkout, run.Servers);
        await using var newMesh = await RunningMesh.StartAsync(run.Servers);
        var (old, current) = (new List<CapacityResult>(), new List<CapacityResult>());
        for (var round = 0; round < rounds; round++)
        {
            old.Add(await run.PlayAsync(oldMesh));
            current.Add(await run.PlayAsync(newMesh));
            Console.WriteLine($"\nThe old build\n{old[^1]}\n\nThis build\n{current[^1]}\n");
        }

        return Figure.Print(
        [
            new("over the old build's: download", Ratio(result => result.Report.KilobitsPerSecond.Down.P50), Max: 0.55),
            new("  head error within 5 m", Ratio(result => result.Seen.NearHeadMetres.P50), Max: Figure.OverBaselineMax),
            new("  hand error within 5 m", Ratio(result => result.Seen.NearHandMetres.P50), Max: Figure.OverBaselineMax),
            new("  input lag", Ratio(result => result.Report.Age.MillisecondsMean), Max: Figure.OverBaselineMax),
            new("  head error of all who are shown", Ratio(result => result.Seen.HeadMetres.P50), Max: 1.3),
            new("  CPU of game servers and coordinators", Ratio(MeshCores), Max: 0.85),
            new("  CPU of the relay", Ratio(result => result.Load.RelayCores)),
            .. Conditions("the old build: ", old),
            .. Conditions("", current),
        ]);

        double Ratio(Func<CapacityResult, double> value) =>
            current.Zip(old, (ours, theirs) => value(ours) / value(theirs)).Order().ElementAt(rounds / 2);
    }

    private static Figure[] Conditions(string build, List<CapacityResult> results) =>
    [
        new($"{build}players who are missing", results.Sum(result => result.Run.Players - result.Players), Max: 0),
        new("  light bots that do not play the game",
            results.Sum(result => result.Run.Game is null ? 0 : result.Light.Players - result.Light.PlayingGame), Max: 0),
        new("  inputs applied per player and second", results.Min(result => result.Light.InputsAppliedPerSecond), Min: InputsMin),
        new("  snapshots received", results.Min(result => result.Light.SnapshotsPerSecond), Min: SnapshotsMin),
        new("  inputs lost", results.Sum(result => result.InputsLost), Max: 0),
        new("  failovers", results.Sum(result => result.Failovers), Max: 0),
    ];

    private static double MeshCores(CapacityResult result) => result.Load.Cores + result.Load.CoordinatorCores;

    private static int PayloadBytes(Quantiles kilobitsPerSecond, int datagramsPerSecond) =>
        Math.Max(1, (int)(kilobitsPerSecond.P50 * 1000 / 8 / datagramsPerSecond) - SealedConnection.Overhead);
}
