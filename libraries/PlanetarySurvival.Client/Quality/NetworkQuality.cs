namespace PlanetarySurvival.Client;

/// <summary>The quality of the connection to the primary server, for an in-game display or diagnostics.</summary>
/// <param name="RoundTrip">The round-trip time to the server.</param>
/// <param name="Jitter">The 96th percentile of snapshot delay minus the median.</param>
/// <param name="LossIn">
/// The fraction of the server's datagrams that are lost, 0 to 1. Snapshots that a busy server leaves out do not count.
/// </param>
/// <param name="LossOut">The fraction of the client's datagrams that are lost, 0 to 1.</param>
/// <param name="BytesInPerSecond">The UDP payload received on all connections.</param>
/// <param name="BytesOutPerSecond">The UDP payload sent on all connections.</param>
/// <param name="ViewDelay">The interpolation delay: how far other entities are rendered behind a snapshot of median delay, so that they move smoothly.</param>
public readonly record struct NetworkQuality(
    TimeSpan RoundTrip, TimeSpan Jitter, double LossIn, double LossOut, double BytesInPerSecond, double BytesOutPerSecond, TimeSpan ViewDelay)
{
    /// <summary>The mean time from an input to the snapshot that includes it: the round trip, queues, and the wait in the server.</summary>
    public TimeSpan InputLag { get; init; }

    /// <summary>
    /// The snapshots that have come in the last second: 90 while something near the player moves, and otherwise 45. It is less if some
    /// are lost, the server is busy or the link is narrow.
    /// </summary>
    public double SnapshotsPerSecond { get; init; }

    /// <summary>Whether the server skips ticks or snapshots because of its own load.</summary>
    public bool IsServerBusy { get; init; }

    /// <summary>Whether the server sends less than it would, because the player's downlink does not bear more.</summary>
    public bool IsDownloadLimited { get; init; }

    /// <summary>Whether the client sends fewer packets than it would, because the player's uplink does not bear more.</summary>
    public bool IsUploadLimited { get; init; }
}
