using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Storage;
using StackExchange.Redis;

namespace PlanetarySurvival.Gateway.Tickets;

/// <summary>Where players were seen last, as game servers wrote it to Redis. It may be stale, missing or nonsense, and only says whom to ask first.</summary>
internal sealed class PlayerHints(SharedCache cache)
{
    /// <summary>The name of a server; null if there is no hint to be had soon.</summary>
    public async Task<string?> FindAsync(PlayerId player) =>
        await cache.AskAsync(redis => redis.StringGetAsync(CacheKeys.ServerOf(player)), RedisValue.Null);
}
