using System.Text.Json.Serialization;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Gateway.Operators;

namespace PlanetarySurvival.Gateway.Games;

/// <summary>The routes of the mailbox. Only the limit of the caller's key applies to them.</summary>
internal static class MailRoutes
{
    private const int KeyLengthMax = 128;
    private const int ItemTypesMax = 32;
    private const int RetryAfterSeconds = 60;

    public static void MapMail(this WebApplication app)
    {
        var mail = app.MapGroup("/v1/admin/players/{name}/mail").RequireAuthorization(AdmissionSetup.Shops)
            .ProducesProblem(StatusCodes.Status404NotFound).ProducesProblem(StatusCodes.Status429TooManyRequests);
        mail.MapPut("{key}", PutAsync)
            .WithSummary("Grant items to a player, exactly once for each key")
            .WithDescription(
                "The player is a name, or 'id:' and a player id. 200: the key was used for the same items before. 409: for other items, " +
                "unless there is a Retry-After. 410: for a deleted player of that name. Repeat the call after a 5xx or a Retry-After.")
            .Accepts<MailRequest>("application/json").Produces<MailReply>(StatusCodes.Status201Created).Produces<MailReply>()
            .ProducesProblem(StatusCodes.Status409Conflict).ProducesProblem(StatusCodes.Status410Gone);
        mail.MapGet("{key}", ShowAsync).WithSummary("Show one grant, and whether it has been delivered").Produces<MailReply>();
        mail.MapGet("", ListAsync).WithSummary("List a player's grants").Produces<List<MailReply>>();
    }

    private static async Task<IResult> PutAsync(
        string name, string key, HttpContext context, Mailboxes mailboxes, AuditLog audit, CancellationToken cancellation)
    {
        var (request, problem) = await JsonBody.ReadAsync<MailRequest>(context);
        if (request is null)
            return problem!;
        if (!IsKey(key))
            return BadKey();
        if (request.Items is not { Count: > 0 and <= ItemTypesMax } ||
            request.Items.Any(item => !IsName(item.Key) || item.Value is < 1 or > Mailboxes.UnitsMax))
        {
            return Problems.Bad(
                $"'items' must give 1 to {Mailboxes.UnitsMax} units for each of 1 to {ItemTypesMax} item names, " +
                "such as {\"brick\": 10}.");
        }

        if (await mailboxes.FindAsync(name, cancellation) is not { } to)
            return Problems.NoPlayer(name);

        name = name.Trim();
        (string Name, uint Units)[] items = [.. request.Items.Select(item => (item.Key, (uint)item.Value))];
        var listed = string.Join(", ", items.Select(item => $"{item.Units} {item.Name.Trim()}"));
        await audit.NoteAsync(context.User, "give", to.Player, $"{listed} (key {key})", cancellation);
        var result = await mailboxes.PutAsync(to, key, items, cancellation);
        return result.Outcome switch
        {
            MailOutcome.Accepted => await ReplyAsync(name, to, key, StatusCodes.Status201Created, mailboxes, cancellation),
            MailOutcome.Repeated => await ReplyAsync(name, to, key, StatusCodes.Status200OK, mailboxes, cancellation),
            MailOutcome.UnknownItem => Problems.Bad($"The world has no item '{result.Item}'."),
            MailOutcome.TooMany => Problems.Bad($"The entries for '{result.Item}' add up to more than {Mailboxes.UnitsMax} units."),
            MailOutcome.KeyInUse => Problems.Of(
                StatusCodes.Status409Conflict, $"The key {key} has granted other items to {name}. Use a new key for each grant."),
            MailOutcome.Retired => Problems.Of(
                StatusCodes.Status410Gone, $"The key {key} was used for an earlier player called {name}. Grant by player id instead."),
            MailOutcome.NotOpened => NotYet("No game server has opened this world yet. Retry once one has started."),
            MailOutcome.Full => NotYet($"{Mailboxes.PendingMax} grants are waiting for {name}. Retry after the player has logged in."),
            _ => Problems.NoPlayer(name),
        };

        IResult NotYet(string detail)
        {
            context.Response.Headers.RetryAfter = $"{RetryAfterSeconds}";
            return Problems.Of(StatusCodes.Status409Conflict, detail);
        }
    }

    private static async Task<IResult> ShowAsync(string name, string key, Mailboxes mailboxes, CancellationToken cancellation) =>
        !IsKey(key) ? BadKey()
        : await mailboxes.FindAsync(name, cancellation) is not { } to ? Problems.NoPlayer(name)
        : await ReplyAsync(name, to, key, StatusCodes.Status200OK, mailboxes, cancellation);

    private static async Task<IResult> ListAsync(string name, Mailboxes mailboxes, CancellationToken cancellation) =>
        await mailboxes.FindAsync(name, cancellation) is { } to
            ? Results.Json(await mailboxes.ReadAsync(to.Player, key: null, cancellation))
            : Problems.NoPlayer(name);

    private static async Task<IResult> ReplyAsync(
        string name, Recipient to, string key, int status, Mailboxes mailboxes, CancellationToken cancellation) =>
        await mailboxes.ReadAsync(to.Player, key, cancellation) is [var mail]
            ? Results.Json(mail, statusCode: status)
            : Problems.Of(StatusCodes.Status404NotFound, $"{name.Trim()} has no mail with the key {key}.");

    private static bool IsName(string text) => text.Trim() is [_, ..] name && !name.Any(char.IsControl);

    public static bool IsKey(string key) =>
        key.Length <= KeyLengthMax && key.All(one => char.IsAsciiLetterOrDigit(one) || one is '-' or '_' or '.' or ':');

    public static IResult BadKey() =>
        Problems.Bad($"The key must have 1 to {KeyLengthMax} letters a-z, digits, hyphens, underscores, dots or colons.");
}

/// <summary>The body of a grant.</summary>
/// <param name="Items">The units by item name.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record MailRequest(Dictionary<string, long>? Items);
