using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Map;

/// <summary>Serves the boundary cache.</summary>
internal static class BoundaryEndpoints
{
    private const int RetryAfterSeconds = 1;

    // Players' positions are not for other players.
    public static void MapBoundaries(this WebApplication app) =>
        app.MapGet("/v1/boundaries", ShowAsync).RequireAuthorization(AdmissionSetup.LocalDevelopmentOrKey)
            .WithSummary("List the overlap zones of all regions or of one, with the entities in them")
            .WithDescription("The data is from Redis and a few seconds old at most. 404: the region is not active. 503: Redis is unavailable.")
            .Produces<BoundaryReport>().ProducesProblem(StatusCodes.Status404NotFound).ProducesProblem(StatusCodes.Status503ServiceUnavailable);

    private static async Task<IResult> ShowAsync(HttpContext context, MeshBoard board, SharedCache cache, string? region = null)
    {
        var regions = board.Current.Regions;
        if (region is not null)
        {
            if (!RegionId.TryParse(region, out var id))
                return Problems.Bad("'region' must be a region id such as 0:12,-3,4.");
            regions = regions.RemoveAll(active => !active.Id.Overlaps(id));
            if (regions.IsEmpty)
                return Problems.Of(StatusCodes.Status404NotFound, $"Region {id} is not active.");
        }

        return await BoundaryReport.ReadAsync(cache, regions) is { } report
            ? Results.Json(report)
            : Problems.ComeBack(context, "The boundary cache is unavailable, because Redis does not respond.", RetryAfterSeconds);
    }
}
