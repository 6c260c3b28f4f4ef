using System.Security.Claims;
using System.Text.Json.Serialization;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Gateway.Operators;

namespace PlanetarySurvival.Gateway.Games;

/// <summary>The routes that show and activate a game, and add its plants.</summary>
internal static class GamesSetup
{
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
            .WithSummary("Activate a game")
            .WithDescription("It cannot be undone. 409: a game server could not run it.")
            .Accepts<ActivationRequest>("application/json").Produces<GameState>().ProducesProblem(StatusCodes.Status409Conflict);
        game.MapPut("/plants", AddPlantsAsync).RequireAuthorization(AdmissionSetup.Admins)
            .WithSummary("Let the game's plants grow")
            .WithDescription("It cannot be undone. 409: the world runs no game, or a game server does not know a plant.")
            .Produces<PlantsReply>().ProducesProblem(StatusCodes.Status409Conflict);

        app.MapGet("/v1/game", (GameActivation activation, CancellationToken token, bool content = false) =>
                activation.DescribeAsync(content, token))
            .RequireAuthorization().RequireRateLimiting(RateLimits.PerAddress).WithSummary("Get the name of the world's game")
            .WithDescription("With content=true, also the numbers and names that the world has recorded of it, except for messages.");
        app.MapMail();
        app.MapPosts();
    }

    private static async Task<IResult> ActivateAsync(
        HttpContext context, ClaimsPrincipal user, GameActivation activation, AuditLog audit, CancellationToken cancellation)
    {
        var (request, problem) = await JsonBody.ReadAsync<ActivationRequest>(context);
        if (request is null)
            return problem!;
        if (request.Game is null || !IsName(request.Game))
            return Problems.Bad("'game' must be the name of the servers' game.");

        var game = request.Game.Trim();
        await audit.NoteAsync(user, "activate", game, cancellation);
        return await activation.ActivateAsync(game, cancellation) is { } refusal
            ? Problems.Of(StatusCodes.Status409Conflict, refusal)
            : Results.Json(await activation.ReadAsync(cancellation));
    }

    private static async Task<IResult> AddPlantsAsync(
        ClaimsPrincipal user, GameActivation activation, AuditLog audit, CancellationToken cancellation)
    {
        var waiting = (await activation.ReadAsync(cancellation)).Plants.Where(plant => !plant.Grows).Select(plant => plant.Name);
        await audit.NoteAsync(user, "add plants", string.Join(", ", waiting), cancellation);
        var (added, refusal) = await activation.AddPlantsAsync(cancellation);
        return refusal is not null
            ? Problems.Of(StatusCodes.Status409Conflict, refusal)
            : Results.Json(new PlantsReply(added, (await activation.ReadAsync(cancellation)).Plants));
    }

    private static bool IsName(string text) => text.Trim() is { Length: > 0 and <= NameLengthMax } name && !name.Any(char.IsControl);
}

/// <summary>The body of an activation.</summary>
/// <param name="Game">The name of the servers' game.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ActivationRequest([property: JsonRequired] string? Game);
