using System.Security.Claims;
using Microsoft.Extensions.Options;
using Npgsql;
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
        builder.Services.AddSingleton<IdentityStore>();
        builder.Services.AddSingleton<BanStore>();
        builder.Services.AddSingleton<Confirmations>();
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
            .WithSummary("Set or change the password")
            .WithDescription("Revokes the player's logins, except that of 'keep'. 403: the old password or the proof is wrong.")
            .Accepts<PasswordChange>("application/json").Produces(StatusCodes.Status204NoContent);
        account.MapDelete("", DeleteAsync)
            .WithSummary("Delete the account and the player's personal data")
            .WithDescription("403: the confirmation is wrong.")
            .Accepts<Confirmation>("application/json").Produces(StatusCodes.Status204NoContent);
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
        if (!gate.IsOpen)
            return Starting(context);

        // The other half of a second with the same name may have got in before the hash was done: the insert decides.
        if (passwords.TryHash(body.Password!, cancellation, options.Value.HasCheapHash(body.NameKey)) is not { } hashing)
            return Confirmations.Busy(context);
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
            : Confirmations.Gone();
    }

    private static async Task<IResult> DeleteAsync(
        HttpContext context, Confirmations confirmations, NpgsqlDataSource database, CancellationToken cancellation)
    {
        var (body, problem) = await JsonBody.ReadAsync<Confirmation>(context);
        if (body is null)
            return problem!;
        if (await confirmations.CheckAsync(context, body.Password, body.Proof) is var (player, _, refusal) && refusal is not null)
            return refusal;

        await PlayerDeletion.RunAsync(database, (long)player.Value, cancellation);
        return Results.NoContent();
    }

    private static async Task<IResult> ChangePasswordAsync(
        HttpContext context, Confirmations confirmations, AccountStore accounts, PasswordQueue passwords, MigrationGate gate, CancellationToken cancellation)
    {
        var (body, problem) = await JsonBody.ReadAsync<PasswordChange>(context);
        if (body is null)
            return problem!;
        if (Credentials.ProblemOfNew(body.New) is { } detail)
            return Problems.Bad(detail);
        if (await confirmations.CheckAsync(context, body.Password, body.Proof) is var (player, _, refusal) && refusal is not null)
            return refusal;
        if (!gate.IsOpen)
            return Starting(context);
        if (passwords.TryHash(body.New!, cancellation) is not { } hashing)
            return Confirmations.Busy(context);

        var login = PlayerTokens.LoginIdOf(context.User);
        return await accounts.ChangePasswordAsync(player, login, await hashing, RefreshToken.Of(body.Keep)?.Login, cancellation)
            ? Results.NoContent()
            : Problems.LoginEnded();
    }

    // Until the account keys are checked, a password could be encrypted with a wrong one.
    private static IResult Starting(HttpContext context) => Problems.ComeBack(context, "The gateway is starting.", seconds: 1);

    private static IResult Taken() => Problems.Of(StatusCodes.Status409Conflict, "The name is already taken.");
}
