using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Extensions.Options;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Leadership;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;

namespace PlanetarySurvival.MeshCoordinator.Operations;

/// <summary><c>/v1/mesh/balancing</c> and <c>/v1/mesh/plan</c>: whether regions are moved for a better balance, and what would be done now.</summary>
internal static class BalancingEndpoints
{
    public static void MapBalancing(this IEndpointRouteBuilder mesh)
    {
        mesh.MapPut("/balancing/pause", (IMeshLog log, CancellationToken cancellation) => PauseAsync(true, log, cancellation))
            .WithSummary("Pause load balancing")
            .WithDescription("Failover, draining and the replacement of missing replicas continue.");
        mesh.MapDelete("/balancing/pause", (IMeshLog log, CancellationToken cancellation) => PauseAsync(false, log, cancellation))
            .WithSummary("Resume load balancing");
        mesh.MapGet("/plan", Explain).WithSummary("Preview the planner's next steps and their reasons")
            .WithDescription("A dry run that changes nothing. It includes balancing steps even while balancing is paused.");
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> PauseAsync(bool paused, IMeshLog log, CancellationToken cancellation) =>
        await log.ProposeAsync([new MeshCommand.PauseBalancing(paused)], cancellation) ? TypedResults.NoContent() : Problems.NoLeader();

    private static Results<Ok<PlanAnswer>, ProblemHttpResult> Explain(
        LeaderDesk desk, IOptions<PlanningOptions> planning, IOptions<PlanetOptions> planet)
    {
        var rules = PlanRules.From(planning.Value, planet.Value);
        var answer = default(PlanAnswer);
        desk.TryLead((state, memory, now) => answer = PlanAnswer.Of(state, memory.Reports, rules, now));
        return answer is null ? Problems.NoLeader() : TypedResults.Ok(answer);
    }
}
