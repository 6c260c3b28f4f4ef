using System.Threading.RateLimiting;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Admission;

/// <summary>
/// A bucket of tokens that all gateways share in Redis, behind one that this gateway has for itself. What the own one refuses the shared one would, too, so it
/// is not asked; while Redis is away or slow, the own one decides alone. One token is taken at a time.
/// </summary>
internal sealed class SharedBucket(string key, TokenBucketRateLimiterOptions options, SharedCache cache) : ReplenishingRateLimiter
{
    /// <summary>
    /// Of a bucket only is kept when it will be full again (GCRA), by Redis's own clock; then the key expires, for a full bucket is none. Answers how many
    /// microseconds there are to wait, 0 for a token.
    /// </summary>
    private const string Take = """
        local time = redis.call('TIME')
        local now = tonumber(time[1]) * 1000000 + tonumber(time[2])
        local each, limit = tonumber(ARGV[1]), tonumber(ARGV[2])
        local full = math.max(now, tonumber(redis.call('GET', KEYS[1]) or 0)) + each
        if full - now > each * limit then
            return math.ceil(full - now - each * limit)
        end
        redis.call('SET', KEYS[1], string.format('%.0f', full), 'PX', string.format('%.0f', math.ceil((full - now) / 1000)))
        return 0
        """;

    private readonly TokenBucketRateLimiter _own = new(options);

    public override TimeSpan? IdleDuration => _own.IdleDuration;

    public override TimeSpan ReplenishmentPeriod => _own.ReplenishmentPeriod;

    public override bool IsAutoReplenishing => _own.IsAutoReplenishing;

    public override bool TryReplenish() => _own.TryReplenish();

    public override RateLimiterStatistics? GetStatistics() => _own.GetStatistics();

    /// <summary>Never: whoever wants a token has to wait for Redis. Callers try this first, and then the other way.</summary>
    protected override RateLimitLease AttemptAcquireCore(int permitCount) => new Refusal(TimeSpan.Zero);

    protected override async ValueTask<RateLimitLease> AcquireAsyncCore(int permitCount, CancellationToken cancellationToken)
    {
        var own = _own.AttemptAcquire(permitCount);
        if (!own.IsAcquired)
            return own;

        var microsecondsEach = (options.ReplenishmentPeriod / options.TokensPerPeriod).TotalMicroseconds;
        var wait = await cache.AskAsync(
            async redis => (long)await redis.ScriptEvaluateAsync(Take, [key], [(long)microsecondsEach, options.TokenLimit]), otherwise: 0);
        return wait > 0 ? new Refusal(TimeSpan.FromMicroseconds(wait)) : own;
    }

    protected override void Dispose(bool disposing) => _own.Dispose();

    private sealed class Refusal(TimeSpan retryAfter) : RateLimitLease
    {
        public override bool IsAcquired => false;

        public override IEnumerable<string> MetadataNames => [MetadataName.RetryAfter.Name];

        public override bool TryGetMetadata(string metadataName, out object? metadata)
        {
            metadata = metadataName == MetadataName.RetryAfter.Name ? retryAfter : null;
            return metadata is not null;
        }
    }
}
