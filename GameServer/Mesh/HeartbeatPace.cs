using PlanetarySurvival.Simulation.Status;

namespace PlanetarySurvival.GameServer.Mesh;

/// <summary>Decides how often a game server sends heartbeats. It has no clock, so the mesh simulator uses it too. Safe for use by several threads.</summary>
internal sealed class HeartbeatPace
{
    /// <summary>Between two heartbeats.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    /// <summary>The same once the leader has had no news for <see cref="CalmAfter"/> heartbeats, and this server has none either.</summary>
    public static readonly TimeSpan CalmInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>The same while a region is on its way to this server: its players stand still until the lease is here.</summary>
    public static readonly TimeSpan HurriedInterval = TimeSpan.FromMilliseconds(15);

    private const int CalmAfter = 5;

    private volatile int _routineReplies;

    /// <summary>Whether the leader should start a quorum round for this heartbeat, instead of sharing its next regular one.</summary>
    public static bool IsUrgent(SimulationStatus status, bool isDraining) => status.ExpectsRegion || isDraining;

    /// <summary>A heartbeat has ended. It was routine if the leader answered it without a new map or a relayed frame.</summary>
    public void Ended(bool wasRoutine) => _routineReplies = wasRoutine ? Math.Min(_routineReplies + 1, CalmAfter) : 0;

    /// <summary>The time until the next heartbeat, unless a region is expected before.</summary>
    public TimeSpan Next(SimulationStatus status, bool isDraining) =>
        _routineReplies == CalmAfter && !isDraining && status.Relay.Count + status.Unreachable.Count == 0 ? CalmInterval : Interval;
}
