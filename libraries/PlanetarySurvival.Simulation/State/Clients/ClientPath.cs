namespace PlanetarySurvival.Simulation.State;

/// <summary>What the transport measured of the way to a client; the simulation shapes what it sends by it.</summary>
/// <param name="RoundTripMilliseconds">Smoothed.</param>
/// <param name="LossShare">Of the datagrams sent to the client lately, 0 to 1.</param>
/// <param name="BytesPerSecondMax">What the way bears now, all messages together.</param>
/// <param name="BulkBytesWaiting">Bytes of <see cref="Contracts.Protocol.Delivery.Bulk"/> that the client has not yet confirmed.</param>
public readonly record struct ClientPath(float RoundTripMilliseconds, float LossShare, int BytesPerSecondMax, int BulkBytesWaiting)
{
    /// <summary>The client is silent and its relay does not answer either, so the mesh may be at fault.</summary>
    public bool IsRelaySilent { get; init; }

    /// <summary>Before anything was measured.</summary>
    public static ClientPath Unknown { get; } = new(50, 0, 64 * 1024, 0);
}
