using System.Text.Json;

namespace PlanetarySurvival.Storage;

/// <summary>A boundary cache entry: a region's overlap zones and what is in them. Positions are x, y, z in metres from the planet's centre.</summary>
/// <param name="Region">The region's id.</param>
/// <param name="Epoch">The epoch of its owner.</param>
/// <param name="Server">The owner's name.</param>
/// <param name="Published">When the owner wrote the entry.</param>
/// <param name="Zones">One for each adjoining region of another server.</param>
/// <param name="Entities">The region's own entities in these zones.</param>
/// <param name="Truncated">Whether the owner had more entities in its zones than it publishes.</param>
public sealed record RegionBoundary(
    string Region, ulong Epoch, string Server, DateTimeOffset Published, IReadOnlyList<OverlapZone> Zones, IReadOnlyList<OverlapEntity> Entities,
    bool Truncated)
{
    /// <summary>The JSON format in Redis.</summary>
    public static JsonSerializerOptions Json { get; } = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };
}

/// <summary>The box of a region that lies within 100 m of a neighbouring region.</summary>
/// <param name="Neighbour">That region's id.</param>
/// <param name="Min">The lowest corner.</param>
/// <param name="Max">The highest corner.</param>
public sealed record OverlapZone(string Neighbour, float[] Min, float[] Max);

/// <summary>An entity in an overlap zone.</summary>
/// <param name="Kind"><c>player</c>, <c>drop</c> or <c>structure</c>.</param>
/// <param name="Id">Its id as 16 hex digits.</param>
/// <param name="Place">Its position.</param>
public sealed record OverlapEntity(string Kind, string Id, float[] Place);
