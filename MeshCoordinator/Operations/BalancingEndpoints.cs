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
            .WithSummary("Moves no region for a better balance any more")
            .WithDescription("Deaths, drains and missing backups are still seen to.");
        mesh.MapDelete("/balancing/pause", (IMeshLog log, CancellationToken cancellation) => PauseAsync(false, log, cancellation))
            .WithSummary("Moves regions for a better balance again");
        mesh.MapGet("/plan", Explain).WithSummary("What the planner would do now, and why")
            .WithDescription("It is told as if balancing were not paused. Nothing is done.");
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> PauseAsync(bool paused, IMeshLog log, CancellationToken cancellation) =>
        await log.ProposeAsync([new MeshCommand.PauseBalancing(paused)], cancellation) ? TypedResults.NoContent() : Problems.NoLeader();

    private static Results<Ok<PlanAnswer>, ProblemHttpResult> Explain(
        LeaderDesk desk, IOptions<PlanningOptions> planning, IOptions<PlanetOptions> planet)
    {
        // All servers at once, not in turns.
        var rules = PlanRules.From(planning.Value, planet.Value) with { ServersPerRound = MeshLimits.ServersMax };
        var answer = default(PlanAnswer);
        desk.TryLead((state, memory, now) => answer = new PlanAnswer(state.BalancingPaused, [.. MeshPlanner
            .Explain(state with { BalancingPaused = false }, memory.Reports, rules, now).Select(change => PlanStepAnswer.Of(change, state))]));
        return answer is null ? Problems.NoLeader() : TypedResults.Ok(answer);
    }
}
