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
}
