using Microsoft.AspNetCore.Http.HttpResults;

namespace PlanetarySurvival.MeshCoordinator.Operations;

/// <summary>Answers that say no, as <c>application/problem+json</c>.</summary>
internal static class Problems
{
    public static ProblemHttpResult Bad(string detail) => TypedResults.Problem(detail, statusCode: StatusCodes.Status400BadRequest);

    public static ProblemHttpResult Unknown(string detail) => TypedResults.Problem(detail, statusCode: StatusCodes.Status404NotFound);

    public static ProblemHttpResult NoDatabase(string problem) =>
        TypedResults.Problem($"The database is unavailable, so the request was not recorded: {problem}", statusCode: StatusCodes.Status503ServiceUnavailable);

    public static ProblemHttpResult NoLeader() => TypedResults.Problem(
        "No coordinator leader is elected or reachable. Retry in a second.", statusCode: StatusCodes.Status503ServiceUnavailable);
}
