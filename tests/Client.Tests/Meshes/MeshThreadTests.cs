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

    [Fact]
    public async Task The_thread_uses_the_hosts_cores_or_else_all_although_its_starter_is_pinned()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "The test reads the affinity from /proc.");
        var usable = AllowedCores();
        var first = usable & ~(usable - 1);
        Assert.SkipWhen(usable == first, "The test needs two of the first 64 cores.");
        using var meshes = new MeshThread(Timeout.InfiniteTimeSpan);
        var (ofStarter, job) = await Task.Factory.StartNew(
            () =>
            {
                ThreadScheduling.UseCores(first);
                return (AllowedCores(), meshes.Start(AllowedCores));
            },
            CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

        var all = await AfterAsync(job);

        Assert.Equal(first, ofStarter);
        Assert.Equal(usable, all & usable);
        Assert.Equal(first, await AfterAsync(meshes.Start(AllowedCores, first)));
        Assert.Equal(all, await AfterAsync(meshes.Start(AllowedCores, cores: ~all)));
    }

    private static ulong AllowedCores()
    {
        var line = File.ReadLines("/proc/thread-self/status").Single(line => line.StartsWith("Cpus_allowed:", StringComparison.Ordinal));
        return Convert.ToUInt64(string.Concat(line.Split('\t')[1].Split(',').TakeLast(2)), 16);
    }

    private static Task<Thread> RunJobAsync(MeshThread meshes) => AfterAsync(meshes.Start(() => Thread.CurrentThread));

    // Awaiting the job itself could continue the test on the mesh thread.
    private static Task<T> AfterAsync<T>(Task<T> job) => job.ContinueWith(ended => ended.Result, TaskScheduler.Default);
}
