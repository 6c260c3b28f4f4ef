using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Contracts.Mesh;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Gateway.Map;
using PlanetarySurvival.Gateway.Operators;

namespace PlanetarySurvival.Gateway.Games;

/// <summary>The route by which an operator or a service sends the game a message.</summary>
internal static class PostRoutes
{
    private const int TextLengthMax = 200;

    public static void MapPosts(this WebApplication app) => app.MapPut("/v1/admin/game/posts/{key}", PutAsync)
        .RequireAuthorization(AdmissionSetup.Operators)
        .WithSummary("Post a message of the game to a player or a named entity, exactly once for each key")
        .WithDescription("200: the key was used for the same message before. 409: for another one. Repeat the call after a 5xx.")
        .Accepts<PostBody>("application/json").Produces<PostAnswer>(StatusCodes.Status201Created).Produces<PostAnswer>()
        .ProducesProblem(StatusCodes.Status404NotFound).ProducesProblem(StatusCodes.Status409Conflict)
        .ProducesProblem(StatusCodes.Status503ServiceUnavailable);

    private static async Task<IResult> PutAsync(
        string key, HttpContext context, Mailboxes mailboxes, GameServerCalls servers, AuditLog audit, IOptions<RetentionOptions> retention,
        CancellationToken cancellation)
    {
        var (body, problem) = await JsonBody.ReadAsync<PostBody>(context);
        if (body is null)
            return problem!;
        if (!MailRoutes.IsKey(key))
            return MailRoutes.BadKey();
        if (!IsText(body.Message) ||
            (body.Player is null ? !IsText(body.Type) || !IsText(body.Name) : (body.Type ?? body.Name) is not null))
            return Problems.Bad("Give a 'message', and either a 'player' or the 'type' and 'name' of a named entity.");

        var request = new PostRequest
        {
            Key = key,
            Type = body.Type?.Trim() ?? "",
            Name = body.Name ?? "",
            Message = body.Message!.Trim(),
            KeyDays = (uint)(retention.Value.MailDays ?? 0),
        };
        foreach (var (name, value) in body.Fields ?? [])
        {
            if (value.ValueKind is JsonValueKind.Object or JsonValueKind.Array or JsonValueKind.Null)
                return Problems.Bad($"The field {name} must be a number, a boolean or a text. A nested field has a name such as Place.X.");
            request.Fields[name] = value.ToString();
        }

        var about = $"{request.Message} (key {key})";
        if (body.Player is null)
        {
            await audit.NoteAsync(context.User, "post", $"{about} to {request.Type} {request.Name.Trim()}", cancellation);
        }
        else if (await mailboxes.FindAsync(body.Player, cancellation) is { } to)
        {
            request.Player = to.Player.Value;
            await audit.NoteAsync(context.User, "post", to.Player, about, cancellation);
        }
        else
        {
            return Problems.NoPlayer(body.Player);
        }

        return await servers.PostAsync(request, cancellation) switch
        {
            { Outcome: PostOutcome.Accepted } =>
                Results.Json(new PostAnswer(key, Repeated: false), statusCode: StatusCodes.Status201Created),
            { Outcome: PostOutcome.Repeated } => Results.Json(new PostAnswer(key, Repeated: true)),
            { Outcome: PostOutcome.KeyInUse } =>
                Problems.Of(StatusCodes.Status409Conflict, $"The key {key} has posted something else. Use a new key for each message."),
            { Outcome: PostOutcome.Invalid } refusal => Problems.Bad(refusal.Problem),
            _ => Problems.ComeBack(context, "No game server has confirmed the message. Repeat the call with the same key.", 2),
        };
    }

    private static bool IsText(string? text) => text?.Trim() is { Length: > 0 and <= TextLengthMax } name && !name.Any(char.IsControl);
}

/// <summary>The body of a post.</summary>
/// <param name="Message">The name of the game's struct.</param>
/// <param name="Fields">Its values by field name. A missing one is zero.</param>
/// <param name="Player">The recipient's name, or 'id:' and its id.</param>
/// <param name="Type">Instead of a player: the type of a named entity.</param>
/// <param name="Name">That entity's name.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record PostBody(
    string? Message, Dictionary<string, JsonElement>? Fields = null, string? Player = null, string? Type = null, string? Name = null);

/// <summary>A message that is stored.</summary>
/// <param name="Key">Its idempotency key.</param>
/// <param name="Repeated">Whether an earlier call has stored it.</param>
internal sealed record PostAnswer(string Key, bool Repeated);
