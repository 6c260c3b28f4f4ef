using Microsoft.AspNetCore.Http.HttpResults;
using PlanetarySurvival.MeshCoordinator.Storage;
using PlanetarySurvival.MeshCoordinator.Voting;

namespace PlanetarySurvival.MeshCoordinator.Operations;

/// <summary>The routes of a standby cluster. It has no leader, so each coordinator answers for itself.</summary>
internal static partial class TakeoverEndpoints
{
    public static void MapTakeover(this IEndpointRouteBuilder mesh)
    {
        mesh.MapGet("/standby", (Standby standby) => StandbyAnswer.Of(standby))
            .WithSummary("Get whether this cluster is a standby, and whether it could take over");
        mesh.MapPut("/takeover", TakeOverAsync)
            .WithSummary("Take the world over from the active mesh")
            .WithDescription(
                "Writes since the last checkpoints are lost. 'by' names the responsible person and is recorded. " +
                "409: this is no standby, no game server waits, or the active mesh still runs and 'force' is not set.")
            .ProducesProblem(StatusCodes.Status400BadRequest).ProducesProblem(StatusCodes.Status409Conflict);
    }

    private static async Task<Results<Ok<TakeoverAnswer>, ProblemHttpResult>> TakeOverAsync(
        string by, Standby standby, TakeoverStore store, IHostApplicationLifetime program, ILogger<TakeoverStore> logger,
        bool force = false)
    {
        if (Problems.NoName(by) is { } problem)
            return problem;

        // A request may have waited in a hung process while another coordinator took over.
        var replaced = standby.ActiveMeshId;
        if (Obstacle(StandbyAnswer.Of(standby), force) is { } obstacle)
            return TypedResults.Problem(obstacle, statusCode: StatusCodes.Status409Conflict);

        try
        {
            // The caller cannot cancel it: a commit that this process does not hear of would leave the world to nobody.
            if (await store.TakeOverAsync(replaced, Guid.NewGuid(), by, program.ApplicationStopping) is not { } done)
                return TypedResults.Problem("Another takeover came first.", statusCode: StatusCodes.Status409Conflict);

            standby.TakeOver(done.Group);
            LogTakenOver(logger, by, done.Journals.Count, done.Players);
            return TypedResults.Ok(new TakeoverAnswer(
                done.AliveAt, done.Players, [.. done.Journals.Select(one => new ForfeitAnswer(one.Region.ToString(), one.Server))]));
        }
        catch (Exception exception) when (FenceStore.IsUnreachable(exception, program.ApplicationStopping))
        {
            return TypedResults.Problem(
                $"The database did not confirm the takeover, so repeat it: {exception.Message}",
                statusCode: StatusCodes.Status503ServiceUnavailable);
        }
    }

    private static string? Obstacle(StandbyAnswer now, bool force) => now switch
    {
        { IsStandby: false } => "This cluster is not a standby. A standby needs the database and most of its coordinators.",
        { Servers: 0 } => "No game server of this cluster is running, so nobody could play here.",
        { IsActiveMeshSilent: false } when !force =>
            "The active mesh still writes to the database. Stop it first, which loses nothing, or force the takeover.",
        _ => null,
    };

    [LoggerMessage(3264, LogLevel.Warning,
        "{Person} gave the world to this cluster. {Regions} regions continue from their checkpoints; {Players} players were in the world.")]
    private static partial void LogTakenOver(ILogger logger, string person, int regions, int players);
}

/// <summary>How a cluster stands.</summary>
/// <param name="IsStandby">Whether its coordinators wait for a takeover. The other fields count only then.</param>
/// <param name="Servers">How many game servers wait.</param>
/// <param name="IsActiveMeshSilent">Whether the leader of the active mesh has stopped writing to the database.</param>
internal sealed record StandbyAnswer(bool IsStandby, int Servers, bool IsActiveMeshSilent)
{
    public static StandbyAnswer Of(Standby standby) =>
        new(standby.IsStandingBy, standby.Servers, standby.Silence >= Standby.SilenceOfLostMesh);
}

/// <summary>What a takeover has cost.</summary>
/// <param name="LastAliveAt">When the leader of the replaced mesh last wrote to the database.</param>
/// <param name="Players">How many players were in the world.</param>
/// <param name="Journals">The regions that continue from their checkpoints without their journals.</param>
internal sealed record TakeoverAnswer(DateTime? LastAliveAt, int Players, ForfeitAnswer[] Journals);
