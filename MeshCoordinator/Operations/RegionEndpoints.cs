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
        mesh.MapGet("/regions", List).WithSummary("List the active regions, optionally of one server");
        mesh.MapGet("/regions/{region}", FindAsync).WithSummary("Get a region, such as 0:12,-3,4, and its ownership history, newest first")
            .ProducesProblem(StatusCodes.Status400BadRequest).ProducesProblem(StatusCodes.Status404NotFound);
        mesh.MapPut("/regions/{region}/forfeit", ForfeitAsync)
            .WithSummary("Force a closed region open without the journal that it needs")
            .WithDescription("Writes that only this journal holds are lost. 'by' names the responsible person and is recorded.")
            .ProducesProblem(StatusCodes.Status400BadRequest).ProducesProblem(StatusCodes.Status404NotFound);
        mesh.MapPut("/forfeit", ForfeitAllAsync)
            .WithSummary("Forfeit the journals of a lost cluster")
            .WithDescription("Every region that is closed, or would be when it is activated, opens from its checkpoint. Returns those regions.")
            .ProducesProblem(StatusCodes.Status400BadRequest);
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
            ? Problems.Unknown($"Region {id} is not active and has no recorded owner.")
            : TypedResults.Ok(new RegionHistoryAnswer(now, history));
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> ForfeitAsync(
        string region, string by, JournalStore journals, ILogger<JournalStore> logger, CancellationToken cancellation)
    {
        if (!RegionId.TryParse(region, out var id))
            return NoRegion(region);
        if (Problems.NoName(by) is { } problem)
            return problem;

        try
        {
            if (await journals.ForfeitAsync(id, by, cancellation) is not { } server)
                return Problems.Unknown($"Region {id} has no journal to forfeit.");

            Log.Forfeited(logger, by, id.ToString(), server);
            return TypedResults.NoContent();
        }
        catch (Exception exception) when (FenceStore.IsUnreachable(exception, cancellation))
        {
            return Problems.NoDatabase(exception.Message);
        }
    }

    private static async Task<Results<Ok<ForfeitAnswer[]>, ProblemHttpResult>> ForfeitAllAsync(
        string by, LeaderDesk desk, JournalStore journals, ILogger<JournalStore> logger, CancellationToken cancellation)
    {
        if (Problems.NoName(by) is { } problem)
            return problem;

        var map = MeshState.Empty;
        if (!desk.TryLead((state, _, _) => map = state))
            return Problems.NoLeader();

        try
        {
            var forfeited = await journals.ForfeitAllAsync(map, by, cancellation);
            foreach (var (region, server) in forfeited)
                Log.Forfeited(logger, by, region.ToString(), server);
            return TypedResults.Ok(forfeited.Select(one => new ForfeitAnswer(one.Region.ToString(), one.Server)).ToArray());
        }
        catch (Exception exception) when (FenceStore.IsUnreachable(exception, cancellation))
        {
            return Problems.NoDatabase(exception.Message);
        }
    }

    private static ProblemHttpResult NoRegion(string region) =>
        Problems.Bad($"'{region}' is not a valid region id; expected level:x,y,z, such as 0:12,-3,4.");

    private static partial class Log
    {
        [LoggerMessage(3160, LogLevel.Warning, "{Person} forfeited the journal of {Server} for region {Region}; writes that only this journal holds are lost.")]
        public static partial void Forfeited(ILogger logger, string person, string region, string server);
    }
}
