using System.Runtime.InteropServices;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.GameServer.Runtime;

/// <summary>Sleeps until a moment of the <see cref="MonotonicClock"/>. Made by the thread that sleeps, since it raises its priority.</summary>
/// <remarks>
/// Measured against PeriodicTimer (11 ms steps, so 90.87 Hz) and spinning (punished by the scheduler when cores are busy: 52 ms late): an absolute sleep. A
/// spin of 0.2 ms at its end made ticks begin on the microsecond, which nobody needs, and took a third of the thread's time with 12 players.
/// </remarks>
internal sealed partial class TickTimer
{
    private const int AbsoluteTime = 1;
    private const int Interrupted = 4;
    private const int SetTimerSlack = 29;

    private readonly PortableSleep? _portable = HostPlatform.IsLinux ? null : new();

    /// <summary>Raises the priority of the calling thread as far as it is permitted.</summary>
    public TickTimer()
    {
        if (HostPlatform.IsLinux)
            _ = prctl(SetTimerSlack, 1, 0, 0, 0);
        Priority = HighPriority.Begin();
    }

    /// <summary>What was permitted.</summary>
    public TickPriority Priority { get; }

    /// <summary>Returns at that moment or shortly after; at once if it is past.</summary>
    public void SleepUntil(long microseconds)
    {
        if (_portable is not null)
        {
            _portable.For(TimeSpan.FromMicroseconds(microseconds - MonotonicClock.NowMicroseconds));
            return;
        }

        var time = new MonotonicClock.TimeSpecification { Seconds = microseconds / 1_000_000, Nanoseconds = microseconds % 1_000_000 * 1000 };
        while (clock_nanosleep(MonotonicClock.Boottime, AbsoluteTime, in time, IntPtr.Zero) == Interrupted)
        {
        }
    }

    [LibraryImport("libc")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int clock_nanosleep(int clock, int flags, in MonotonicClock.TimeSpecification time, IntPtr remaining);

    [LibraryImport("libc")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int prctl(int option, nuint a, nuint b, nuint c, nuint d);
}
