using Microsoft.AspNetCore.Http.HttpResults;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Leadership;
using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Operations;

/// <summary><c>/v1/mesh/isolations</c> and <c>/v1/mesh/handlers</c>: what the servers do not run.</summary>
internal static class IsolationEndpoints
{
    public static void MapIsolations(this IEndpointRouteBuilder mesh)
    {
        const string naming = "The name may be any part of a handler's name that no other has.";
        mesh.MapGet("/isolations", (LeaderDesk desk) => Answer(Read(desk)?.Isolations.Where(one => one.Part.Handler.Length == 0)))
            .WithSummary("List the regions and players that are isolated because they ended servers");
        mesh.MapDelete("/isolations/{id}", ReopenAsync).WithSummary("Reopen an isolated region or player")
            .ProducesProblem(StatusCodes.Status404NotFound);
        mesh.MapGet("/handlers", (LeaderDesk desk) => Answer(Read(desk)?.Handlers)).WithSummary("List the game's handlers");
        mesh.MapPut("/handlers/{name}/off", SwitchAsync).WithSummary("Switch a handler off on all servers").WithDescription(naming)
            .ProducesProblem(StatusCodes.Status404NotFound);
        mesh.MapDelete("/handlers/{name}/off", SwitchAsync).WithSummary("Switch a handler on again").WithDescription(naming)
            .ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static async Task<Results<Ok<PartAnswer[]>, ProblemHttpResult>> ReopenAsync(
        string id, LeaderDesk desk, IMeshLog log, CancellationToken cancellation)
    {
        if (Read(desk) is not var (isolations, _))
            return Problems.NoLeader();
        if (Array.Find(isolations, one => IsNamed(one, id)) is not { Part: var part } isolation)
            return Problems.Unknown($"'{id}' is not isolated. 'ops isolated' lists what is.");

        desk.TryLead((_, memory, _) => memory.Reports.Faults.Forgive(part));
        var isOnlyInMemory = log.HasOlderMember && !log.Applied.Isolations.Contains(isolation);
        return Answer(isOnlyInMemory || await log.ProposeAsync([new MeshCommand.Reopen(part)], cancellation) ? [isolation] : null);
    }

    private static async Task<Results<Ok<PartAnswer[]>, ProblemHttpResult>> SwitchAsync(
        string name, HttpRequest request, LeaderDesk desk, IMeshLog log, CancellationToken cancellation)
    {
        if (Read(desk) is not var (_, all))
            return Problems.NoLeader();

        var matches = Array.Find(all, one => IsNamed(one, name)) is { } exact
            ? [exact]
            : Array.FindAll(all, one => Plain(one.Part.Name).Contains(Plain(name), StringComparison.Ordinal));
        if (matches is not [{ Part: var part }])
            return Problems.Unknown($"{matches.Length} handlers match '{name}', but exactly one must. 'ops handler list' shows the names.");
        if (log.HasOlderMember)
            return Problems.Bad("A coordinator of an older release could not read this change. Finish the upgrade first.");

        var isOff = HttpMethods.IsPut(request.Method);
        var state = new Isolation(part, isOff ? "off" : "on");
        if (!await log.ProposeAsync([isOff ? new MeshCommand.Isolate(state) : new MeshCommand.Reopen(part)], cancellation))
            return Problems.NoLeader();
        return !isOff || log.Applied.Isolations.Contains(state)
            ? Answer([state])
            : Problems.Bad($"At most {MeshLimits.IsolationsMax} handlers, regions and players can be switched off or isolated.");
    }

    private static (Isolation[] Isolations, Isolation[] Handlers)? Read(LeaderDesk desk)
    {
        (Isolation[], Isolation[])? known = null;
        desk.TryLead((state, memory, _) =>
        {
            var on = memory.Reports.Handlers.Select(name => new Isolation(new WorldPart(Handler: name), "on"));
            var handlers = state.Isolations.Where(one => one.Part.Handler.Length > 0).UnionBy(on, one => one.Part);
            known = ([.. memory.Reports.Faults.Isolations(state)], [.. handlers]);
        });
        return known;
    }

    private static bool IsNamed(Isolation isolation, string name) => Plain(isolation.Part.Name) == Plain(name);

    private static string Plain(string name) => string.Concat(name.Where(letter => !char.IsWhiteSpace(letter))).ToUpperInvariant();

    private static Results<Ok<PartAnswer[]>, ProblemHttpResult> Answer(IEnumerable<Isolation>? parts) => parts is null
        ? Problems.NoLeader()
        : TypedResults.Ok(parts.Select(one => new PartAnswer(one.Part.Kind, one.Part.Name, one.Detail)).ToArray());
}

/// <summary>A region, player or handler.</summary>
/// <param name="Kind">region, player or handler.</param>
/// <param name="Id">The id of the region or player, or the handler's name.</param>
/// <param name="Detail">Why it is isolated. For a handler: on or off.</param>
internal sealed record PartAnswer(string Kind, string Id, string Detail);
