using System.Text.Json.Serialization;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Gateway.Operators;

/// <summary>The reason for a kick, ban or mute, and the end of a ban or mute, which is permanent without <c>until</c>.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record OperatorOrder(string? Reason, DateTimeOffset? Until)
{
    /// <summary>The stored end of a permanent ban or mute.</summary>
    public static readonly DateTimeOffset Forever = new(9999, 12, 31, 0, 0, 0, TimeSpan.Zero);

    private const int ReasonLengthMax = 200;

    /// <summary>The body of a request, or the problem to answer with.</summary>
    public static async Task<(OperatorOrder? Order, IResult? Problem)> ReadAsync(HttpContext context)
    {
        var (order, problem) = await JsonBody.ReadAsync<OperatorOrder>(context);
        return order is null || (order.Reason is { Length: > 0 and <= ReasonLengthMax } && PlayerText.IsAllowed(order.Reason))
            ? (order, problem)
            : (null, Problems.Bad($"'reason' must have 1 to {ReasonLengthMax} characters, without control characters. A banned player sees it."));
    }

    /// <summary>The same for a ban or mute, whose end must not have passed.</summary>
    public static async Task<(OperatorOrder? Order, IResult? Problem)> ReadWithEndAsync(HttpContext context, TimeProvider time)
    {
        var (order, problem) = await ReadAsync(context);
        return order?.Until <= time.GetUtcNow() ? (null, Problems.Bad("'until' must be in the future.")) : (order, problem);
    }
}
