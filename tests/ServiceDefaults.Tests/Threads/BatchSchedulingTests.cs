using PlanetarySurvival.Testing;

namespace PlanetarySurvival.ServiceDefaults.Tests.Threads;

public sealed class BatchSchedulingTests
{
    private const string Other = "0";
    private const string Batch = "3";

    [Fact]
    public void New_threads_are_batch_threads_unless_exempt_work_starts_them()
    {
        SystemPart.RequireLinux();
        Assert.SkipUnless(Policy() == Other, "The tests run under another scheduling policy than the default.");
        var policies = new List<string>();

        OnNewThread(() =>
        {
            BatchScheduling.Begin();
            OnNewThread(() => policies.Add(Policy()));
            BatchScheduling.Exempt(() => OnNewThread(() => policies.Add(Policy())));
            policies.Add(Policy());
        });

        Assert.Equal([Batch, Other, Batch], policies);
    }

    private static void OnNewThread(ThreadStart work)
    {
        var thread = new Thread(work);
        thread.Start();
        thread.Join();
    }

    // Field 41 in proc_pid_stat(5). The third is the first after the thread's name.
    private static string Policy() => File.ReadAllText("/proc/thread-self/stat").Split(") ")[^1].Split(' ')[41 - 3];
}
