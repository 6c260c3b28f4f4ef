using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Gateway.Tickets;
using PlanetarySurvival.Storage;
using StackExchange.Redis;

namespace PlanetarySurvival.Gateway.Tests;

/// <summary>What gateways share, and what each of them does alone while there is no Redis.</summary>
public sealed class SharedCacheTests
{
    private const int PerMinute = 5;
    private static int s_accounts;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_account_has_one_bucket_at_all_gateways(bool isEmbedded)
    {
        await using var cache = await AnyCache.StartAsync(isEmbedded);
        using var one = await GatewayAsync(cache.ConnectionString);
        using var other = await GatewayAsync(cache.ConnectionString);
        await ConnectedAsync(one, other);

        // Where the machine is busy an answer may take longer than anybody waits for it: then each counted for itself.
        var (account, wait) = ("", (TimeSpan?)null);
        await Wait.UntilAsync(async () => (wait = await TakeAllAsync(one, other, account = NewAccount())) is not null, "a shared bucket");

        Assert.InRange(wait!.Value, TimeSpan.Zero, TimeSpan.FromMinutes(1) / PerMinute);
        var life = await Cache(one).GetDatabase().KeyTimeToLiveAsync($"bucket:account:{account}");
        Assert.InRange(life!.Value, TimeSpan.Zero, TimeSpan.FromMinutes(1));
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task While_Redis_is_away_or_hangs_each_gateway_counts_for_itself()
    {
        await using var redis = await RedisServer.StartAsync();
        using var one = await GatewayAsync(redis.ConnectionString);
        using var other = await GatewayAsync(redis.ConnectionString);
        await ConnectedAsync(one, other);

        redis.Hang(true);
        await AssertEachForItselfAsync();
        redis.Hang(false);
        await Wait.UntilAsync(() => SharesAsync(one, other), "one bucket, since Redis answers again");

        await redis.StopAsync();
        await AssertEachForItselfAsync();
        await redis.ResumeAsync();
        await Wait.UntilAsync(() => SharesAsync(one, other), "one bucket, since Redis is back");

        async Task AssertEachForItselfAsync()
        {
            var account = NewAccount();
            foreach (var gateway in new[] { one, other })
            {
                for (var i = 0; i < PerMinute; i++)
                    Assert.Null(await TakeAsync(gateway, account));
                Assert.NotNull(await TakeAsync(gateway, account));
            }
        }
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task Programs_start_before_the_sentinels_and_go_on_with_the_next_master()
    {
        RedisServer.Require();
        await using var sentinels = new RedisSentinels();
        using var one = await GatewayAsync(sentinels.ConnectionString);
        using var other = await GatewayAsync(sentinels.ConnectionString);
        Assert.Null(await TakeAsync(one, NewAccount()));
        Assert.Null(one.Services.GetRequiredService<SharedCache>().Connection);

        await sentinels.StartAsync();
        await ConnectedAsync(one, other);
        var heard = new ConcurrentQueue<string>();

        // As game servers subscribe, who look at no answer: the client asks again until there is one.
        await Cache(one).GetSubscriber().SubscribeAsync(
            RedisChannel.Literal(CacheKeys.Announcements), (_, text) => heard.Enqueue(text!), CommandFlags.FireAndForget);
        await Wait.UntilAsync(AllWorksAsync, "all uses");

        await sentinels.KillMasterAsync();
        await Wait.UntilAsync(AllWorksAsync, "all uses with the next master");

        async Task<bool> AllWorksAsync()
        {
            if (one.Services.GetRequiredService<SharedCache>().Connection is not { } redis)
                return false;

            // As game servers write, who look at no answer: nothing is thrown while there is no master.
            redis.GetDatabase().StringSet("anything", "1", flags: CommandFlags.FireAndForget);
            if (!await SharesAsync(one, other))
                return false;

            var player = new PlayerId((ulong)Interlocked.Increment(ref s_accounts));
            var cache = other.Services.GetRequiredService<SharedCache>();
            var isWritten = await cache.AskAsync(shared => shared.StringSetAsync(CacheKeys.ServerOf(player), "game-server-1"), otherwise: false);
            await cache.AskAsync(shared => shared.PublishAsync(RedisChannel.Literal(CacheKeys.Announcements), $"{player}"), otherwise: 0);
            return isWritten && await new PlayerHints(one.Services.GetRequiredService<SharedCache>()).FindAsync(player) == "game-server-1" &&
                heard.Contains($"{player}");
        }
    }

    private static IConnectionMultiplexer Cache(IHost gateway) => gateway.Services.GetRequiredService<SharedCache>().Connection!;

    /// <summary>Whether what is taken at one gateway is missing at the other.</summary>
    private static async Task<bool> SharesAsync(IHost one, IHost other) => await TakeAllAsync(one, other, NewAccount()) is not null;

    /// <summary>Takes all that an account has, at both in turn, and says how long to wait then; null if each counts for itself.</summary>
    private static async Task<TimeSpan?> TakeAllAsync(IHost one, IHost other, string account)
    {
        for (var i = 0; i < PerMinute; i++)
            Assert.Null(await TakeAsync(i % 2 == 0 ? one : other, account));
        return await TakeAsync(other, account);
    }

    private static Task<TimeSpan?> TakeAsync(IHost gateway, string account) =>
        gateway.Services.GetRequiredService<RateLimits>().TakeAsync(account, TestContext.Current.CancellationToken);

    private static string NewAccount() => $"account-{Interlocked.Increment(ref s_accounts)}";

    private static Task ConnectedAsync(params IHost[] gateways) => Wait.UntilAsync(
        () => gateways.All(gateway => gateway.Services.GetRequiredService<SharedCache>().Connection is not null), "Redis is connected");

    private static async Task<IHost> GatewayAsync(string connectionString)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Configuration["ConnectionStrings:cache"] = connectionString;
        builder.AddSharedCache();
        builder.Services.AddOptions<RateLimitOptions>().Configure(limits => limits.AccountRequestsPerMinute = PerMinute);
        builder.Services.AddSingleton<RateLimits>();
        var gateway = builder.Build();
        await gateway.StartAsync(TestContext.Current.CancellationToken);
        return gateway;
    }
}
