using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>
/// The world's time, by which things expire (rule F5). While any process runs, it advances with a monotonic clock, so no time of day that
/// jumps can move it. Only the time for which the whole world was off has to be taken from clocks that can be wrong.
/// </summary>
/// <param name="downtimeCountsAfter">After a start, wrong clocks can be corrected for this long before anything expires.</param>
internal sealed class WorldClock(TimeSpan downtimeCountsAfter)
{
    /// <summary>A smaller difference from the mesh's time is drift, and is followed at once.</summary>
    public static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(2);

    /// <summary>A restart that takes no longer counts at once.</summary>
    private static readonly TimeSpan ShortDowntime = TimeSpan.FromMinutes(2);

    /// <summary>A new leader waits so long for a server that has kept the time.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1.5);

    /// <summary>
    /// A larger difference shrinks by this share of the time that passes, so a correction of all clocks is followed in the end.
    /// </summary>
    private const double SlewRate = 0.01;

    private (StoredTime? Row, TimeSpan At)? _stored;
    private TimeSpan _begunAt;
    private TimeSpan _advancedAt;

    /// <summary>As of the last <see cref="Advance"/>; null until it is known.</summary>
    public WorldTime? Time { get; private set; }

    /// <summary>How far the mesh's time is ahead of it.</summary>
    public TimeSpan Offset { get; private set; }

    public bool NeedsStoredTime => Time is null && _stored is null;

    /// <summary>The database's row, which is null in a new world.</summary>
    public void Learn(StoredTime? row, TimeSpan now) => _stored = (row, now);

    /// <param name="state">The committed state.</param>
    /// <param name="reports">The heartbeats.</param>
    /// <param name="now">The clock of the heartbeats.</param>
    /// <param name="uptime">A monotonic clock that counts while the machine is suspended.</param>
    /// <param name="meshTime">Null while there is none.</param>
    public WorldTime? Advance(MeshState state, MeshReports reports, TimeSpan now, TimeSpan uptime, DateTimeOffset? meshTime)
    {
        if (Time is null)
        {
            Time = KeptByServers(reports, now) ?? AfterDowntime(state, reports, now, meshTime);
            _begunAt = _advancedAt = uptime;
        }

        if (Time is not var (time, unsettled))
            return null;

        var passed = uptime - _advancedAt;
        _advancedAt = uptime;
        time += passed;
        var offset = meshTime - time ?? TimeSpan.Zero;
        if (offset.Duration() <= Tolerance)
        {
            time += offset;
        }
        else if (offset < TimeSpan.Zero && unsettled > TimeSpan.Zero)
        {
            // The clocks were ahead at the start, and the downtime was shorter by that much.
            var retracted = -offset < unsettled ? -offset : unsettled;
            time -= retracted;
            unsettled -= retracted;
        }
        else
        {
            time += Math.Sign(offset.Ticks) * SlewRate * passed;
        }

        Offset = meshTime - time ?? Offset;
        var isSettled = unsettled <= ShortDowntime || uptime - _begunAt >= downtimeCountsAfter;
        return Time = new WorldTime(time, isSettled ? TimeSpan.Zero : unsettled);
    }

    private static WorldTime? KeptByServers(MeshReports reports, TimeSpan now)
    {
        var known = reports.Servers.Values.Where(report => report.WorldTime is not null)
            .Select(report => report.WorldTime!.Value with { Now = report.WorldTime.Value.Now + (now - report.At) })
            .OrderBy(time => time.Now).ToArray();
        return known.Length == 0 ? null : known[(known.Length - 1) / 2];
    }

    // The machines and the database each claim a downtime. The shorter one counts, and the time never goes back behind what was settled.
    private WorldTime? AfterDowntime(MeshState state, MeshReports reports, TimeSpan now, DateTimeOffset? meshTime)
    {
        if (meshTime is not { } byMachines || _stored is not var (stored, readAt) || (now - reports.ElectedAt < Patience &&
            state.Servers.Values.Any(server => server.IsLive && reports.Of(server.Incarnation) is null)))
            return null;
        if (stored is not var (saved, age))
            return new WorldTime(byMachines, TimeSpan.Zero);

        var byDatabase = saved.Now + age + (now - readAt);
        var time = byMachines < byDatabase ? byMachines : byDatabase;
        return time > saved.Settled ? new WorldTime(time, time - saved.Settled) : new WorldTime(saved.Settled, TimeSpan.Zero);
    }
}

/// <summary>A reading of the <see cref="WorldClock"/>.</summary>
/// <param name="Now">The world's time.</param>
/// <param name="Unsettled">The part of it that is downtime which may still turn out to be the error of a clock.</param>
internal readonly record struct WorldTime(DateTimeOffset Now, TimeSpan Unsettled)
{
    public DateTimeOffset Settled => Now - Unsettled;
}

/// <summary>The last reading that a leader saved, and how long ago that was by the database's clock.</summary>
internal readonly record struct StoredTime(WorldTime Time, TimeSpan Age);
