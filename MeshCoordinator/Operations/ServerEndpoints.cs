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
        mesh.MapGet("/servers", List).WithSummary("List the game servers and their load");
        mesh.MapPut("/servers/{server}/drain", (string server, IMeshLog log, CancellationToken cancellation) => DrainAsync(server, true, log, cancellation))
            .WithSummary("Drain a server: migrate its regions away and assign it no new ones")
            .WithDescription("The server stays drained, even after a restart, until it is undrained. The last ready server is refused.")
            .ProducesProblem(StatusCodes.Status404NotFound).ProducesProblem(StatusCodes.Status409Conflict);
        mesh.MapDelete("/servers/{server}/drain", UndrainAsync)
            .WithSummary("Undrain a server and end its exclusion, so that it can own regions again")
            .ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static Results<Ok<ServerAnswer[]>, ProblemHttpResult> List(LeaderDesk desk)
    {
        ServerAnswer[] servers = [];
        return desk.TryLead((state, memory, now) => servers = ServerAnswer.Of(state, memory.Reports, now)) ? TypedResults.Ok(servers) : Problems.NoLeader();
    }

    private static Task<Results<NoContent, ProblemHttpResult>> UndrainAsync(
        string server, LeaderDesk desk, IMeshLog log, CancellationToken cancellation)
    {
        if (log.Applied.Servers.ContainsKey(server))
            desk.TryLead((_, memory, _) => memory.Healer.Readmit(server));
        return DrainAsync(server, drained: false, log, cancellation);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> DrainAsync(string server, bool drained, IMeshLog log, CancellationToken cancellation)
    {
        var state = log.Applied;
        if (!state.Servers.ContainsKey(server) && !state.Drained.Contains(server))
            return Problems.Unknown($"Server '{server}' does not exist. GET /v1/mesh/servers lists the servers.");

        var ready = state.Servers.Values.Where(one => one is { State: ServerState.Ready, Leaving: false }).Select(one => one.Name);
        if (drained && ready.Except(state.Drained).SequenceEqual([server]))
        {
            return TypedResults.Problem(
                $"{server} is the last ready server, so its regions have nowhere to go. Start or undrain another server first.",
                statusCode: StatusCodes.Status409Conflict);
        }

        return await log.ProposeAsync([new MeshCommand.Drain(server, drained)], cancellation) ? TypedResults.NoContent() : Problems.NoLeader();
    }
}
