using System.Runtime.InteropServices;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>Sleeps to within a millisecond or two on a system without <c>clock_nanosleep</c>.</summary>
public sealed class PortableSleep
{
    private const int CurrentProcess = -1;
    private const int PowerThrottling = 4;
    private const uint IgnoreTimerResolution = 4;

    private readonly TimeProvider _time;
    private readonly Action<int> _sleep;

    /// <summary>Also raises the resolution of all timers of this process. On Windows they advance in steps of 15.6 ms, which is more than a tick.</summary>
    public PortableSleep() : this(TimeProvider.System, Thread.Sleep, SetResolution)
    {
    }

    internal PortableSleep(TimeProvider time, Action<int> sleep, Action<uint> setResolutionMilliseconds)
    {
        _time = time;
        _sleep = sleep;
        setResolutionMilliseconds(1);
    }

    /// <summary>Returns after that time, never before it.</summary>
    public void For(TimeSpan duration)
    {
        var start = _time.GetTimestamp();
        while (duration - _time.GetElapsedTime(start) is { Ticks: > 0 } left)
            _sleep(Math.Max(1, (int)left.TotalMilliseconds));
    }

    private static void SetResolution(uint milliseconds)
    {
        if (!OperatingSystem.IsWindows())
            return;

        // Windows 11 ignores the request of a process without a visible window, unless it opts out. Earlier versions refuse this call and do not need it.
        _ = SetProcessInformation(CurrentProcess, PowerThrottling, versionControlAndState: [1, IgnoreTimerResolution, 0], 3 * sizeof(uint));
        if (TimeBeginPeriod(milliseconds) != 0)
            Console.Error.WriteLine($"Warning: Windows refused a timer resolution of {milliseconds} ms. Ticks will be late.");
    }

    [DllImport("kernel32")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int SetProcessInformation(nint process, int kind, uint[] versionControlAndState, int bytes);

    [DllImport("winmm", EntryPoint = "timeBeginPeriod")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern uint TimeBeginPeriod(uint milliseconds);
}
