using Microsoft.Extensions.Diagnostics.HealthChecks;
using StackExchange.Redis;

namespace PlanetarySurvival.Storage;

/// <summary>Healthy if Redis answers a ping.</summary>
internal sealed class RedisHealthCheck(SharedCache cache) : IHealthCheck
{
    public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        try
        {
            if (cache.Connection is not { } redis)
                return new HealthCheckResult(context.Registration.FailureStatus, "Redis is not connected.");

            await redis.GetDatabase().PingAsync().WaitAsync(cancellationToken);
            return HealthCheckResult.Healthy();
        }
        catch (Exception exception) when (exception is RedisException or TimeoutException)
        {
            return new HealthCheckResult(context.Registration.FailureStatus, "Redis is unavailable.", exception);
        }
    }
}
