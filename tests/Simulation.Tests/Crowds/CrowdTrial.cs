using System.Diagnostics;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Core;

namespace PlanetarySurvival.Simulation.Tests.Crowds;

/// <summary>A crowd walks about in a 100 m square, and some of its players watch the others.</summary>
internal sealed record CrowdTrial(int Players)
{
    private const int SettlingTicks = 3 * ProtocolLimits.TickRate;

    /// <summary>Every periodic task of a tick occurs at least once in so many.</summary>
    private const int TicksPerSample = 30;

    /// <summary>Whether the square lies on the corner of four regions, each with its own server.</summary>
    public bool IsOnCorner { get; init; }

    public int LinkKilobits { get; init; } = 512;

    /// <summary>The operator's limit for snapshots.</summary>
    public int BudgetKilobits { get; init; } = 224;

    /// <summary>As a busy server would set it.</summary>
    public int SnapshotInterval { get; init; } = 1;

    /// <summary>False for clients of plain protocol 5.</summary>
    public bool HasFarTier { get; init; }

    public int Watchers { get; init; } = 12;

    public int Seconds { get; init; } = 4;

    /// <summary>For how long the tick is measured afterwards.</summary>
    public int TimedSeconds { get; init; }

    public CrowdResult Run()
    {
        var options = new SimulationOptions
        {
            PlayersPerServerMax = Players,
            SnapshotBytesPerSecondMax = BudgetKilobits * 1000 / 8,
        };
        var rig = new CrowdRig(IsOnCorner ? 4 : 2, options) { LinkBytesPerSecond = LinkKilobits * 1000 / 8 };
        Array.ForEach(rig.Hosts, host => host.Input = new() { SnapshotInterval = SnapshotInterval });
        rig.Gather(Players, IsOnCorner ? Square.Corner : Square.Inland, HasFarTier, Watchers);
        rig.Run(SettlingTicks);
        return Measure(rig);
    }

    private CrowdResult Measure(CrowdRig rig)
    {
        var picture = new Picture();
        rig.Walkers.ForEach(walker => walker.Watcher?.Picture = picture);
        var bytes = rig.Walkers.Sum(walker => walker.BytesReceived);
        var rows = rig.Hosts.Sum(host => host.RowsSaved);
        rig.Run(Seconds * ProtocolLimits.TickRate);
        var kilobits = (rig.Walkers.Sum(walker => walker.BytesReceived) - bytes) * 8 / 1000.0 / Seconds / Players;
        var rowsPerPlayer = (double)(rig.Hosts.Sum(host => host.RowsSaved) - rows) / Seconds / Players;
        return new CrowdResult(
            MeasureTick(rig),
            kilobits,
            picture.ShownMean,
            picture.NearHertz,
            Picture.Quantile(picture.NearErrors, 0.5),
            Picture.Quantile(picture.Errors, 0.5),
            Picture.Quantile(picture.Errors, 0.99),
            (double)picture.Vanished / Watchers / Seconds,
            picture.StepMetresMax,
            rowsPerPlayer);
    }

    // Without watchers, whose work would push the servers' data out of the caches.
    private double MeasureTick(CrowdRig rig)
    {
        rig.Walkers.ForEach(walker => walker.Watcher = null);
        var milliseconds = new List<float>();
        for (var tick = 0; tick < TimedSeconds * ProtocolLimits.TickRate; tick += TicksPerSample)
        {
            Array.Clear(rig.BusyTicks);
            rig.Run(TicksPerSample);
            milliseconds.Add(1000f * rig.BusyTicks.Max() / Stopwatch.Frequency / TicksPerSample);
        }

        return milliseconds is [] ? double.NaN : Picture.Quantile(milliseconds, 0.5);
    }
}

/// <param name="TickMilliseconds">Of the busiest server, with the inputs that it reads.</param>
/// <param name="Kilobits">A second to each client, with the transport's header.</param>
/// <param name="Shown">Other players in a watcher's picture.</param>
/// <param name="NearHertz">The update rate of the nearest five.</param>
/// <param name="NearMetres">Their median head error.</param>
/// <param name="Metres">The median head error of all that are shown.</param>
/// <param name="MetresP99">Its 99th percentile.</param>
/// <param name="Vanishings">Players who leave a watcher's picture, each second.</param>
/// <param name="StepMetresMax">The farthest that a player has moved in one frame.</param>
/// <param name="Rows">Written to the database for each player and second.</param>
internal sealed record CrowdResult(
    double TickMilliseconds, double Kilobits, double Shown, double NearHertz, double NearMetres, double Metres, double MetresP99,
    double Vanishings, double StepMetresMax, double Rows);
