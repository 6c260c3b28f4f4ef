using System.Security.Claims;
using PlanetarySurvival.Gateway.Accounts;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Gateway.Edge;
using PlanetarySurvival.Gateway.Map;
using PlanetarySurvival.Gateway.Tokens;

namespace PlanetarySurvival.Gateway.Tickets;

/// <summary>Letting players in.</summary>
internal static class TicketsSetup
{
    private const int RetryAfterSeconds = 1;

    /// <summary>Within the default limit of requests for an account.</summary>
    private const int QueueRetryAfterSeconds = 4;

    public static void AddTickets(this WebApplicationBuilder builder)
    {
        builder.Services.AddOptions<TicketOptions>().BindConfiguration(TicketOptions.Section).ValidateDataAnnotations().ValidateOnStart();
        builder.Services.AddSingleton<PlayerHints>();
        builder.Services.AddSingleton<Whereabouts>();
        builder.Services.AddSingleton<GameServerCalls>();
        builder.Services.AddSingleton<JoinTraces>();
        builder.Services.AddSingleton<TicketQueue>();
        builder.Services.AddSingleton<QueuePasses>();
        builder.Services.AddSingleton<TicketOffice>();
        builder.Services.AddSingleton<WorldPlanet>();
    }

    public static void MapTickets(this WebApplication app)
    {
        app.MapGet("/v1/planets/{id}/{part}", SendPartAsync).RequireAuthorization().RequireRateLimiting(RateLimits.PerAddress)
            .WithSummary("Download a part of the planet that a ticket names")
            .Produces<byte[]>(contentType: "application/octet-stream").ProducesProblem(StatusCodes.Status404NotFound);
        app.MapPost("/v1/tickets", IssueAsync).RequireAuthorization().RequireRateLimiting(RateLimits.PerAddress)
            .WithMetadata(new AddressLimitExemption(IsQueued))
            .WithSummary("Request a ticket for the player's game server")
            .WithDescription(
                "A ticket takes the player over from other devices. An automatic reconnect must not: it sends the session of its last ticket as 'resume', " +
                "and in every request the same random 'client'. 403: the player is banned. 409: another client has logged in since that session. " +
                "503: no server can accept the player now; Retry-After gives the seconds to wait. If the server is full, the problem also has " +
                "the player's 'queuePosition', and a 'queuePass' to send as 'pass' with the next request.")
            .Produces<TicketReply>().ProducesProblem(StatusCodes.Status403Forbidden).ProducesProblem(StatusCodes.Status409Conflict)
            .ProducesProblem(StatusCodes.Status503ServiceUnavailable);
    }

    private static async Task<IResult> SendPartAsync(string id, int part, WorldPlanet planet, HttpContext context)
    {
        if (await planet.ReadPartAsync(id, part, context.RequestAborted) is not { } bytes)
            return Problems.Of(StatusCodes.Status404NotFound, "The world has no such part of a planet.");

        context.Response.Headers.CacheControl = "private, max-age=31536000, immutable";
        return Results.Bytes(bytes);
    }

    // Many players behind one address may wait at once. The limit of each account still applies.
    private static bool IsQueued(HttpContext context) => PlayerTokens.TryRead(context.User, out var player, out _) &&
        context.RequestServices.GetRequiredService<QueuePasses>().Read(player, context.Request.Query["pass"]) is not null;

    private static async Task<IResult> IssueAsync(
        HttpContext context, ClaimsPrincipal user, TicketQueue queue, TicketOffice office, RelayDoor relays, RateLimits limits,
        AccountStore accounts, QueuePasses passes, MeshBoard board, WorldPlanet planet, TimeProvider time, CancellationToken cancellation,
        bool relay = false, Guid? client = null, long? resume = null, string? pass = null)
    {
        if (!PlayerTokens.TryRead(user, out var player, out var name))
            return Problems.Unauthorized("The token does not identify a player.");
        if (await limits.TakeAsync(player.ToString(), cancellation) is { } retryAfter)
            return Problems.TooMany(context, retryAfter);

        // The client's next connection may find the active cluster.
        if (board.Current.IsStandby)
        {
            context.Response.Headers.Connection = "close";
            return Problems.ComeBack(context, ActiveHealthCheck.Problem, RetryAfterSeconds);
        }

        var since = passes.Read(player, pass) ?? time.GetUtcNow();

        // This query is what the queue paces. The account may have been deleted while the request waited for its turn.
        var (hasRun, names) = await queue.TryRunAsync(() => accounts.NamesAsync([player], cancellation), cancellation);
        if (!hasRun)
            return Problems.ComeBack(context, "Too many players are joining at once, or the database is slow.", RetryAfterSeconds);
        if (names is not { Count: > 0 })
            return Confirmations.Gone();

        var (ticket, wait) = await office.IssueAsync(user, player, name, client, resume, since, cancellation);
        if (wait is { QueuePosition: > 0 })
        {
            var place = new Dictionary<string, object?> { ["queuePosition"] = wait.QueuePosition, ["queuePass"] = passes.Issue(player, since) };
            return Problems.ComeBack(context, wait.Reason, wait.HasRoomSoon ? RetryAfterSeconds : QueueRetryAfterSeconds, place);
        }

        return ticket is not null
            ? Results.Json(ticket with
            {
                Relay = relays.Open(player, context.Request.Host.Host, relay),
                Planet = await planet.DescribeAsync(cancellation),
            })
            : wait is not null ? Problems.ComeBack(context, wait.Reason, RetryAfterSeconds)
            : Problems.Of(StatusCodes.Status409Conflict, "The account has logged in from another client.");
    }
}
