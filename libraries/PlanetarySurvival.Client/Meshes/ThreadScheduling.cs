using System.Runtime.InteropServices;

namespace PlanetarySurvival.Client.Meshes;

/// <summary>Tells the operating system how to run the calling thread. If a sandbox refuses a call, the thread stays as it is.</summary>
internal static class ThreadScheduling
{
    private const int SchedBatch = 3;

    // The size of glibc's cpu_set_t: 1,024 cores.
    private const int MaskWords = 16;

    private static bool IsLinux => OperatingSystem.IsLinux() || OperatingSystem.IsAndroid();

    /// <summary>Waking a batch thread never preempts the game's thread, and it still gets its share of busy cores.</summary>
    public static void UseBatchPolicy()
    {
        if (IsLinux)
            _ = sched_setscheduler(0, SchedBatch, priority: 0);
    }

    /// <summary>Sets the affinity. A mask without any core that the process may use, such as 0, stands for all of them.</summary>
    public static void UseCores(ulong cores)
    {
        if (IsLinux)
            UseLinuxCores(cores);
        else if (OperatingSystem.IsWindows())
            UseWindowsCores((nuint)cores);
    }

    // Linux has an affinity only for threads, and the main thread may be the pinned one. So this asks for every core, and the kernel
    // leaves out those beyond the process's cpuset.
    private static void UseLinuxCores(ulong cores)
    {
        if (cores != 0 && sched_setaffinity(0, sizeof(ulong), in cores) == 0)
            return;

        Span<ulong> all = stackalloc ulong[MaskWords];
        all.Fill(ulong.MaxValue);
        _ = sched_setaffinity(0, MaskWords * sizeof(ulong), in all[0]);
    }

    private static void UseWindowsCores(nuint cores)
    {
        if (GetProcessAffinityMask(GetCurrentProcess(), out var allowed, out _) != 0)
            _ = SetThreadAffinityMask(GetCurrentThread(), (cores & allowed) == 0 ? allowed : cores & allowed);
    }

    [DllImport("libc")]
    private static extern int sched_setscheduler(int thread, int policy, in int priority);

    [DllImport("libc")]
    private static extern int sched_setaffinity(int thread, nuint bytes, in ulong mask);

    [DllImport("kernel32")]
    private static extern nint GetCurrentProcess();

    [DllImport("kernel32")]
    private static extern nint GetCurrentThread();

    [DllImport("kernel32")]
    private static extern int GetProcessAffinityMask(nint process, out nuint processMask, out nuint systemMask);

    [DllImport("kernel32")]
    private static extern nuint SetThreadAffinityMask(nint thread, nuint mask);
}
