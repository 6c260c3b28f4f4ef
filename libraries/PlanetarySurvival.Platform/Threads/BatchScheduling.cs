using System.Runtime.InteropServices;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>
/// Linux's <c>SCHED_BATCH</c>: a thread keeps its share of the CPU, but does not preempt another when it wakes. A gRPC message passes through several pool
/// threads, and each would preempt the one that woke it only to block on its lock. On two cores that was more than half of their context switches.
/// </summary>
/// <remarks>Other systems, and a kernel that refuses the call, keep their default.</remarks>
public static partial class BatchScheduling
{
    private const int CallingThread = 0;
    private const int OtherPolicy = 0;
    private const int BatchPolicy = 3;

    /// <summary>For the calling thread and all that descend from it. Call it before the thread pool starts.</summary>
    public static void Begin() => TryChange(OtherPolicy, BatchPolicy);

    /// <summary>Runs work that players wait for under the default policy. The threads that it starts keep that policy.</summary>
    public static void Exempt(Action work)
    {
        var wasBatch = TryChange(BatchPolicy, OtherPolicy);
        try
        {
            work();
        }
        finally
        {
            if (wasBatch)
                Begin();
        }
    }

    // A policy that an operator has chosen stays.
    private static bool TryChange(int from, int to) =>
        HostPlatform.IsLinux && GetScheduler(CallingThread) == from && SetScheduler(Self(), to, priority: 0) == 0;

    [LibraryImport("libc", EntryPoint = "sched_getscheduler")]
    private static partial int GetScheduler(int thread);

    // Not sched_setscheduler: the C library caches a thread's policy, and the runtime applies the cached one to each thread that it starts.
    [LibraryImport("libc", EntryPoint = "pthread_setschedparam")]
    private static partial int SetScheduler(nint thread, int policy, in int priority);

    [LibraryImport("libc", EntryPoint = "pthread_self")]
    private static partial nint Self();
}
