using System.Diagnostics.Metrics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using PlanetarySurvival.Storage;
using StackExchange.Redis;

namespace Microsoft.Extensions.Hosting;

/// <summary>What the programs share in Redis.</summary>
public static class SharedCacheSetup
{
    private const string Name = "cache";

    /// <summary>Registers the <see cref="SharedCache"/> of <c>ConnectionStrings:cache</c>.</summary>
    public static void AddSharedCache(this IHostApplicationBuilder builder)
    {
        // Registered before Aspire binds its section, so that settings override these defaults. The first connection blocks a thread: one attempt only.
        builder.Services.Configure<ConfigurationOptions>(redis => (redis.AbortOnConnectFail, redis.ConnectRetry) = (false, 1));
        string? password = null;
        builder.AddRedisClient(Name, settings =>
        {
            if (settings.ConnectionString is { Length: > 0 } text)
            {
                // The password is set separately, because a connection string cannot hold one with a comma.
                var address = ConnectionSetting.Parse(Name, text, CacheAddress.Parse);
                (password, address.Password) = (address.Password, null);
                settings.ConnectionString = address.ToString(includePassword: true);
            }

            // Replaces Aspire's check, which fails readiness. Everything in Redis can be rebuilt, so losing it only degrades a program.
            if (!settings.DisableHealthChecks)
                builder.Services.AddHealthChecks().AddCheck<RedisHealthCheck>("redis", HealthStatus.Degraded, [], TimeSpan.FromSeconds(2));
            settings.DisableHealthChecks = true;

            // SharedCache connects in the background.
            settings.DisableAutoActivation = true;
        }, redis =>
        {
            redis.Password ??= password;

            // While Redis is down, commands fail at once instead of queueing.
            redis.BacklogPolicy = BacklogPolicy.FailFast;
            redis.AsyncTimeout = (int)SharedCache.Patience.TotalMilliseconds;
            redis.LoggerFactory = NullLoggerFactory.Instance; // RedisConnectionLog replaces the client's own log.
        });
        builder.Services.AddSingleton(services => new SharedCache(
            () => Connect(services), services.GetRequiredService<IMeterFactory>(), services.GetRequiredService<ILogger<SharedCache>>()));
        builder.Services.AddHostedService(services => services.GetRequiredService<SharedCache>());
    }

    private static IConnectionMultiplexer Connect(IServiceProvider services)
    {
        var redis = services.GetRequiredService<IConnectionMultiplexer>();
        RedisConnectionLog.Follow(redis, Name, services.GetRequiredService<ILogger<ConnectionMultiplexer>>());
        return redis;
    }
}
