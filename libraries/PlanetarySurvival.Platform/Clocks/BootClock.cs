using System.Diagnostics;
using System.Runtime.InteropServices;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>A monotonic clock that also counts the time for which the machine was suspended.</summary>
public static partial class BootClock
{
    /// <summary>CLOCK_BOOTTIME of Linux.</summary>
    private const int Boottime = 7;

    /// <summary>CLOCK_MONOTONIC_RAW of macOS, where <see cref="Stopwatch"/> stands still during sleep. On Windows it does not.</summary>
    private const int ContinuousOnMac = 4;

    /// <summary>Now.</summary>
    public static long Microseconds => HostPlatform.IsLinux ? Read(Boottime)
        : OperatingSystem.IsMacOS() ? Read(ContinuousOnMac)
        : (long)((Int128)Stopwatch.GetTimestamp() * 1_000_000 / Stopwatch.Frequency);

    private static long Read(int clock)
    {
        if (clock_gettime(clock, out var time) != 0)
            throw new InvalidOperationException($"Clock {clock} cannot be read.");

        return time.Seconds * 1_000_000 + time.Nanoseconds / 1000;
    }

    // A tick reads it hundreds of times, and it never blocks.
    [LibraryImport("libc"), SuppressGCTransition]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int clock_gettime(int clock, out TimeSpecification time);

    /// <summary>struct timespec on 64-bit Linux and macOS.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private struct TimeSpecification
    {
        public long Seconds;
        public long Nanoseconds;
    }
}
