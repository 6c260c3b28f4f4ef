namespace PlanetarySurvival.Simulation.Snapshots;

/// <summary>Threads that help the tick to build snapshots. The bytes are the same for any number of them.</summary>
public interface ISnapshotWorkers
{
    /// <summary>The number of threads, including the one that steps.</summary>
    int Threads { get; }

    /// <summary>Runs each job once, on any of the threads, and returns when all are done.</summary>
    /// <param name="jobs">Their number.</param>
    /// <param name="work">Takes the number of the thread and that of the job, both from 0. It does not throw.</param>
    void Run(int jobs, Action<int, int> work);
}
