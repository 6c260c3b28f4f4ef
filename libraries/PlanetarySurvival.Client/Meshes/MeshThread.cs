using System.Runtime.InteropServices;

namespace PlanetarySurvival.Client.Meshes;

/// <summary>
/// Runs one job at a time outside the thread pool, whose I/O it would delay on few cores. The thread stays between jobs, because starting
/// one takes milliseconds on busy cores.
/// </summary>
/// <param name="idleMax">The thread ends after this time without a job, also if nobody disposes it.</param>
internal sealed class MeshThread(TimeSpan idleMax) : IDisposable
{
    private const int SchedBatch = 3;

    private readonly object _gate = new();
    private Task? _next;
    private bool _isAlive;
    private bool _isDisposed;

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

    /// <summary>Ends the thread after its job, without waiting for it.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            _isDisposed = true;
            Monitor.Pulse(_gate);
        }
    }

    private void Run()
    {
        // Waking a batch thread never preempts the game's thread, and it still gets its share of busy cores. If a sandbox refuses the
        // call, the default policy stays.
        if (OperatingSystem.IsLinux() || OperatingSystem.IsAndroid())
            _ = sched_setscheduler(0, SchedBatch, priority: 0);

        while (Take() is { } job)
            job.RunSynchronously(TaskScheduler.Default);
    }

    private Task? Take()
    {
        lock (_gate)
        {
            if (_next is null && !_isDisposed)
                Monitor.Wait(_gate, idleMax);
            var job = _next;
            _next = null;
            _isAlive = job is not null;
            return job;
        }
    }

    [DllImport("libc")]
    private static extern int sched_setscheduler(int thread, int policy, in int priority);
}
