using Microsoft.AspNetCore.Http.HttpResults;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Leadership;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Storage;

namespace PlanetarySurvival.MeshCoordinator.Operations;

/// <summary><c>/v1/mesh/regions</c>: who has which region, and who had it; and the one thing that an operator decides about it.</summary>
internal static partial class RegionEndpoints
{
    public static void MapRegions(this IEndpointRouteBuilder mesh)
    {
        mesh.MapGet("/regions", List).WithSummary("All active regions, or those of one server");
        mesh.MapGet("/regions/{region}", FindAsync).WithSummary("A region such as 0:12,-3,4 with its owners so far, the newest first")
            .ProducesProblem(StatusCodes.Status400BadRequest).ProducesProblem(StatusCodes.Status404NotFound);
        mesh.MapPut("/regions/{region}/forfeit", ForfeitAsync)
            .WithSummary("Opens a region without the journal that it waits for")
            .WithDescription("Its last seconds are lost. 'by' says who decides it, for the record.")
            .ProducesProblem(StatusCodes.Status400BadRequest).ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static Results<Ok<RegionAnswer[]>, ProblemHttpResult> List(LeaderDesk desk, string? owner = null)
    {
        RegionAnswer[] regions = [];
        var leads = desk.TryLead((state, memory, _) => regions = [.. state.Regions.Values
            .Where(region => owner is null || region.Owner.Server == owner).Select(region => RegionAnswer.Of(region, memory.Reports))]);
        return leads ? TypedResults.Ok(regions) : Problems.NoLeader();
    }

    private static async Task<Results<Ok<RegionHistoryAnswer>, ProblemHttpResult>> FindAsync(
        string region, LeaderDesk desk, OwnerStore owners, CancellationToken cancellation)
    {
        if (!RegionId.TryParse(region, out var id))
            return NoRegion(region);

        var now = default(RegionAnswer);
        if (!desk.TryLead((state, memory, _) => now = state.Regions.TryGetValue(id, out var record) ? RegionAnswer.Of(record, memory.Reports) : null))
            return Problems.NoLeader();

        var history = await owners.TryReadAsync(id, cancellation);
        return now is null && history is null or { Count: 0 }
            ? Problems.Unknown($"Region {id} is not active, and nobody is known to have owned it.")
            : TypedResults.Ok(new RegionHistoryAnswer(now, history));
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> ForfeitAsync(
        string region, string by, JournalStore journals, ILogger<JournalStore> logger, CancellationToken cancellation)
    {
        if (!RegionId.TryParse(region, out var id))
            return NoRegion(region);
        if (by.Length is 0 or > MeshLimits.NameBytesMax || by.Any(char.IsControl))
            return Problems.Bad($"'by' has 1 to {MeshLimits.NameBytesMax} characters.");

        try
        {
            if (await journals.ForfeitAsync(id, by, cancellation) is not { } server)
                return Problems.Unknown($"Region {id} waits for no journal.");

            Log.Forfeited(logger, by, id.ToString(), server);
            return TypedResults.NoContent();
        }
        catch (Exception exception) when (FenceStore.IsUnreachable(exception, cancellation))
        {
            return Problems.NoDatabase(exception.Message);
        }
    }

    private static ProblemHttpResult NoRegion(string region) =>
        Problems.Bad($"'{region}' is no region: it should be like 0:12,-3,4, the level and then x, y and z.");

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "{Person} gives up what the journal of {Server} may have of region {Region}.")]
        public static partial void Forfeited(ILogger logger, string person, string region, string server);
    }
}
