using System.Globalization;
using System.Security.Claims;
using System.Security.Cryptography;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Authentication;
using Npgsql;
using PlanetarySurvival.Gateway.Accounts;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Gateway.Map;
using PlanetarySurvival.Gateway.Passwords;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Operators;

/// <summary>What operators do with players, and who may be one. All of it is written down first.</summary>
internal static class OperatorsSetup
{
    // 79 random bits, without characters that look alike.
    private const string PasswordAlphabet = "abcdefghjkmnpqrstuvwxyz23456789";
    private const int PasswordLength = 16;

    public static void AddOperators(this WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<AuditLog>();
        builder.Services.AddOptions<RetentionOptions>()
            .BindConfiguration(RetentionOptions.Section).ValidateDataAnnotations().ValidateOnStart();
        builder.Services.AddSingleton<Upkeep>();
        builder.Services.AddHostedService(services => services.GetRequiredService<Upkeep>());
        builder.Services.AddAuthentication().AddScheme<AuthenticationSchemeOptions, ApiKeyHandler>(ApiKeyHandler.Name, null);
    }

    public static void MapOperators(this WebApplication app)
    {
        var players = app.MapGroup("/v1/admin/players/{name}").RequireAuthorization(AdmissionSetup.Operators).RequireRateLimiting(RateLimits.PerAddress)
            .ProducesProblem(StatusCodes.Status404NotFound);
        players.MapPost("kick", KickAsync)
            .WithSummary("Kick a player, who may reconnect immediately").Accepts<OperatorOrder>("application/json").Produces<KickedReply>();
        players.MapPut("ban", BanAsync)
            .WithSummary("Ban and kick a player").Accepts<OperatorOrder>("application/json").Produces<KickedReply>();
        players.MapDelete("ban", LiftAsync).WithSummary("Lift a player's ban").Produces(StatusCodes.Status204NoContent);
        app.MapGet("/v1/admin/bans", async (BanStore bans, CancellationToken cancellation) => Results.Json(new BansReply(await bans.ListAsync(cancellation))))
            .RequireAuthorization(AdmissionSetup.Operators).RequireRateLimiting(RateLimits.PerAddress)
            .WithSummary("List the bans that are in force").Produces<BansReply>();

        var admin = app.MapGroup("/v1/admin").RequireAuthorization(AdmissionSetup.Admins).RequireRateLimiting(RateLimits.PerAddress);
        admin.MapPost("players/{name}/password", ResetPasswordAsync)
            .WithSummary("Give a player a random password, end all logins, unlink all identities and kick the player")
            .Produces<PasswordReply>().ProducesProblem(StatusCodes.Status404NotFound).ProducesProblem(StatusCodes.Status503ServiceUnavailable);
        admin.MapGet("audit", ShowAuditAsync)
            .WithSummary("Read the audit log, newest first")
            .WithDescription($"'before' is a timestamp such as 2026-12-23T06:00:00Z. 'top' is the number of entries, at most {AuditLog.TopMax}.")
            .Produces<AuditReply>().ProducesProblem(StatusCodes.Status400BadRequest);
        admin.MapGet("keys", async (NpgsqlDataSource database, CancellationToken cancellation) =>
            Results.Json(new ApiKeysReply(await ApiKeyRows.ListAsync(database, cancellation))))
            .WithSummary("List the API keys, without their secrets").Produces<ApiKeysReply>();
        admin.MapPost("keys", CreateKeyAsync)
            .WithSummary("Create an API key").Accepts<ApiKeyWish>("application/json")
            .Produces<ApiKeyReply>(StatusCodes.Status201Created);
        admin.MapPost("keys/{id}/secret", RotateKeyAsync)
            .WithSummary("Replace an API key's secret; the previous one ends at once")
            .Produces<ApiKeyReply>().ProducesProblem(StatusCodes.Status404NotFound);
        admin.MapDelete("keys/{id}", RemoveKeyAsync)
            .WithSummary("Revoke an API key").Produces(StatusCodes.Status204NoContent).ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static async Task<IResult> KickAsync(
        string name, HttpContext context, ClaimsPrincipal user, AccountStore accounts, AuditLog audit, GameServerCalls calls, CancellationToken cancellation)
    {
        var (order, problem) = await OperatorOrder.ReadAsync(context);
        if (order is null)
            return problem!;
        if (order.Until is not null)
            return Problems.Bad("'until' applies only to a ban. A kicked player may return at once.");
        if (await accounts.FindPlayerAsync(name, cancellation) is not { } player)
            return Problems.NoPlayer(name);

        await audit.NoteAsync(user, "kick", player, order.Reason!, cancellation);
        return Results.Json(new KickedReply(await calls.KickAsync(player, cancellation)));
    }

    /// <summary>First the ban, then the kick: nobody comes back in between.</summary>
    private static async Task<IResult> BanAsync(
        string name, HttpContext context, ClaimsPrincipal user, AccountStore accounts, BanStore bans, AuditLog audit, GameServerCalls calls,
        TimeProvider time, CancellationToken cancellation)
    {
        var (order, problem) = await OperatorOrder.ReadWithEndAsync(context, time);
        if (order is null)
            return problem!;
        if (await accounts.FindPlayerAsync(name, cancellation) is not { } player)
            return Problems.NoPlayer(name);

        var until = order.Until ?? OperatorOrder.Forever;
        await audit.NoteAsync(user, "ban", player, $"until {until.UtcDateTime:u}: {order.Reason}", cancellation);
        await bans.BanAsync(player, until, order.Reason!, cancellation);
        return Results.Json(new KickedReply(await calls.KickAsync(player, cancellation)));
    }

    private static async Task<IResult> LiftAsync(
        string name, ClaimsPrincipal user, AccountStore accounts, BanStore bans, AuditLog audit, CancellationToken cancellation)
    {
        if (await accounts.FindSanctionedAsync(name, cancellation) is not { } player)
            return Problems.NoPlayer(name);

        await audit.NoteAsync(user, "lift the ban of", player, "", cancellation);
        return await bans.LiftAsync(player, cancellation) ? Results.NoContent() : Problems.Of(StatusCodes.Status404NotFound, $"{name} is not banned.");
    }

    private static async Task<IResult> ResetPasswordAsync(
        string name, HttpContext context, ClaimsPrincipal user, AccountStore accounts, PasswordQueue passwords, AuditLog audit, GameServerCalls calls,
        CancellationToken cancellation)
    {
        if (await accounts.FindPlayerAsync(name, cancellation) is not { } player)
            return Problems.NoPlayer(name);

        var password = RandomNumberGenerator.GetString(PasswordAlphabet, PasswordLength);
        if (passwords.TryHash(password, cancellation) is not { } hashing)
            return Problems.ComeBack(context, "Too many logins are in progress. Retry shortly.", PasswordQueue.RetryAfterSeconds);

        await audit.NoteAsync(user, "reset the password of", player, "", cancellation);
        await accounts.ResetPasswordAsync(player, await hashing, cancellation);
        await calls.KickAsync(player, cancellation);
        return Results.Json(new PasswordReply(password));
    }

    private static async Task<IResult> ShowAuditAsync(
        AuditLog audit, TimeProvider time, CancellationToken cancellation, string? before = null, string top = "100")
    {
        if ((before is null ? time.GetUtcNow() : Timestamps.Parse(before)) is not { } until)
            return Problems.Bad($"'before' must be {Timestamps.Forms}.");
        if (!int.TryParse(top, CultureInfo.InvariantCulture, out var count) || count is < 1 or > AuditLog.TopMax)
            return Problems.Bad($"'top' must be 1 to {AuditLog.TopMax}.");

        return Results.Json(new AuditReply(await audit.ReadAsync(until, count, cancellation)));
    }

    private static async Task<IResult> CreateKeyAsync(
        HttpContext context, ClaimsPrincipal user, NpgsqlDataSource database, AuditLog audit, CancellationToken cancellation)
    {
        var (wish, problem) = await JsonBody.ReadAsync<ApiKeyWish>(context);
        if (wish is null)
            return problem!;
        if (!ApiKeyRows.IsName(wish.Name))
            return Problems.Bad($"'name' must {ApiKeyRows.NameRule}.");
        if (EnumNames.Parse<OperatorRole>(wish.Role) is not { } role)
            return Problems.Bad($"'role' must be {EnumNames.Forms<OperatorRole>()}.");
        if (wish.Days < 1 || wish.Days > ApiKeyRows.LifetimeMax.Days)
            return Problems.Bad($"'days' must be 1 to {ApiKeyRows.LifetimeMax.Days}.");

        await audit.NoteAsync(user, "create a key", $"{wish.Name}, {role}, for {wish.Days} days", cancellation);
        var key = await ApiKeyRows.CreateAsync(database, wish.Name, role, TimeSpan.FromDays(wish.Days), cancellation);
        return Results.Json(new ApiKeyReply(key.Id, key.Text), statusCode: StatusCodes.Status201Created);
    }

    private static async Task<IResult> RotateKeyAsync(
        string id, ClaimsPrincipal user, NpgsqlDataSource database, AuditLog audit, CancellationToken cancellation)
    {
        id = ApiKey.IdOf(id);
        await audit.NoteAsync(user, $"give the key {id} another secret", "", cancellation);
        return await ApiKeyRows.RotateAsync(database, id, cancellation) is { } key
            ? Results.Json(new ApiKeyReply(key.Id, key.Text))
            : NoKey(id);
    }

    private static async Task<IResult> RemoveKeyAsync(
        string id, ClaimsPrincipal user, NpgsqlDataSource database, AuditLog audit, CancellationToken cancellation)
    {
        id = ApiKey.IdOf(id);
        await audit.NoteAsync(user, $"remove the key {id}", "", cancellation);
        return await ApiKeyRows.RemoveAsync(database, id, cancellation) ? Results.NoContent() : NoKey(id);
    }

    private static IResult NoKey(string id) => Problems.Of(StatusCodes.Status404NotFound, $"API key {id} does not exist or has expired.");
}

/// <summary>Whether the player was in the world.</summary>
internal sealed record KickedReply(bool WasPlaying);

/// <summary>The bans that are in force.</summary>
internal sealed record BansReply(IReadOnlyList<Ban> Bans);

/// <summary>A player's new password, which is shown only once.</summary>
internal sealed record PasswordReply(string Password)
{
    /// <summary>Leaves the password out, so that no log shows it.</summary>
    public override string ToString() => nameof(PasswordReply);
}

/// <summary>The owner, role (shop, service, operator or admin) and lifetime in days of a new API key.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record ApiKeyWish(string? Name, string? Role, int Days = 90);

/// <summary>An API key with its secret, which is shown only once.</summary>
internal sealed record ApiKeyReply(string Id, string Key);

/// <summary>All API keys, without their secrets.</summary>
internal sealed record ApiKeysReply(IReadOnlyList<ApiKeyRow> Keys);

/// <summary>Entries of the audit log, newest first.</summary>
internal sealed record AuditReply(IReadOnlyList<AuditEntry> Entries);
