using System.Security.Claims;
using System.Text.Json.Serialization;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Gateway.Accounts;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Gateway.Operators;

namespace PlanetarySurvival.Gateway.Games;

/// <summary>The routes that activate a game, and those of the mailbox.</summary>
internal static class GamesSetup
{
    private const int KeyLengthMax = 128;
    private const int ItemTypesMax = 32;
    private const int UnitsMax = 1_000_000;
    private const int NameLengthMax = 200;

    public static void AddGames(this WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<GameActivation>();
        builder.Services.AddSingleton<Mailboxes>();
    }

    public static void MapGames(this WebApplication app)
    {
        var game = app.MapGroup("/v1/admin/game").RequireRateLimiting(RateLimits.PerAddress);
        game.MapGet("", (GameActivation activation, CancellationToken cancellation) => activation.ReadAsync(cancellation))
            .RequireAuthorization(AdmissionSetup.Operators).WithSummary("Show the world's game, and what each game server could run");
        game.MapPut("", ActivateAsync).RequireAuthorization(AdmissionSetup.Admins)
            .WithSummary("Activate a game and the mailbox, or with a null game only the mailbox")
            .WithDescription("It cannot be undone, and released game servers no longer start on the world. 409: a game server could not run it.")
            .Accepts<ActivationRequest>("application/json").Produces<GameState>().ProducesProblem(StatusCodes.Status409Conflict);

        var mail = app.MapGroup("/v1/admin/players/{name}/mail").RequireAuthorization(AdmissionSetup.Operators)
            .RequireRateLimiting(RateLimits.PerAddress).ProducesProblem(StatusCodes.Status404NotFound);
        mail.MapPut("{key}", PutAsync)
            .WithSummary("Grant items to a player, exactly once for each key")
            .WithDescription("An offline player gets them at the next login. 200: the key was used for the same items before. 409: for other items.")
            .Accepts<MailRequest>("application/json").Produces<MailReply>(StatusCodes.Status201Created).Produces<MailReply>()
            .ProducesProblem(StatusCodes.Status409Conflict);
        mail.MapGet("{key}", ShowAsync).WithSummary("Show one grant, and whether it has been delivered").Produces<MailReply>();
        mail.MapGet("", ListAsync).WithSummary("List a player's grants").Produces<List<MailReply>>();
    }

    private static async Task<IResult> ActivateAsync(
        HttpContext context, ClaimsPrincipal user, GameActivation activation, AuditLog audit, CancellationToken cancellation)
    {
        var (request, problem) = await JsonBody.ReadAsync<ActivationRequest>(context);
        if (request is null)
            return problem!;
        if (request.Game is not null && !IsName(request.Game))
            return Problems.Bad("'game' must be the name of the servers' game, or null for the mailbox alone.");

        var game = request.Game?.Trim();
        await audit.NoteAsync(user, "activate", game ?? "the mailbox", cancellation);
        return await activation.ActivateAsync(game, cancellation) is { } refusal
            ? Problems.Of(StatusCodes.Status409Conflict, refusal)
            : Results.Json(await activation.ReadAsync(cancellation));
    }

    private static async Task<IResult> PutAsync(
        string name, string key, HttpContext context, ClaimsPrincipal user, AccountStore accounts, Mailboxes mailboxes, AuditLog audit,
        CancellationToken cancellation)
    {
        var (request, problem) = await JsonBody.ReadAsync<MailRequest>(context);
        if (request is null)
            return problem!;
        if (!IsKey(key))
            return BadKey();
        if (request.Items is not { Count: > 0 and <= ItemTypesMax } || request.Items.Any(item => !IsName(item.Key) || item.Value is < 1 or > UnitsMax))
            return Problems.Bad($"'items' must give 1 to {UnitsMax} units for each of 1 to {ItemTypesMax} item names, such as {{\"brick\": 10}}.");
        if (await accounts.FindPlayerAsync(name, cancellation) is not { } player)
            return Problems.NoPlayer(name);

        (string Name, uint Units)[] items = [.. request.Items.Select(item => (item.Key.Trim(), (uint)item.Value))];
        await audit.NoteAsync(user, $"give {name.Trim()}", $"{string.Join(", ", items.Select(item => $"{item.Units} {item.Name}"))} (key {key})", cancellation);
        var result = await mailboxes.PutAsync(player, key, items, cancellation);
        return result.Outcome switch
        {
            MailOutcome.Accepted => await ReplyAsync(name, player, key, StatusCodes.Status201Created, mailboxes, cancellation),
            MailOutcome.Repeated => await ReplyAsync(name, player, key, StatusCodes.Status200OK, mailboxes, cancellation),
            MailOutcome.UnknownItem => Problems.Bad($"The world has no item '{result.Item}'."),
            MailOutcome.KeyInUse => Conflict($"The key {key} has granted other items to {name.Trim()}. Use a new key for each grant."),
            MailOutcome.NotActivated => Conflict("This world has no mailbox yet. Activate it, with or without a game: see 'ops game activate --help'."),
            MailOutcome.Full => Conflict($"{Mailboxes.PendingMax} grants are waiting for {name.Trim()}. Retry after the player has logged in."),
            _ => Problems.NoPlayer(name),
        };

        static IResult Conflict(string detail) => Problems.Of(StatusCodes.Status409Conflict, detail);
    }

    private static async Task<IResult> ShowAsync(string name, string key, AccountStore accounts, Mailboxes mailboxes, CancellationToken cancellation) =>
        !IsKey(key) ? BadKey()
        : await accounts.FindPlayerAsync(name, cancellation) is not { } player ? Problems.NoPlayer(name)
        : await ReplyAsync(name, player, key, StatusCodes.Status200OK, mailboxes, cancellation);

    private static async Task<IResult> ListAsync(string name, AccountStore accounts, Mailboxes mailboxes, CancellationToken cancellation) =>
        await accounts.FindPlayerAsync(name, cancellation) is { } player
            ? Results.Json(await mailboxes.ReadAsync(player, key: null, cancellation))
            : Problems.NoPlayer(name);

    private static async Task<IResult> ReplyAsync(string name, PlayerId player, string key, int status, Mailboxes mailboxes, CancellationToken cancellation) =>
        await mailboxes.ReadAsync(player, key, cancellation) is [var mail]
            ? Results.Json(mail, statusCode: status)
            : Problems.Of(StatusCodes.Status404NotFound, $"{name.Trim()} has no mail with the key {key}.");

    private static bool IsName(string text) => text.Trim() is { Length: > 0 and <= NameLengthMax } name && !name.Any(char.IsControl);

    private static bool IsKey(string key) => key.Length <= KeyLengthMax && key.All(one => char.IsAsciiLetterOrDigit(one) || one is '-' or '_' or '.' or ':');

    private static IResult BadKey() => Problems.Bad($"The key must have 1 to {KeyLengthMax} letters a-z, digits, hyphens, underscores, dots or colons.");
}

/// <summary>The body of an activation.</summary>
/// <param name="Game">The name of the servers' game; null for the mailbox alone.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ActivationRequest([property: JsonRequired] string? Game);

/// <summary>The body of a grant.</summary>
/// <param name="Items">The units by item name.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record MailRequest(Dictionary<string, long>? Items);
