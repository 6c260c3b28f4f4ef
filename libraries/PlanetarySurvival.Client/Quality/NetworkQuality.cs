namespace PlanetarySurvival.Client;

/// <summary>The quality of the connection to the primary server, for an in-game display or diagnostics.</summary>
/// <param name="RoundTrip">The round-trip time to the server.</param>
/// <param name="Jitter">The 96th percentile of snapshot delay minus the median.</param>
/// <param name="LossIn">The fraction of the server's snapshots that are lost, 0 to 1.</param>
/// <param name="LossOut">The fraction of the client's datagrams that are lost, 0 to 1.</param>
/// <param name="BytesInPerSecond">The UDP payload received on all connections.</param>
/// <param name="BytesOutPerSecond">The UDP payload sent on all connections.</param>
/// <param name="ViewDelay">The interpolation delay: how far other entities are rendered behind a snapshot of median delay, so that they move smoothly.</param>
public readonly record struct NetworkQuality(
    TimeSpan RoundTrip, TimeSpan Jitter, double LossIn, double LossOut, double BytesInPerSecond, double BytesOutPerSecond, TimeSpan ViewDelay);
