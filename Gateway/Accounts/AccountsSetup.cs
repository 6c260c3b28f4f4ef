using System.Security.Claims;
using Microsoft.Extensions.Options;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Gateway.Passwords;
using PlanetarySurvival.Gateway.Tokens;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Accounts;

/// <summary>Making accounts, showing players what there is about them, and deleting it.</summary>
internal static class AccountsSetup
{
    public static void AddAccounts(this WebApplicationBuilder builder)
    {
        builder.Services.AddOptions<AccountOptions>().BindConfiguration(AccountOptions.Section)
            .Validate(accounts => AccountSeal.Of(accounts.Keys) is not null, $"Accounts:Keys must be set to {AccountSeal.Rule}.").ValidateOnStart();
        builder.Services.AddSingleton<AccountKeys>();
        builder.Services.AddHostedService(services => services.GetRequiredService<AccountKeys>());
        builder.Services.AddSingleton<IWorldCheck>(services => services.GetRequiredService<AccountKeys>());
        builder.Services.AddExceptionHandler<UnreadablePassword>();
        builder.Services.AddSingleton(services => services.GetRequiredService<AccountKeys>().Seal);
        builder.Services.AddSingleton<AccountStore>();
    }

    public static void MapAccounts(this WebApplication app)
    {
        app.MapPost("/v1/accounts", CreateAsync).RequireRateLimiting(RateLimits.PerAddress)
            .WithSummary("Create an account").Accepts<Credentials>("application/json")
            .Produces<AccountReply>(StatusCodes.Status201Created).ProducesProblem(StatusCodes.Status409Conflict)
            .ProducesProblem(StatusCodes.Status503ServiceUnavailable);
        app.MapGet("/v1/account/data", ShowAsync).RequireAuthorization().RequireRateLimiting(RateLimits.PerAddress)
            .WithSummary("Export the player's personal data").Produces<PlayerFile>();
        app.MapGet("/v1/names", PlayerNames.ShowAsync).RequireAuthorization()
            .WithSummary("Look up players' names").WithDescription($"'players' is 1 to {PlayerNames.PlayersMax} player ids, separated by commas.")
            .Produces<NamesReply>().ProducesProblem(StatusCodes.Status400BadRequest);

        var account = app.MapGroup("/v1/account").RequireAuthorization().RequireRateLimiting(RateLimits.PerAddress)
            .ProducesProblem(StatusCodes.Status403Forbidden).ProducesProblem(StatusCodes.Status503ServiceUnavailable);
        account.MapPut("password", ChangePasswordAsync)
            .WithSummary("Change the password").WithDescription("Revokes all of the player's logins. 403: the old password is wrong.")
            .Accepts<PasswordChange>("application/json").Produces(StatusCodes.Status204NoContent);
        account.MapDelete("", DeleteAsync)
            .WithSummary("Delete the account and the player's personal data")
            .WithDescription("403: the password is wrong. 409: the player is in the world, or received a ticket within the last minute.")
            .Accepts<Credentials>("application/json").Produces(StatusCodes.Status204NoContent).ProducesProblem(StatusCodes.Status409Conflict);
    }

    private static async Task<IResult> CreateAsync(
        HttpContext context, AccountStore accounts, PasswordQueue passwords, RateLimits limits, IOptions<AccountOptions> options, MigrationGate gate,
        CancellationToken cancellation)
    {
        var (body, problem) = await JsonBody.ReadAsync<Credentials>(context);
        if (body is null)
            return problem!;
        if ((body.Problem ?? Credentials.ProblemOfNew(body.Password)) is { } detail)
            return Problems.Bad(detail);
        if (await limits.TakeAsync(body.NameKey, cancellation) is { } retryAfter)
            return Problems.TooMany(context, retryAfter);
        if (await accounts.FindPlayerAsync(body.NameKey, cancellation) is not null)
            return Taken();
        if (body.HasReservedName)
            return Problems.Bad("The name is reserved. Choose another.");

        // Until the account keys are checked, the password could be encrypted with a wrong one.
        if (!gate.IsOpen)
            return Problems.ComeBack(context, "The gateway is starting.", seconds: 1);

        // The other half of a second with the same name may have got in before the hash was done: the insert decides.
        if (passwords.TryHash(body.Password!, cancellation, options.Value.HasCheapHash(body.NameKey)) is not { } hashing)
            return Busy(context);
        return await accounts.TryCreateAsync(body.Name!, body.NameKey, await hashing, cancellation) is { } player
            ? Results.Json(new AccountReply(player.ToString()), statusCode: StatusCodes.Status201Created)
            : Taken();
    }

    private static async Task<IResult> ShowAsync(
        HttpContext context, ClaimsPrincipal user, NpgsqlDataSource database, RateLimits limits, CancellationToken cancellation)
    {
        if (!PlayerTokens.TryRead(user, out var player, out _))
            return Problems.Unauthorized("The token does not identify a player.");
        if (await limits.TakeAsync(player.ToString(), cancellation) is { } retryAfter)
            return Problems.TooMany(context, retryAfter);

        return await PlayerRows.ReadAsync(database, (long)player.Value, cancellation) is { } file
            ? Results.Content(file.ToJson(), "application/json")
            : Gone();
    }

    private static async Task<IResult> DeleteAsync(
        HttpContext context, ClaimsPrincipal user, AccountStore accounts, NpgsqlDataSource database, PasswordQueue passwords, RateLimits limits,
        CancellationToken cancellation)
    {
        var (body, problem) = await JsonBody.ReadAsync<Credentials>(context);
        if (body is null)
            return problem!;
        if (await ConfirmAsync(context, user, body.Password, accounts, passwords, limits, cancellation) is var (player, refusal) && refusal is not null)
            return refusal;

        return await PlayerRows.TryDeleteAsync(database, (long)player.Value, cancellation)
            ? Results.NoContent()
            : Problems.Of(StatusCodes.Status409Conflict, PlayerRows.IsHere);
    }

    private static async Task<IResult> ChangePasswordAsync(
        HttpContext context, ClaimsPrincipal user, AccountStore accounts, PasswordQueue passwords, RateLimits limits, CancellationToken cancellation)
    {
        var (body, problem) = await JsonBody.ReadAsync<PasswordChange>(context);
        if (body is null)
            return problem!;
        if (Credentials.ProblemOfNew(body.New) is { } detail)
            return Problems.Bad(detail);
        if (await ConfirmAsync(context, user, body.Password, accounts, passwords, limits, cancellation) is var (player, refusal) && refusal is not null)
            return refusal;
        if (passwords.TryHash(body.New!, cancellation) is not { } hashing)
            return Busy(context);

        await accounts.ChangePasswordAsync(player, await hashing, cancellation);
        return Results.NoContent();
    }

    /// <summary>A token may have been left lying about: what cannot be undone needs the password.</summary>
    private static async Task<(PlayerId Player, IResult? Refusal)> ConfirmAsync(
        HttpContext context, ClaimsPrincipal user, string? password, AccountStore accounts, PasswordQueue passwords, RateLimits limits,
        CancellationToken cancellation)
    {
        if (!PlayerTokens.TryRead(user, out var player, out var name))
            return (player, Problems.Unauthorized("The token does not identify a player."));

        var shown = new Credentials(name, password);
        if (shown.Problem is { } detail)
            return (player, Problems.Bad(detail));
        if (await limits.TakePasswordAsync(shown.NameKey, cancellation) is { } retryAfter)
            return (player, Problems.TooMany(context, retryAfter));

        // Since the token was given, the name may have become somebody else's.
        if (await accounts.FindAsync(shown.NameKey, cancellation) is not { } account || account.Player != player)
            return (player, Gone());
        if (passwords.TryVerify(password!, account.Password, cancellation) is not { } verifying)
            return (player, Busy(context));
        return (player, await verifying ? null : Problems.Of(StatusCodes.Status403Forbidden, "The password is wrong."));
    }

    private static IResult Busy(HttpContext context) =>
        Problems.ComeBack(context, "Too many logins are in progress. Retry shortly.", PasswordQueue.RetryAfterSeconds);

    private static IResult Gone() => Problems.Unauthorized("The account no longer exists.");

    private static IResult Taken() => Problems.Of(StatusCodes.Status409Conflict, "The name is already taken.");
}
