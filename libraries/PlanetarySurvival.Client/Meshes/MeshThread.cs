using System.Runtime.InteropServices;

namespace PlanetarySurvival.Client.Meshes;

/// <summary>
/// Runs one job at a time at a low priority, so that with few cores it delays neither frames nor the pool's I/O. The thread stays between
/// jobs, because starting one takes milliseconds on busy cores.
/// </summary>
internal sealed class MeshThread
{
    private const int Niceness = 10;

    // SCHED_BATCH: waking such a thread never takes the core from the caller.
    private const int Batch = 3;

    private static readonly TimeSpan IdleMax = TimeSpan.FromMinutes(1);

    private readonly object _gate = new();
    private Task? _next;
    private bool _isAlive;

    /// <summary>The previous job must have ended.</summary>
    public Task<T> Start<T>(Func<T> work)
    {
        var job = new Task<T>(work);
        lock (_gate)
        {
            _next = job;
            if (_isAlive)
                Monitor.Pulse(_gate);
            else
                new Thread(Run) { IsBackground = true, Name = "Terrain meshes" }.Start();
            _isAlive = true;
        }

        return job;
    }

    private void Run()
    {
        LowerPriority();
        while (Take() is { } job)
            job.RunSynchronously(TaskScheduler.Default);
    }

    private Task? Take()
    {
        lock (_gate)
        {
            if (_next is null)
                Monitor.Wait(_gate, IdleMax);
            var job = _next;
            _next = null;
            _isAlive = job is not null;
            return job;
        }
    }

    // Linux ignores .NET's thread priorities. Where a sandbox refuses these calls, the thread keeps the normal one.
    private static void LowerPriority()
    {
        if (OperatingSystem.IsLinux() || OperatingSystem.IsAndroid())
            _ = (nice(Niceness), sched_setscheduler(0, Batch, priority: 0));
        else
            Thread.CurrentThread.Priority = ThreadPriority.BelowNormal;
    }

    [DllImport("libc")]
    private static extern int nice(int increment);

    [DllImport("libc")]
    private static extern int sched_setscheduler(int thread, int policy, in int priority);
}
