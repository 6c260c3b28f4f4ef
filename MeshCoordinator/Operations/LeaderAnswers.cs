using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Registration;

namespace PlanetarySurvival.MeshCoordinator.Operations;

/// <summary>Only the leader knows what servers report, and only it can change anything: whoever else is asked asks the leader.</summary>
internal sealed class LeaderAnswers(IMeshLog log, Leaderships leaderships, LeaderCalls calls) : IEndpointFilter
{
    public async ValueTask<object?> InvokeAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        if (log.Leading is not null)
            return await next(context);

        var request = context.HttpContext.Request;
        var leadership = leaderships.Current();
        if (leadership.Standby)
            return TypedResults.Problem(
                "This cluster is a standby, and has no leader. 'ops takeover' gives it the world.",
                statusCode: StatusCodes.Status503ServiceUnavailable);
        if (leadership.LeaderAddress.Length == 0 || leadership.Leader == leadership.Self || request.Headers.ContainsKey(LeaderCalls.PassedOnBy))
            return Problems.NoLeader();

        using var answer = await calls.AskAsync(request, leadership.LeaderAddress, leadership.Self);
        if (answer is null)
            return Problems.NoLeader();

        context.HttpContext.Response.StatusCode = (int)answer.StatusCode;
        context.HttpContext.Response.ContentType = answer.Content.Headers.ContentType?.ToString();
        await answer.Content.CopyToAsync(context.HttpContext.Response.Body, context.HttpContext.RequestAborted);
        return Results.Empty;
    }
}
