using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Authentication.JwtBearer;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Gateway.Accounts;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Gateway.Passwords;
using PlanetarySurvival.Gateway.Providers;
using PlanetarySurvival.Gateway.Tokens;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Gateway.Sessions;

/// <summary>Logging in, staying in, and logging out.</summary>
internal static class SessionsSetup
{
    private const string JwtOrKey = "JwtOrKey";

    public static void AddSessions(this WebApplicationBuilder builder)
    {
        builder.Services.AddOptions<JwtOptions>().BindConfiguration(JwtOptions.Section).ValidateDataAnnotations().ValidateOnStart();
        builder.Services.AddSingleton(services => ActivatorUtilities.CreateInstance<MeshClock>(services, TimeProvider.System));
        builder.Services.AddSingleton<TimeProvider>(services => services.GetRequiredService<MeshClock>());
        builder.Services.AddSingleton<TokenKeys>();
        builder.Services.AddSingleton<PlayerTokens>();
        builder.Services.AddSingleton<LoginStore>();

        builder.Services.AddAuthentication(JwtOrKey).AddJwtBearer().AddPolicyScheme(JwtOrKey, null, either => either.ForwardDefaultSelector =
            context => ApiKeyHandler.HasKey(context) ? ApiKeyHandler.Name : JwtBearerDefaults.AuthenticationScheme);
        builder.Services.AddOptions<JwtBearerOptions>(JwtBearerDefaults.AuthenticationScheme).Configure<PlayerTokens>((bearer, tokens) =>
        {
            bearer.MapInboundClaims = false;
            bearer.ConfigurationManager = tokens;
            bearer.TokenValidationParameters = tokens.Rules;
        });
    }

    public static void MapSessions(this WebApplication app)
    {
        app.MapPost("/v1/sessions", LogInAsync).RequireRateLimiting(RateLimits.PerAddress)
            .WithSummary("Log in").WithDescription("401: the name or the password is wrong. 403: the player is banned.")
            .Accepts<Credentials>("application/json").Produces<SessionReply>()
            .ProducesProblem(StatusCodes.Status401Unauthorized).ProducesProblem(StatusCodes.Status403Forbidden)
            .ProducesProblem(StatusCodes.Status503ServiceUnavailable);
        app.MapPost("/v1/sessions/identity", SignInAsync).RequireRateLimiting(RateLimits.PerAddress)
            .WithSummary("Sign in with OpenID Connect, Steam or Meta")
            .WithDescription("401: the proof is refused. 403: the player is banned. 404: no account, and 'create' is false. 503: the provider is unavailable.")
            .Accepts<SignInRequest>("application/json").Produces<SessionReply>()
            .ProducesProblem(StatusCodes.Status401Unauthorized).ProducesProblem(StatusCodes.Status403Forbidden)
            .ProducesProblem(StatusCodes.Status404NotFound).ProducesProblem(StatusCodes.Status503ServiceUnavailable);
        app.MapPost("/v1/sessions/refresh", RefreshAsync).RequireRateLimiting(RateLimits.PerAddress)
            .WithSummary("Exchange a refresh token for a new access token")
            .WithDescription("A refresh token is valid until one of its successors is used. 401: the login has expired or was revoked.")
            .Accepts<RefreshRequest>("application/json").Produces<SessionReply>().ProducesProblem(StatusCodes.Status401Unauthorized);
        app.MapDelete("/v1/sessions", LogOutAsync).RequireRateLimiting(RateLimits.PerAddress)
            .WithSummary("Log out").Accepts<RefreshRequest>("application/json").Produces(StatusCodes.Status204NoContent);
        app.MapGet("/.well-known/jwks.json", ShowKeysAsync)
            .WithSummary("Get the public keys that verify access tokens (JWKS)").Produces<TokenKeysReply>();
    }

    private static async Task<IResult> LogInAsync(
        HttpContext context, AccountStore accounts, PasswordQueue passwords, PlayerTokens tokens, LoginStore logins, BanStore bans, RateLimits limits,
        TimeProvider time, CancellationToken cancellation)
    {
        var began = time.GetUtcNow();
        var (body, problem) = await JsonBody.ReadAsync<Credentials>(context);
        if (body is null)
            return problem!;
        if (body.Problem is { } detail)
            return Problems.Bad(detail);
        if (await limits.TakePasswordAsync(body.NameKey, cancellation) is { } retryAfter)
            return Problems.TooMany(context, retryAfter);

        var account = await accounts.FindAsync(body.NameKey, cancellation);
        if (passwords.TryVerify(body.Password!, account?.Password, cancellation) is not { } verifying)
            return Confirmations.Busy(context);
        if (!await verifying || account is null)
            return Problems.Unauthorized("The name or the password is wrong.");
        if (await bans.FindAsync(account.Player, cancellation) is { } ban)
            return Problems.Of(StatusCodes.Status403Forbidden, ban);
        if (!account.IsSealed)
            await accounts.SealAnewAsync(account, cancellation);

        return await AnswerAsync(tokens, account.Player, account.Name, await logins.BeginAsync(account.Player, cancellation), began, cancellation);
    }

    private static async Task<IResult> SignInAsync(
        HttpContext context, IdentityProviders providers, IdentityStore identities, PlayerTokens tokens, LoginStore logins, BanStore bans, RateLimits limits,
        TimeProvider time, CancellationToken cancellation)
    {
        var began = time.GetUtcNow();
        var (body, problem) = await JsonBody.ReadAsync<SignInRequest>(context);
        if (body is null)
            return problem!;

        var (identity, unproven) = await providers.VerifyAsync(context, body.Proof, StatusCodes.Status401Unauthorized);
        if (identity is null)
            return unproven!;

        var owner = body.Create ? await identities.FindOrCreateAsync(identity, body.Name, cancellation) : await identities.FindAsync(identity, cancellation);
        if (owner is null)
            return Problems.Of(StatusCodes.Status404NotFound, "The identity is not linked to an account.");

        // Not the name's bucket, which anybody can empty with wrong passwords.
        if (await limits.TakeAsync($"sign-in:{owner.Player}", cancellation) is { } retryAfter)
            return Problems.TooMany(context, retryAfter);
        if (await bans.FindAsync(owner.Player, cancellation) is { } ban)
            return Problems.Of(StatusCodes.Status403Forbidden, ban);

        return await AnswerAsync(tokens, owner.Player, owner.Name, await logins.BeginAsync(owner.Player, cancellation), began, cancellation);
    }

    private static async Task<IResult> RefreshAsync(HttpContext context, PlayerTokens tokens, LoginStore logins, CancellationToken cancellation)
    {
        var (body, problem) = await JsonBody.ReadAsync<RefreshRequest>(context);
        if (body is null)
            return problem!;

        return RefreshToken.Of(body.Refresh) is { } shown && await logins.RenewAsync(shown, cancellation) is var (player, name, next)
            ? await AnswerAsync(tokens, player, name, next, loginBegan: null, cancellation)
            : Problems.Unauthorized("The login has expired or was revoked. Log in again.");
    }

    private static async Task<IResult> LogOutAsync(HttpContext context, LoginStore logins, CancellationToken cancellation)
    {
        var (body, problem) = await JsonBody.ReadAsync<RefreshRequest>(context);
        if (body is null)
            return problem!;
        if (RefreshToken.Of(body.Refresh) is not { } shown)
            return Problems.Bad("The refresh token is malformed.");

        await logins.EndAsync(shown, cancellation);
        return Results.NoContent();
    }

    private static async Task<IResult> AnswerAsync(
        PlayerTokens tokens, PlayerId player, string name, RefreshToken refresh, DateTimeOffset? loginBegan, CancellationToken cancellation)
    {
        var (token, expires) = await tokens.IssueAsync(player, name, loginBegan, cancellation);
        return Results.Json(new SessionReply(token, expires, player.ToString(), refresh.Text, name));
    }

    private static async Task<IResult> ShowKeysAsync(TokenKeys keys, CancellationToken cancellation) => Results.Json(
        new TokenKeysReply([.. (await keys.AllAsync(cancellation)).Select(key => key.Public)]));
}

/// <summary>A login: the access token, its expiry, the player id, the refresh token and the player's name.</summary>
internal sealed record SessionReply(string Token, DateTimeOffset Expires, string Player, string Refresh, string Name);

/// <summary>A sign-in with a provider.</summary>
/// <param name="Proof">What the provider gave the player.</param>
/// <param name="Name">The name wanted for a new account. It is adjusted if it is invalid or taken.</param>
/// <param name="Create">Whether an identity without an account gets a new one.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record SignInRequest(IdentityProof? Proof, string? Name = null, bool Create = true);

/// <summary>A request that carries a refresh token.</summary>
internal sealed record RefreshRequest(string? Refresh);
