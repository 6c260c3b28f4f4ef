using PlanetarySurvival.Contracts.Congestion;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>How often a client gets a snapshot and how large it may be, so that snapshots fit the rate of its congestion control.</summary>
/// <param name="Interval">Ticks between two snapshots.</param>
/// <param name="Bits">Of one snapshot, on average.</param>
/// <param name="IsLinkLimited">Whether the link allows less than the server would.</param>
internal readonly record struct SnapshotShare(int Interval, int Bits, bool IsLinkLimited)
{
    private const int HeaderBytes = SealedConnection.Overhead + CongestionControl.HeaderBytes;

    /// <summary>
    /// With less, headers and the player's own state would take over 60 % of each datagram. Fewer, larger ones then show more.
    /// </summary>
    private const int DatagramBytesMin = 164;

    private const int BytesMin = 64;

    /// <param name="path">The link to the client.</param>
    /// <param name="bytesPerSecondMax">The operator's limit for snapshots, without headers.</param>
    /// <param name="loadInterval">What the server's load allows. Rarer snapshots are larger, so the bandwidth stays.</param>
    public static SnapshotShare Of(in ClientPath path, int bytesPerSecondMax, int loadInterval = 1)
    {
        var perTick = (float)(path.BytesPerSecondMax - path.StreamBytesPerSecond) / ProtocolLimits.TickRate;
        var interval = loadInterval;
        while (interval < Scene.IntervalMax && perTick * interval < DatagramBytesMin)
            interval = Math.Min(2 * interval, Scene.IntervalMax);

        var allowed = Math.Min((float)bytesPerSecondMax * interval / ProtocolLimits.TickRate, ProtocolLimits.DatagramBytesMax);
        var borne = Math.Max(perTick * interval - HeaderBytes, BytesMin);
        return new SnapshotShare(interval, (int)(8 * Math.Min(allowed, borne)), interval > loadInterval || borne < allowed);
    }
}
