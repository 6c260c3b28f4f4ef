using System.Text.Json;
using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Storage;
using StackExchange.Redis;

namespace PlanetarySurvival.Gateway.Map;

/// <summary>The entries of the boundary cache, and the ids of the active regions that have no readable entry, such as those that are changing owners.</summary>
internal sealed record BoundaryReport(IReadOnlyList<RegionBoundary> Regions, IReadOnlyList<string> Missing)
{
    /// <summary>Reads only the keys of the regions' current epochs, and so nothing that a former owner wrote. Null if Redis does not respond.</summary>
    public static async Task<BoundaryReport?> ReadAsync(SharedCache cache, IReadOnlyList<MeshRegion> regions)
    {
        RedisKey[] keys = [.. regions.Select(region => (RedisKey)CacheKeys.BoundaryOf(region.Id, region.Epoch))];
        if (await cache.AskAsync<RedisValue[]?>(async redis => await redis.StringGetAsync(keys), null) is not { } values)
            return null;

        var entries = Array.ConvertAll(values, Read);
        return new([.. entries.OfType<RegionBoundary>()], [.. regions.Where((_, i) => entries[i] is null).Select(region => region.Id.ToString())]);
    }

    private static RegionBoundary? Read(RedisValue value)
    {
        try
        {
            return value.IsNull ? null : JsonSerializer.Deserialize<RegionBoundary>(((ReadOnlyMemory<byte>)value).Span, RegionBoundary.Json);
        }
        catch (JsonException)
        {
            return null; // Reported as missing, and overwritten within a second.
        }
    }
}
