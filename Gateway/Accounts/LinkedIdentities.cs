using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Gateway.Providers;
using PlanetarySurvival.Gateway.Tokens;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Accounts;

/// <summary>Lists, links and unlinks the identities that sign in as a player.</summary>
internal static class LinkedIdentities
{
    public static void MapLinkedIdentities(this WebApplication app)
    {
        var identities = app.MapGroup("/v1/account/identities").RequireAuthorization().RequireRateLimiting(RateLimits.PerAddress)
            .ProducesProblem(StatusCodes.Status503ServiceUnavailable);
        identities.MapGet("", ListAsync).WithSummary("List the linked identities").Produces<IdentitiesReply>();
        identities.MapPost("", LinkAsync).WithSummary("Link an identity")
            .WithDescription(
                "403: a proof or the password is wrong, or the identity is banned. " +
                "409: the identity has another account, or the account another identity of that issuer.")
            .Accepts<LinkRequest>("application/json").Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status403Forbidden).ProducesProblem(StatusCodes.Status409Conflict);
        identities.MapDelete("{provider}", UnlinkAsync).WithSummary("Unlink a provider's identities, except the one that confirms")
            .WithDescription(
                "Revokes the player's logins, except that of 'keep'. 403: the confirmation is wrong, or the player is banned. " +
                "409: an identity cannot confirm its own removal.")
            .Accepts<UnlinkRequest>("application/json").Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .ProducesProblem(StatusCodes.Status404NotFound).ProducesProblem(StatusCodes.Status409Conflict);
    }

    private static async Task<IResult> ListAsync(HttpContext context, IdentityStore identities, CancellationToken cancellation) =>
        PlayerTokens.TryRead(context.User, out var player, out _)
            ? Results.Json(new IdentitiesReply(await identities.ListAsync(player, cancellation)))
            : Problems.Unauthorized("The token does not identify a player.");

    private static async Task<IResult> LinkAsync(
        HttpContext context, Confirmations confirmations, IdentityProviders providers, UsedProofs used, IdentityStore identities,
        CancellationToken cancellation)
    {
        var (body, problem) = await JsonBody.ReadAsync<LinkRequest>(context);
        if (body is null)
            return problem!;
        if (body.Link is null)
            return Problems.Bad("'link' must be a proof of the identity to link.");

        var (player, _, refusal) = await confirmations.CheckAsync(context, body.Password, body.Proof);
        if (refusal is not null)
            return refusal;

        var (proof, unproven) = await providers.VerifyAsync(context, body.Link, StatusCodes.Status403Forbidden);
        if (proof is null)
            return unproven!;
        if (await used.UseAsync(proof, StatusCodes.Status403Forbidden, cancellation) is { } again)
            return again;

        return await identities.LinkAsync(player, PlayerTokens.LoginIdOf(context.User), proof.Identity, cancellation) switch
        {
            LinkOutcome.OtherIdentity => Problems.Of(
                StatusCodes.Status409Conflict, $"The account has another {proof.Identity.Provider} identity. Unlink that first."),
            LinkOutcome.OtherAccount => Problems.Of(StatusCodes.Status409Conflict, "The identity is linked to another account."),
            LinkOutcome.Banned => Problems.Of(StatusCodes.Status403Forbidden, "The identity is banned."),
            LinkOutcome.LoginEnded => Problems.LoginEnded(),
            _ => Results.NoContent(),
        };
    }

    private static async Task<IResult> UnlinkAsync(
        string provider, HttpContext context, Confirmations confirmations, IdentityStore identities, CancellationToken cancellation)
    {
        var (body, problem) = await JsonBody.ReadAsync<UnlinkRequest>(context);
        if (body is null)
            return problem!;

        provider = provider.Trim().ToLowerInvariant();
        var (player, remaining, refusal) = await confirmations.CheckAsync(context, body.Password, body.Proof);
        if (refusal is not null)
            return refusal;

        var linked = (await identities.ListAsync(player, cancellation))
            .FindAll(one => one.Provider == provider && (one.Provider, one.Issuer) != (remaining?.Provider, remaining?.Issuer));
        if (remaining?.Provider == provider && linked.Count == 0)
            return Problems.Of(StatusCodes.Status409Conflict, "Confirm with the password or another identity, so that a way to sign in remains.");

        return await identities.UnlinkAsync(player, linked, remaining, RefreshToken.Of(body.Keep)?.Login, cancellation)
            ? Results.NoContent()
            : Problems.Of(StatusCodes.Status404NotFound, "The account has no such identity.");
    }
}

/// <summary>A proof of the identity to link, confirmed by the password or by a proof of an identity that is linked already. Never logged.</summary>
internal sealed record LinkRequest(IdentityProof? Link, string? Password = null, IdentityProof? Proof = null)
{
    public override string ToString() => nameof(LinkRequest);
}

/// <summary>The password or a proof of an identity that stays linked, and the refresh token of a login to keep. Never logged.</summary>
internal sealed record UnlinkRequest(string? Password = null, IdentityProof? Proof = null, string? Keep = null)
{
    public override string ToString() => nameof(UnlinkRequest);
}

/// <summary>The identities that sign in as the player.</summary>
internal sealed record IdentitiesReply(IReadOnlyList<PlayerIdentity> Identities);
