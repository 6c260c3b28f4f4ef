using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Simulation.Snapshots;

namespace PlanetarySurvival.GameServer.Ticking;

/// <summary>
/// Threads that build snapshots beside the tick thread. That one takes jobs too, so it never waits for a thread to wake up, only for jobs
/// that have begun.
/// </summary>
internal sealed class SnapshotThreads : ISnapshotWorkers, IDisposable
{
    /// <summary>Cores that are left to the send thread and the rest of the process.</summary>
    private const int OtherCores = 2;

    /// <summary>With more, the rest of the tick is the limit.</summary>
    private const int ThreadsMax = 8;

    private readonly (Thread Thread, AutoResetEvent Wake)[] _helpers;
    private Action<int, int>? _work;
    private int _unclaimed;
    private int _unfinished;
    private volatile bool _isStopping;

    /// <param name="threads">Including the caller's; 0 chooses by the number of cores.</param>
    public SnapshotThreads(int threads)
    {
        Threads = threads > 0 ? threads : Math.Clamp(Environment.ProcessorCount - OtherCores, 1, ThreadsMax);
        _helpers = new (Thread, AutoResetEvent)[Threads - 1];
        for (var i = 0; i < _helpers.Length; i++)
        {
            var (number, wake) = (i + 1, new AutoResetEvent(false));
            _helpers[i] = (new Thread(() => Help(number, wake)) { Name = "Snapshots", IsBackground = true }, wake);
            _helpers[i].Thread.Start();
        }
    }

    public int Threads { get; }

    public void Run(int jobs, Action<int, int> work)
    {
        _work = work;
        _unfinished = jobs;
        Volatile.Write(ref _unclaimed, jobs);
        foreach (var (_, wake) in _helpers)
            wake.Set();
        Work(thread: 0);

        // A job takes some tens of microseconds, and sleeping at least a millisecond.
        for (var spinner = default(SpinWait); Volatile.Read(ref _unfinished) > 0;)
            spinner.SpinOnce(sleep1Threshold: -1);
    }

    public void Dispose()
    {
        if (_isStopping)
            return;

        _isStopping = true;
        foreach (var (thread, wake) in _helpers)
        {
            wake.Set();
            thread.Join();
            wake.Dispose();
        }
    }

    private void Help(int thread, AutoResetEvent wake)
    {
        // The tick waits for this thread's jobs, so it must not be the first to lose its core.
        HighPriority.Begin();
        while (wake.WaitOne() && !_isStopping)
            Work(thread);
    }

    // A thread that wakes late finds nothing to claim, or jobs of the next run.
    private void Work(int thread)
    {
        while (Interlocked.Decrement(ref _unclaimed) is >= 0 and var job)
        {
            _work!(thread, job);
            Interlocked.Decrement(ref _unfinished);
        }
    }
}
