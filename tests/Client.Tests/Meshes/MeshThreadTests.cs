using PlanetarySurvival.Client.Meshes;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Client.Tests.Meshes;

public sealed class MeshThreadTests
{
    [Fact]
    public async Task One_thread_runs_all_jobs_and_ends_when_it_is_disposed()
    {
        Thread thread;
        using (var meshes = new MeshThread(Timeout.InfiniteTimeSpan))
        {
            thread = await RunJobAsync(meshes);
            Assert.Same(thread, await RunJobAsync(meshes));
        }

        await Wait.UntilAsync(() => !thread.IsAlive, "the thread has ended");
    }

    [Fact]
    public async Task An_idle_thread_ends_and_the_next_job_starts_another()
    {
        using var meshes = new MeshThread(TimeSpan.Zero);
        var thread = await RunJobAsync(meshes);

        await Wait.UntilAsync(() => !thread.IsAlive, "the thread has ended");

        Assert.NotSame(thread, await RunJobAsync(meshes));
    }

    // Awaiting the job itself could continue the test on the mesh thread.
    private static Task<Thread> RunJobAsync(MeshThread meshes) =>
        meshes.Start(() => Thread.CurrentThread).ContinueWith(job => job.Result, TaskScheduler.Default);
}
