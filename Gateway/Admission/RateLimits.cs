using System.Net;
using System.Net.Sockets;
using System.Threading.RateLimiting;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Admission;

/// <summary>Token buckets by address, account and key, for all gateways together. The library drops those that have not been used for a while.</summary>
internal sealed class RateLimits(IOptions<RateLimitOptions> options, SharedCache cache) : IDisposable
{
    /// <summary>The name of the policy for endpoints.</summary>
    public const string PerAddress = "address";

    private static readonly TimeSpan Period = TimeSpan.FromSeconds(1);

    private readonly PartitionedRateLimiter<string> _accounts = PartitionedRateLimiter.Create<string, string>(account => RateLimitPartition.Get(
        $"bucket:account:{account}", key => new SharedBucket(key, Bucket(options.Value.AccountRequestsPerMinute, TimeSpan.FromMinutes(1)), cache)));

    private readonly PartitionedRateLimiter<string> _passwords = PartitionedRateLimiter.Create<string, string>(account => RateLimitPartition.Get(
        $"bucket:password:{account}", key => new SharedBucket(key, Bucket(options.Value.AccountPasswordsPerHour, TimeSpan.FromHours(1)), cache)));

    /// <summary>The bucket of the address that a request comes from. One with a valid API key counts only against that.</summary>
    public RateLimitPartition<string> OfAddress(HttpContext context) =>
        context.User.Identity?.AuthenticationType == ApiKeyHandler.Name ||
        context.GetEndpoint()?.Metadata.GetMetadata<AddressLimitExemption>()?.Applies(context) == true
            ? RateLimitPartition.GetNoLimiter("")
            : RateLimitPartition.Get($"bucket:address:{Key(context.Connection.RemoteIpAddress)}", key => new SharedBucket(
                key, Bucket(options.Value.AddressRequestsPerMinute, TimeSpan.FromMinutes(1), options.Value.AddressRequestsBurst), cache));

    /// <summary>The bucket of the API key that a request was let in with; none for other requests.</summary>
    public RateLimitPartition<string> OfKey(HttpContext context) => context.User.Identity is { AuthenticationType: ApiKeyHandler.Name, Name: var name }
        ? RateLimitPartition.Get($"bucket:key:{name}", key => new SharedBucket(key, Bucket(options.Value.KeyRequestsPerMinute, TimeSpan.FromMinutes(1)), cache))
        : RateLimitPartition.GetNoLimiter("");

    /// <summary>Takes one of an account's permits. Null if there was one, else how long to wait.</summary>
    public Task<TimeSpan?> TakeAsync(string account, CancellationToken cancellation) => TakeAsync(_accounts, account, cancellation);

    /// <summary>The same before a password is looked at. Names that nobody has are counted as well, so that nobody learns which those are.</summary>
    public async Task<TimeSpan?> TakePasswordAsync(string nameKey, CancellationToken cancellation) =>
        await TakeAsync(_accounts, nameKey, cancellation) ?? await TakeAsync(_passwords, nameKey, cancellation);

    /// <summary>What an address is counted as. Whoever has one of IPv6 has the other 2^64 of its network.</summary>
    public static string Key(IPAddress? address)
    {
        if (address is null)
            return "";
        if (address.IsIPv4MappedToIPv6)
            address = address.MapToIPv4();
        return address.AddressFamily == AddressFamily.InterNetworkV6
            ? Convert.ToHexString(address.GetAddressBytes().AsSpan(0, 8))
            : address.ToString();
    }

    public void Dispose()
    {
        _accounts.Dispose();
        _passwords.Dispose();
    }

    private static async Task<TimeSpan?> TakeAsync(PartitionedRateLimiter<string> buckets, string account, CancellationToken cancellation)
    {
        using var lease = await buckets.AcquireAsync(account, cancellationToken: cancellation);
        return lease.IsAcquired ? null : lease.TryGetMetadata(MetadataName.RetryAfter, out var wait) ? wait : Period;
    }

    // Without a burst size, all that is allowed within the time may come at once.
    private static TokenBucketRateLimiterOptions Bucket(int limit, TimeSpan within, int? burst = null) => new()
    {
        TokenLimit = burst ?? limit,
        TokensPerPeriod = Math.Max(1, (int)(limit / within.TotalSeconds)),
        ReplenishmentPeriod = limit >= within.TotalSeconds ? Period : within / limit,
        QueueLimit = 0,
        AutoReplenishment = false, // The library does it for all at once.
    };
}

/// <summary>Endpoint metadata: which of its requests do not count against their address.</summary>
internal sealed record AddressLimitExemption(Func<HttpContext, bool> Applies);
