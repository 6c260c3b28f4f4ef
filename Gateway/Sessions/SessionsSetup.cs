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
    private const int RetryLengthMin = 16;

    public static void AddSessions(this WebApplicationBuilder builder)
    {
        builder.Services.AddOptions<JwtOptions>().BindConfiguration(JwtOptions.Section).ValidateDataAnnotations().ValidateOnStart();
        builder.Services.AddSingleton(services => ActivatorUtilities.CreateInstance<MeshClock>(services, TimeProvider.System));
        builder.Services.AddSingleton<TimeProvider>(services => services.GetRequiredService<MeshClock>());
        builder.Services.AddSingleton<TokenKeys>();
        builder.Services.AddSingleton<PlayerTokens>();
        builder.Services.AddSingleton<LoginStore>();
        builder.Services.AddSingleton<LiveLogins>();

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
            .WithDescription(
                "Only the same random 'retry' repeats the request; one without it can be repeated for 30 s. " +
                "401: the login has expired or was revoked.")
            .Accepts<RefreshRequest>("application/json").Produces<SessionReply>().ProducesProblem(StatusCodes.Status401Unauthorized);
        app.MapDelete("/v1/sessions", LogOutAsync).RequireRateLimiting(RateLimits.PerAddress)
            .WithSummary("Log out").Accepts<RefreshRequest>("application/json").Produces(StatusCodes.Status204NoContent);
        app.MapGet("/.well-known/jwks.json", ShowKeysAsync)
            .WithSummary("Get the public keys that verify access tokens (JWKS)").Produces<TokenKeysReply>();
    }

    private static async Task<IResult> LogInAsync(
        HttpContext context, AccountStore accounts, PasswordQueue passwords, PlayerTokens tokens, LoginStore logins, RateLimits limits,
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
        var wrong = Problems.Unauthorized("The name or the password is wrong.");
        if (!await verifying || account is null)
            return wrong;
        if (!account.IsSealed)
            await accounts.SealAnewAsync(account, cancellation);

        var (first, ban) = await logins.BeginAsync(
            account.Player, (connection, token) => accounts.HasPasswordAsync(connection, account, token), cancellation);
        return first is not null ? await AnswerAsync(tokens, account.Player, account.Name, first, began, cancellation)
            : ban is not null ? Problems.Of(StatusCodes.Status403Forbidden, ban)
            : wrong;
    }

    private static async Task<IResult> SignInAsync(
        HttpContext context, IdentityProviders providers, UsedProofs used, IdentityStore identities, PlayerTokens tokens, LoginStore logins,
        RateLimits limits, TimeProvider time, CancellationToken cancellation)
    {
        var began = time.GetUtcNow();
        var (body, problem) = await JsonBody.ReadAsync<SignInRequest>(context);
        if (body is null)
            return problem!;

        var (proof, unproven) = await providers.VerifyAsync(context, body.Proof, StatusCodes.Status401Unauthorized);
        if (proof is null)
            return unproven!;

        // This refusal leaves the proof unused, so that the game can go on to create an account or link the identity.
        var unlinked = Problems.Of(StatusCodes.Status404NotFound, "The identity is not linked to an account.");
        var (owner, ban) = (await identities.FindAsync(proof.Identity, cancellation), default(string));
        if (owner is null && !body.Create)
            return unlinked;

        // Not the name's bucket, which anybody can empty with wrong passwords.
        if (owner is not null && await limits.TakeAsync($"sign-in:{owner.Player}", cancellation) is { } retryAfter)
            return Problems.TooMany(context, retryAfter);
        if (await used.UseAsync(proof, StatusCodes.Status401Unauthorized, cancellation) is { } refusal)
            return refusal;
        if (owner is null)
            (owner, ban) = await identities.FindOrCreateAsync(proof.Identity, body.Name, cancellation);
        if (owner is null)
            return Problems.Of(StatusCodes.Status403Forbidden, ban!);

        (var first, ban) = await logins.BeginAsync(
            owner.Player, async (connection, token) => await IdentityStore.OwnerAsync(connection, proof.Identity, token) == owner,
            cancellation);
        return first is not null ? await AnswerAsync(tokens, owner.Player, owner.Name, first, began, cancellation)
            : ban is not null ? Problems.Of(StatusCodes.Status403Forbidden, ban)
            : unlinked;
    }

    private static async Task<IResult> RefreshAsync(HttpContext context, PlayerTokens tokens, LoginStore logins, CancellationToken cancellation)
    {
        var (body, problem) = await JsonBody.ReadAsync<RefreshRequest>(context);
        if (body is null)
            return problem!;
        if (body.Retry?.Length < RetryLengthMin)
            return Problems.Bad($"'retry' must be a random text of at least {RetryLengthMin} characters.");

        return RefreshToken.Of(body.Refresh) is { } shown &&
            await logins.RenewAsync(shown, body.Retry, cancellation) is var (player, name, next)
            ? await AnswerAsync(tokens, player, name, next, loginBegan: null, cancellation)
            : Problems.LoginEnded();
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
        var (token, expires) = await tokens.IssueAsync(player, name, refresh.Login, loginBegan, cancellation);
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

/// <summary>A refresh token, and for a renewal the random value that the client has stored in order to repeat it.</summary>
internal sealed record RefreshRequest(string? Refresh, string? Retry = null);
