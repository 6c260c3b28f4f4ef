using PlanetarySurvival.Contracts.Congestion;
using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.Simulation.Players;

/// <summary>What the transport measured of the link to a client; the simulation shapes what it sends by it.</summary>
/// <param name="RoundTripMilliseconds">Smoothed.</param>
/// <param name="LossShare">Of the datagrams sent to the client lately, 0 to 1.</param>
/// <param name="BytesPerSecondMax">The rate of congestion control: all messages together, with all headers.</param>
/// <param name="BulkBytesWaiting">Bytes of <see cref="Contracts.Protocol.Delivery.Bulk"/> that the client has not yet confirmed.</param>
public readonly record struct ClientPath(float RoundTripMilliseconds, float LossShare, int BytesPerSecondMax, int BulkBytesWaiting)
{
    /// <summary>A keep-alive interval and a little more.</summary>
    private const long InTouchMicros = TransportLimits.KeepAliveMicros + 200_000;

    /// <summary>The client is silent and its relay does not answer either, so the mesh may be at fault.</summary>
    public bool IsRelaySilent { get; init; }

    /// <summary>Before anything was measured.</summary>
    public static ClientPath Unknown { get; } = new(50, 0, RateControl.BytesPerSecondFirst, 0);

    /// <summary>The mean deviation of the round trip.</summary>
    internal float VariationMilliseconds { get; init; }

    /// <summary>The part of <see cref="BytesPerSecondMax"/> that the reliable and bulk streams take from the snapshots.</summary>
    internal int StreamBytesPerSecond { get; init; }

    /// <summary>Whether the client answers the transport promptly, so that its inputs would get through too.</summary>
    internal bool IsInTouch { get; init; }

    internal static ClientPath Of(SealedConnection end, long now) => Of(end.Control, end.BulkBytesWaiting, now - end.AcknowledgedAt);

    /// <param name="control">The connection's.</param>
    /// <param name="bulkBytesWaiting">See <see cref="BulkBytesWaiting"/>.</param>
    /// <param name="silenceMicros">Since the client last answered.</param>
    internal static ClientPath Of(CongestionControl control, int bulkBytesWaiting, long silenceMicros) =>
        new(control.RoundTripMicros / 1000f, control.LossShare, control.BytesPerSecond, bulkBytesWaiting)
        {
            VariationMilliseconds = control.VariationMicros / 1000f,
            StreamBytesPerSecond = control.StreamBytesPerSecond,
            IsInTouch = silenceMicros + control.RoundTripMicros < InTouchMicros,
        };
}
