using System.ComponentModel;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.GameServer.Runtime;

/// <summary>Lets the tick thread sleep until a moment of the <see cref="MonotonicClock"/>, or until another thread has something urgent for it.</summary>
/// <remarks>
/// .NET's timers and waits count whole milliseconds, and the scheduler punishes spinning when the cores are busy. Linux therefore polls an eventfd with a
/// timeout in nanoseconds.
/// </remarks>
internal sealed partial class TickTimer : IDisposable
{
    private const int NonBlockingAndCloseOnExec = 0x800 | 0x80000;
    private const short Readable = 1;
    private const int SetTimerSlack = 29;

    private readonly SafeFileHandle? _event;
    private readonly AutoResetEvent _portableEvent = new(false);
    private readonly PortableSleep? _portable;
    private int _isWoken;

    public TickTimer()
    {
        if (!HostPlatform.IsLinux)
            _portable = new PortableSleep();
        else if (eventfd(0, NonBlockingAndCloseOnExec) is >= 0 and var descriptor)
            _event = new SafeFileHandle(descriptor, ownsHandle: true);
        else
            throw new Win32Exception();
    }

    /// <summary>Raises the priority of the calling thread, which is the one that sleeps, as far as it is permitted.</summary>
    public static TickPriority Prepare()
    {
        if (HostPlatform.IsLinux)
            _ = prctl(SetTimerSlack, 1, 0, 0, 0);
        return HighPriority.Begin();
    }

    /// <summary>Ends the present sleep, or the next one. Any thread may call it.</summary>
    public void Wake()
    {
        if (Interlocked.Exchange(ref _isWoken, 1) != 0)
            return;

        if (_event is null)
            _portableEvent.Set();
        else
            _ = eventfd_write(_event, 1);
    }

    /// <summary>True if <see cref="Wake"/> ended the sleep. Otherwise it may also return early, after a signal.</summary>
    public bool SleepUntil(long microseconds)
    {
        if (!(_event is null ? SleepPortably(microseconds) : Poll(_event, microseconds)))
            return false;

        Interlocked.Exchange(ref _isWoken, 0);
        return true;
    }

    public void Dispose()
    {
        Volatile.Write(ref _isWoken, 1);
        _event?.Dispose();
        _portableEvent.Dispose();
    }

    private bool SleepPortably(long microseconds)
    {
        if (_portableEvent.WaitOne((int)Math.Max(0, (microseconds - MonotonicClock.NowMicroseconds) / 1000)))
            return true;

        _portable!.For(TimeSpan.FromMicroseconds(microseconds - MonotonicClock.NowMicroseconds));
        return false;
    }

    private static bool Poll(SafeFileHandle wake, long microseconds)
    {
        var left = Math.Max(0, microseconds - MonotonicClock.NowMicroseconds);
        var timeout = new TimeSpecification(left / 1_000_000, left % 1_000_000 * 1000);
        var request = new PollRequest((int)wake.DangerousGetHandle(), Readable, 0);
        return ppoll(ref request, 1, in timeout, IntPtr.Zero) > 0 && eventfd_read(wake, out _) == 0;
    }

    [LibraryImport("libc", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int eventfd(uint count, int flags);

    [LibraryImport("libc")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int eventfd_write(SafeFileHandle descriptor, ulong count);

    [LibraryImport("libc")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int eventfd_read(SafeFileHandle descriptor, out ulong count);

    [LibraryImport("libc")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int ppoll(ref PollRequest requests, nuint count, in TimeSpecification timeout, IntPtr signals);

    [LibraryImport("libc")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int prctl(int option, nuint a, nuint b, nuint c, nuint d);

    private record struct PollRequest(int Descriptor, short Events, short Happened);

    private record struct TimeSpecification(long Seconds, long Nanoseconds);
}
