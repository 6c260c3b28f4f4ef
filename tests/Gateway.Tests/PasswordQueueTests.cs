using PlanetarySurvival.Gateway.Passwords;

namespace PlanetarySurvival.Gateway.Tests;

public sealed class PasswordQueueTests
{
    [Fact]
    public async Task The_thread_survives_a_disposal_during_a_hash()
    {
        var queue = new PasswordQueue { HasLowPriority = false };
        await queue.StartAsync(default);
        var hashes = Task.WhenAll(queue.TryHash("first", default)!, queue.TryHash("second", default, isCheap: true)!);

        queue.Dispose();

        Assert.All(await hashes, hash => Assert.StartsWith("$argon2id$", hash));
    }

    [Fact]
    public async Task Its_threads_hash_at_the_same_time_and_each_has_room_for_those_who_wait()
    {
        using var queue = new PasswordQueue(threads: 3) { HasLowPriority = false };
        using var together = new Barrier(3);
        var meetings = Enumerable.Range(0, 3).Select(_ => queue.TryAdd(() => together.SignalAndWait(Wait.Limit), default)!).ToArray();
        var others = Enumerable.Range(0, 3 * PasswordQueue.WaitingMax).Count(_ => queue.TryAdd(() => true, default) is not null);

        await queue.StartAsync(default);

        Assert.Equal(3 * PasswordQueue.WaitingMax - 3, others);
        Assert.All(await Task.WhenAll(meetings), Assert.True);
    }

    [Theory]
    [InlineData(2, true, 2)]
    [InlineData(2, false, 1)]
    [InlineData(1, false, 1)]
    [InlineData(64, true, 8)]
    public void Hashing_leaves_the_relay_a_core_unless_it_gives_way_and_its_memory_is_bounded(int cores, bool givesWay, int threads) =>
        Assert.Equal(threads, PasswordsSetup.ThreadsFor(cores, givesWay));
}
