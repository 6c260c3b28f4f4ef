namespace PlanetarySurvival.Client.Meshes;

/// <summary>
/// Runs one job at a time outside the thread pool, whose I/O it would delay on few cores. The thread stays between jobs, because starting
/// one takes milliseconds on busy cores.
/// </summary>
/// <param name="idleMax">The thread ends after this time without a job, also if nobody disposes it.</param>
internal sealed class MeshThread(TimeSpan idleMax) : IDisposable
{
    private readonly object _gate = new();
    private Task? _next;
    private bool _isAlive;
    private bool _isDisposed;

    /// <summary>Runs a job on the cores of an affinity mask, or on all for 0. The previous job must have ended.</summary>
    public Task<T> Start<T>(Func<T> work, ulong cores = 0)
    {
        var job = new Task<T>(() =>
        {
            // For every job, because a move to another cpuset resets the affinity, as when an Android app returns from the background.
            ThreadScheduling.UseCores(cores);
            return work();
        });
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
        ThreadScheduling.UseBatchPolicy();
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
}
