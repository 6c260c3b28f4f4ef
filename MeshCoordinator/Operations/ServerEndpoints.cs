using Microsoft.AspNetCore.Http.HttpResults;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Leadership;
using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Operations;

/// <summary><c>/v1/mesh/servers</c>: what game servers report, and emptying them.</summary>
internal static class ServerEndpoints
{
    public static void MapServers(this IEndpointRouteBuilder mesh)
    {
        mesh.MapGet("/servers", List).WithSummary("All game servers with their load");
        mesh.MapPut("/servers/{server}/drain", (string server, IMeshLog log, CancellationToken cancellation) => DrainAsync(server, true, log, cancellation))
            .WithSummary("Moves all regions away from a server, and gives it none")
            .WithDescription("Until this is taken back. A new start of the server stays empty, too.")
            .ProducesProblem(StatusCodes.Status404NotFound);
        mesh.MapDelete("/servers/{server}/drain", (string server, IMeshLog log, CancellationToken cancellation) => DrainAsync(server, false, log, cancellation))
            .WithSummary("Lets a server have regions again").ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static Results<Ok<ServerAnswer[]>, ProblemHttpResult> List(LeaderDesk desk)
    {
        ServerAnswer[] servers = [];
        return desk.TryLead((state, memory, now) => servers = ServerAnswer.Of(state, memory.Reports, now)) ? TypedResults.Ok(servers) : Problems.NoLeader();
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> DrainAsync(string server, bool drained, IMeshLog log, CancellationToken cancellation)
    {
        var state = log.Applied;
        if (!state.Servers.ContainsKey(server) && !state.Drained.Contains(server))
            return Problems.Unknown($"There is no server '{server}'. GET /v1/mesh/servers lists them.");

        return await log.ProposeAsync([new MeshCommand.Drain(server, drained)], cancellation) ? TypedResults.NoContent() : Problems.NoLeader();
    }
}
