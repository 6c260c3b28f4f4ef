using System.Security.Claims;
using System.Text.Json.Serialization;
using PlanetarySurvival.Gateway.Accounts;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Gateway.Operators;
using PlanetarySurvival.Gateway.Tokens;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Teleports;

/// <summary>A player returns to its spawn point, or an operator moves a player.</summary>
internal static class TeleportsSetup
{
    /// <summary>The greatest distance of a destination from the mean surface. Terrain stays within 300 m of it.</summary>
    private const int AltitudeMetresMax = 500;

    private const int RetryAfterSeconds = 2;

    public static void AddTeleports(this WebApplicationBuilder builder)
    {
        builder.Services.AddOptions<ReturnOptions>().BindConfiguration(ReturnOptions.Section).ValidateDataAnnotations().ValidateOnStart();
        builder.Services.AddSingleton<TeleportStore>();
    }

    public static void MapTeleports(this WebApplication app)
    {
        app.MapPost("/v1/return-to-spawn", ReturnAsync).RequireAuthorization().RequireRateLimiting(RateLimits.PerAddress)
            .WithSummary("Move the player to its spawn point after a delay")
            .WithDescription(
                "Repeating the request while the order is pending gives the time left. 409: the cool-down is running, or an operator's order is pending; " +
                "'secondsLeft' and Retry-After give the seconds to wait.")
            .Produces<ReturnReply>(StatusCodes.Status202Accepted).ProducesProblem(StatusCodes.Status409Conflict);

        var teleport = app.MapGroup("/v1/admin/players/{name}/teleport").RequireAuthorization(AdmissionSetup.Operators)
            .RequireRateLimiting(RateLimits.PerAddress).ProducesProblem(StatusCodes.Status404NotFound);
        teleport.MapPost("", OrderAsync)
            .WithSummary("Move a player to a place or to its spawn point")
            .WithDescription("The order replaces any other. For an offline player it waits until the next login.")
            .Accepts<TeleportRequest>("application/json")
            .Produces<StoredTeleport>(StatusCodes.Status202Accepted).ProducesProblem(StatusCodes.Status503ServiceUnavailable);
        teleport.MapGet("", ShowAsync).WithSummary("Show a player's latest teleport order").Produces<StoredTeleport>();
    }

    private static async Task<IResult> ReturnAsync(
        HttpContext context, ClaimsPrincipal user, TeleportStore teleports, CancellationToken cancellation)
    {
        if (!PlayerTokens.TryRead(user, out var player, out _))
            return Problems.Unauthorized("The token does not identify a player.");

        var (outcome, left) = await teleports.ReturnAsync(player, cancellation);
        var seconds = Math.Max(0, (int)Math.Ceiling(left.TotalSeconds));
        return outcome switch
        {
            ReturnOutcome.Pending => Results.Json(new ReturnReply(seconds), statusCode: StatusCodes.Status202Accepted),
            ReturnOutcome.CoolingDown => NotYet($"You can return to the spawn point again in {seconds} s.", seconds),
            ReturnOutcome.OperatorOrderPending => NotYet("An operator is moving you. Retry after that.", RetryAfterSeconds),
            _ => Problems.Unauthorized("The account no longer exists."),
        };

        IResult NotYet(string detail, int secondsLeft)
        {
            context.Response.Headers.RetryAfter = $"{secondsLeft}";
            return Results.Problem(detail, statusCode: StatusCodes.Status409Conflict, extensions: [new("secondsLeft", secondsLeft)]);
        }
    }

    private static async Task<IResult> OrderAsync(
        string name, HttpContext context, ClaimsPrincipal user, AccountStore accounts, TeleportStore teleports, AuditLog audit, CancellationToken cancellation)
    {
        var (request, problem) = await JsonBody.ReadAsync<TeleportRequest>(context);
        if (request is null)
            return problem!;

        var place = request is { X: { } x, Y: { } y, Z: { } z } ? new PlayerPlace(x, y, z) : null;
        if (place is null && request is not (null, null, null))
            return Problems.Bad("Give all of 'x', 'y' and 'z', or none of them for the spawn point.");
        if (place is not null && await RefuseAsync(place, context, teleports, cancellation) is { } refusal)
            return refusal;
        if (await accounts.FindPlayerAsync(name, cancellation) is not { } player)
            return Problems.NoPlayer(name);

        await audit.NoteAsync(user, "teleport", player, $"to {place?.ToString() ?? "the spawn point"}", cancellation);
        return await teleports.OrderAsync(player, place, cancellation) is { } order
            ? Results.Json(order, statusCode: StatusCodes.Status202Accepted)
            : Problems.NoPlayer(name);
    }

    private static async Task<IResult?> RefuseAsync(PlayerPlace place, HttpContext context, TeleportStore teleports, CancellationToken cancellation)
    {
        if (await teleports.ReadRadiusAsync(cancellation) is not { } radius)
            return Problems.ComeBack(context, "The planet's radius is unknown until a game server has started.", RetryAfterSeconds);

        var distance = place.DistanceMetres(new PlayerPlace(0, 0, 0));
        return Math.Abs(distance - radius) <= AltitudeMetresMax ? null : Problems.Bad(FormattableString.Invariant(
            $"The place is {distance:0} m from the planet's centre, but must be {radius - AltitudeMetresMax} to {radius + AltitudeMetresMax} m from it."));
    }

    private static async Task<IResult> ShowAsync(string name, AccountStore accounts, TeleportStore teleports, CancellationToken cancellation) =>
        await accounts.FindPlayerAsync(name, cancellation) is not { } player ? Problems.NoPlayer(name)
        : await teleports.FindAsync(player, cancellation) is { } order ? Results.Json(order)
        : Problems.Of(StatusCodes.Status404NotFound, $"{name.Trim()} has no teleport order.");
}

/// <summary>The seconds until the player is moved.</summary>
internal sealed record ReturnReply(int SecondsLeft);

/// <summary>A destination in metres from the planet's centre. An empty object means the player's spawn point.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record TeleportRequest(double? X, double? Y, double? Z);
