using Microsoft.AspNetCore.Http.HttpResults;
using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Operations;

/// <summary>Answers that say no, as <c>application/problem+json</c>.</summary>
internal static class Problems
{
    public static ProblemHttpResult Bad(string detail) => TypedResults.Problem(detail, statusCode: StatusCodes.Status400BadRequest);

    /// <summary>Null if the name of a responsible person can be recorded.</summary>
    public static ProblemHttpResult? NoName(string by) => by.Length is 0 or > MeshLimits.NameBytesMax || by.Any(char.IsControl)
        ? Bad($"'by' must be 1 to {MeshLimits.NameBytesMax} characters long, without control characters.")
        : null;

    public static ProblemHttpResult Unknown(string detail) => TypedResults.Problem(detail, statusCode: StatusCodes.Status404NotFound);

    public static ProblemHttpResult NoDatabase(string problem) =>
        TypedResults.Problem($"The database is unavailable, so the request was not recorded: {problem}", statusCode: StatusCodes.Status503ServiceUnavailable);

    public static ProblemHttpResult NoLeader() => TypedResults.Problem(
        "No coordinator leader is elected or reachable. Retry in a second.", statusCode: StatusCodes.Status503ServiceUnavailable);
}
