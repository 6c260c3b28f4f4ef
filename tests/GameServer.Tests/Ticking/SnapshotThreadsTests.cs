using PlanetarySurvival.GameServer.Ticking;

namespace PlanetarySurvival.GameServer.Tests.Ticking;

public sealed class SnapshotThreadsTests
{
    [Fact]
    public void Each_job_has_run_exactly_once_when_a_run_returns()
    {
        using var threads = new SnapshotThreads(4);
        var runs = new int[40];

        for (var round = 1; round <= 2000; round++)
        {
            threads.Run(runs.Length, (_, job) => Interlocked.Increment(ref runs[job]));
            Assert.Equal(-1, runs.AsSpan().IndexOfAnyExcept(round));
        }
    }

    [Fact]
    public void All_threads_take_part_each_under_its_own_number()
    {
        using var threads = new SnapshotThreads(3);
        using var all = new Barrier(3);
        var numbers = new int[3];
        var cancellation = TestContext.Current.CancellationToken;

        threads.Run(3, (thread, job) =>
        {
            numbers[job] = thread;
            all.SignalAndWait(cancellation);
        });

        Assert.Equal([0, 1, 2], numbers.Order());
    }
}
