using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Gateway.Passwords;
using PlanetarySurvival.Gateway.Providers;
using PlanetarySurvival.Gateway.Tokens;

namespace PlanetarySurvival.Gateway.Accounts;

/// <summary>An access token may have been stolen, so a change of an account also needs its password or a new proof of a linked identity.</summary>
internal sealed class Confirmations(
    AccountStore accounts, IdentityStore identities, IdentityProviders providers, UsedProofs used, PasswordQueue passwords,
    RateLimits limits)
{
    public static IResult Busy(HttpContext context) =>
        Problems.ComeBack(context, "Too many logins are in progress. Retry shortly.", PasswordQueue.RetryAfterSeconds);

    public static IResult Gone() => Problems.Unauthorized("The account no longer exists.");

    /// <summary>Returns the token's player and the identity that has confirmed, if any. Nothing may be changed unless the refusal is null.</summary>
    public async Task<(PlayerId Player, Identity? Identity, IResult? Refusal)> CheckAsync(HttpContext context, string? password, IdentityProof? proof)
    {
        if (!PlayerTokens.TryRead(context.User, out var player, out var name))
            return (player, null, Problems.Unauthorized("The token does not identify a player."));
        if (password is null && proof is null)
            return (player, null, Problems.Bad("Confirm with the account's 'password', or with a 'proof' of a linked identity."));
        if (proof is null)
            return (player, null, await CheckPasswordAsync(context, player, new Credentials(name, password), context.RequestAborted));

        var (verified, problem) = await providers.VerifyAsync(context, proof, StatusCodes.Status403Forbidden);
        if (verified is null)
            return (player, null, problem);
        if ((await identities.FindAsync(verified.Identity, context.RequestAborted))?.Player != player)
            return (player, null, Problems.Of(StatusCodes.Status403Forbidden, "The proof's identity is not linked to this account."));

        return (player, verified.Identity, await used.UseAsync(verified, StatusCodes.Status403Forbidden, context.RequestAborted));
    }

    private async Task<IResult?> CheckPasswordAsync(HttpContext context, PlayerId player, Credentials shown, CancellationToken cancellation)
    {
        if (shown.Problem is { } detail)
            return Problems.Bad(detail);
        if (await limits.TakePasswordAsync(shown.NameKey, cancellation) is { } retryAfter)
            return Problems.TooMany(context, retryAfter);

        // Since the token was issued, the name may have become somebody else's.
        if (await accounts.FindAsync(shown.NameKey, cancellation) is not { } account || account.Player != player)
            return Gone();
        if (passwords.TryVerify(shown.Password!, account.Password, cancellation) is not { } verifying)
            return Busy(context);
        return await verifying ? null : Problems.Of(StatusCodes.Status403Forbidden, "The password is wrong.");
    }
}

/// <summary>The account's password, or a proof of a linked identity. Never logged.</summary>
internal sealed record Confirmation(string? Password = null, IdentityProof? Proof = null)
{
    public override string ToString() => nameof(Confirmation);
}
