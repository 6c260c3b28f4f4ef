using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.GameServer.Operators;
using PlanetarySurvival.Testing;
using StackExchange.Redis;

namespace PlanetarySurvival.GameServer.Tests.Operators;

public sealed class AnnouncementInboxTests
{
    [Fact]
    public async Task What_is_said_arrives_whenever_Redis_comes_and_goes()
    {
        await using var redis = await RedisServer.StartAsync();
        await redis.StopAsync();
        await using var server = await TestServer.StartAsync(ticks: false, cache: redis.ConnectionString);

        for (var i = 0; i < 2; i++)
        {
            await redis.ResumeAsync();
            await AssertHearsAsync(server, redis.ConnectionString, $"Hello {i}");
            await redis.StopAsync();
        }
    }

    [Fact]
    public async Task Garnet_passes_it_on_too_and_nonsense_is_dropped()
    {
        await using var cache = await AnyCache.StartAsync(isEmbedded: true);
        await using var server = await TestServer.StartAsync(ticks: false, cache: cache.ConnectionString);

        await AssertHearsAsync(server, cache.ConnectionString, "Grüße");
    }

    private static async Task AssertHearsAsync(TestServer server, string connectionString, string text)
    {
        await using var redis = await ConnectionMultiplexer.ConnectAsync(connectionString);
        await Wait.UntilAsync(async () => await SayAsync("\u0007") == 1, "the server listens");
        foreach (var nonsense in new[] { "", "no id", "two\nlines", "1\ntwo\nlines", "1\n", "1\n" + new string('x', 201) })
            await SayAsync(nonsense);
        await SayAsync(new Announcement(7, text).ToString());

        var heard = default(Announcement);
        await Wait.UntilAsync(() => server.Get<AnnouncementInbox>().TryTake(out heard), "it is heard");
        Assert.Equal(new Announcement(7, text), heard);

        Task<long> SayAsync(string line) => redis.GetSubscriber().PublishAsync(RedisChannel.Literal(CacheKeys.Announcements), line);
    }
}
