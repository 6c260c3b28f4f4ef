using PlanetarySurvival.MeshCoordinator.Mesh;
using Counting = PlanetarySurvival.Contracts.Mesh.WorldTime;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>
/// The world's time and the running time (rule F5). While any process runs, both advance with a monotonic clock, so no time of day that
/// jumps can move them. The length of a stop is known only from clocks that can be wrong, and never becomes running time.
/// </summary>
internal sealed class WorldClock
{
    /// <summary>A smaller difference from the mesh's time is drift, and is followed at once.</summary>
    public static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(2);

    /// <summary>A new leader waits so long for a server that has kept the time.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1.5);

    /// <summary>Coordinators that hear no game server for longer run no world.</summary>
    private static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(5);

    /// <summary>A difference of up to a day shrinks by this share of the time that passes.</summary>
    private const double SlewRate = 0.01;

    private (StoredTime? Row, TimeSpan At)? _stored;
    private TimeSpan _advancedAt;

    /// <summary>Whether the world's time has not followed the last stop.</summary>
    private bool _hasOpenGap;

    /// <summary>As of the last <see cref="Advance"/>; null until it is known.</summary>
    public WorldTime? Time { get; private set; }

    /// <summary>How far the mesh's time is ahead of the world's.</summary>
    public TimeSpan Offset { get; private set; }

    /// <summary>Whether only <see cref="Confirm"/> or a correction of the clocks ends the offset.</summary>
    public bool NeedsConfirmation => Offset.Duration() > Counting.GapMax;

    public bool NeedsStoredTime => Time is null && _stored is null;

    /// <summary>The database's row, which is null in a new world.</summary>
    public void Learn(StoredTime? row, TimeSpan now) => _stored = (row, now);

    /// <summary>An operator vouches for the mesh's time, so the world's time takes it. The running time stays.</summary>
    public void Confirm()
    {
        Time = Time is { } time ? time with { Now = time.Now + Offset } : null;
        Offset = TimeSpan.Zero;
    }

    /// <param name="state">The committed state.</param>
    /// <param name="reports">The heartbeats.</param>
    /// <param name="now">The clock of the heartbeats.</param>
    /// <param name="uptime">A monotonic clock that counts while the machine is suspended.</param>
    /// <param name="meshTime">Null while there is none.</param>
    public WorldTime? Advance(MeshState state, MeshReports reports, TimeSpan now, TimeSpan uptime, DateTimeOffset? meshTime)
    {
        if (Time is null)
        {
            Time = KeptByServers(reports, now) ?? AfterStop(state, reports, now, meshTime);
            _advancedAt = uptime;
        }

        if (Time?.After(uptime - _advancedAt) is not { } time)
            return null;

        var step = time.Running - Time.Value.Running;
        _advancedAt = uptime;
        if (!reports.Servers.Values.Any(report => now - report.At <= SilenceMax))
            time = time with { Running = Time.Value.Running };
        if (meshTime - time.Now is { } offset)
        {
            var followed = offset.Duration() <= Tolerance ? offset
                : offset.Duration() > Counting.GapMax ? TimeSpan.Zero
                : _hasOpenGap ? Counting.Followed(offset)
                : Math.Sign(offset.Ticks) * SlewRate * step;
            time = time with { Now = time.Now + followed };
            Offset = offset - followed;
            _hasOpenGap &= NeedsConfirmation;
        }

        return Time = time;
    }

    private static WorldTime? KeptByServers(MeshReports reports, TimeSpan now)
    {
        var known = reports.Servers.Values.Where(report => report.WorldTime is not null)
            .Select(report => report.WorldTime!.Value.After(now - report.At)).OrderBy(time => time.Now).ToArray();
        return known.Length == 0 ? null : known[(known.Length - 1) / 2];
    }

    // The machines and the database each claim a gap, and the shorter one counts.
    private WorldTime? AfterStop(MeshState state, MeshReports reports, TimeSpan now, DateTimeOffset? meshTime)
    {
        if (meshTime is not { } byMachines || _stored is not var (stored, readAt) || (now - reports.ElectedAt < Patience &&
            state.Servers.Values.Any(server => server.IsLive && reports.Of(server.Incarnation) is null)))
            return null;
        if (stored is not var (saved, age))
            return new WorldTime(byMachines, byMachines);

        var gap = new[] { byMachines - saved.Now, age + (now - readAt) }.Min();
        _hasOpenGap = gap > Counting.GapMax;
        return saved with { Now = saved.Now + Counting.Followed(gap) };
    }
}

/// <summary>A reading of the <see cref="WorldClock"/>.</summary>
/// <param name="Now">The world's time: for the game, its timers and machines.</param>
/// <param name="Running">The running time: for lifetimes and retentions.</param>
internal readonly record struct WorldTime(DateTimeOffset Now, DateTimeOffset Running)
{
    /// <summary>After a step of a monotonic clock.</summary>
    public WorldTime After(TimeSpan step) => new(Now + Counting.Followed(step), Running + Counting.Proven(step));
}

/// <summary>The last reading that a leader saved, and how long ago that was by the database's clock.</summary>
internal readonly record struct StoredTime(WorldTime Time, TimeSpan Age);
