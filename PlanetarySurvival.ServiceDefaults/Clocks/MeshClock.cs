using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>
/// The time of day that the coordinators' leader has found most machines to agree on. It is the machine's own while that is within a second
/// of it. Otherwise it is counted on the monotonic clock, so setting the machine's clock changes nothing. Safe for use by several threads.
/// </summary>
public sealed partial class MeshClock : TimeProvider
{
    private const long Unknown = long.MinValue;
    private const long Tolerance = 1000;

    private readonly TimeProvider _machine;
    private readonly ILogger _logger;

    // Unix milliseconds less monotonic ones.
    private long _offset = Unknown;
    private bool _wasWrong;

    /// <summary>Until the first <see cref="Follow"/>, it shows the machine's time.</summary>
    public MeshClock(TimeProvider machine, IMeterFactory meters, ILogger<MeshClock> logger)
    {
        _machine = machine;
        _logger = logger;
        meters.Create("PlanetarySurvival.Clock").CreateObservableGauge(
            "clock_offset_seconds", () => Error / 1000.0, description: "How far this machine's clock is ahead of the mesh's time.");
    }

    /// <summary>The machine's time of day in Unix milliseconds.</summary>
    public long MachineTime => _machine.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>The mesh's; 0 if no leader has told it yet.</summary>
    public long AgreedTime => Volatile.Read(ref _offset) is not Unknown and var offset ? offset + Monotonic : 0;

    private long Monotonic => (long)_machine.GetElapsedTime(0).TotalMilliseconds;

    private long Error => AgreedTime is not 0 and var agreed ? MachineTime - agreed : 0;

    /// <summary>False for a mesh clock that no leader has confirmed yet. Nothing may be deleted for its age by that.</summary>
    public static bool IsConfirmed(TimeProvider time) => time is not MeshClock { AgreedTime: 0 };

    /// <inheritdoc/>
    public override DateTimeOffset GetUtcNow()
    {
        var (own, agreed) = (_machine.GetUtcNow(), AgreedTime);
        return agreed == 0 || Math.Abs(own.ToUnixTimeMilliseconds() - agreed) <= Tolerance
            ? own
            : DateTimeOffset.FromUnixTimeMilliseconds(agreed);
    }

    /// <summary>Takes the time in a leader's reply, which is up to a round trip old. 0 says nothing.</summary>
    public void Follow(long meshTime, TimeSpan roundTrip)
    {
        if (meshTime == 0)
            return;

        var believed = AgreedTime is not 0 and var agreed ? agreed : MachineTime;
        Volatile.Write(ref _offset, Math.Clamp(believed, meshTime, meshTime + (long)roundTrip.TotalMilliseconds + 1) - Monotonic);
        var isWrong = Math.Abs(Error) > (_wasWrong ? Tolerance : 2 * Tolerance);
        if (isWrong && !_wasWrong)
            LogWrong(_logger, Error / 1000.0);
        _wasWrong = isWrong;
    }

    [LoggerMessage(1900, LogLevel.Warning, "This machine's clock is {Seconds:+0.0;-0.0} s off the mesh's time, which is used instead.")]
    private static partial void LogWrong(ILogger logger, double seconds);
}
