using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Runtime;

public class HighPriorityTests
{
    [Fact]
    public async Task The_tick_and_send_threads_have_a_raised_priority_that_cannot_starve_the_garbage_collector()
    {
        Assert.SkipUnless(SystemPart.IsLinux, "Thread priorities are read from /proc.");
        var permitted = await Task.Factory.StartNew(
            () =>
            {
                HighPriority.Begin();
                return Read("/proc/thread-self")!.Priority;
            },
            TaskCreationOptions.LongRunning);

        Assert.False(permitted.StartsWith('-'), "The priority is real-time.");
        await using var server = await TestServer.StartAsync();

        foreach (var name in (string[])["Tick", "Send"])
        {
            await Wait.UntilAsync(
                () => Directory.GetDirectories("/proc/self/task").Select(Read).Contains(new NativeThread(name, permitted)), $"{name} has priority {permitted}");
        }
    }

    // Null if the thread has ended. The priority is field 18 of proc_pid_stat(5), which is negative for real-time, and otherwise 20 + nice.
    private static NativeThread? Read(string folder)
    {
        try
        {
            var stat = File.ReadAllText(Path.Combine(folder, "stat"));
            var nameEnd = stat.LastIndexOf(')');
            return new NativeThread(stat[(stat.IndexOf('(') + 1)..nameEnd], stat[(nameEnd + 2)..].Split(' ')[15]);
        }
        catch (IOException)
        {
            return null;
        }
    }

    private sealed record NativeThread(string Name, string Priority);
}
