using Microsoft.AspNetCore.Http.HttpResults;
using PlanetarySurvival.MeshCoordinator.Leadership;

namespace PlanetarySurvival.MeshCoordinator.Operations;

/// <summary><c>/v1/mesh/clock</c>: the world's time, and the confirmation of a gap (rule F5).</summary>
internal static class ClockEndpoints
{
    public static void MapClock(this IEndpointRouteBuilder mesh)
    {
        mesh.MapGet("/clock", (LeaderDesk desk) => Answer(desk, confirms: false))
            .WithSummary("Compare the world's time with the machines'");
        mesh.MapPut("/clock/confirmation", (LeaderDesk desk) => Answer(desk, confirms: true))
            .WithSummary("Set the world's time to the machines' time of day")
            .WithDescription("Timers that are due by then fire. Lifetimes and retentions do not change. The reply has the times before.");
    }

    private static Results<Ok<ClockAnswer>, ProblemHttpResult> Answer(LeaderDesk desk, bool confirms)
    {
        var answer = default(ClockAnswer);
        desk.TryLead((state, memory, _) =>
        {
            if (desk.ReadWorldTime(state, memory) is not { } time)
                return;

            answer = new ClockAnswer(time.Now, time.Now + memory.WorldClock.Offset, memory.WorldClock.NeedsConfirmation);
            if (confirms)
                memory.WorldClock.Confirm();
        });
        return answer is null ? Problems.NoLeader() : TypedResults.Ok(answer);
    }
}

/// <param name="WorldTime">What the game sees, and timers go by.</param>
/// <param name="MeshTime">The time of day of most machines.</param>
/// <param name="NeedsConfirmation">Whether they are over a day apart, so that the world's time does not follow by itself.</param>
internal sealed record ClockAnswer(DateTimeOffset WorldTime, DateTimeOffset MeshTime, bool NeedsConfirmation);
