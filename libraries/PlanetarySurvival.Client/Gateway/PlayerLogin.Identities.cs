using System.Net;

namespace PlanetarySurvival.Client;

// Sign-in with OpenID Connect, Steam or Meta, and the identities that are linked to an account.
public sealed partial class PlayerLogin
{
    // Proofs expire, so the refusal of one that has taken longer than this may be due to a sleep.
    private static readonly TimeSpan ProofFreshMax = TimeSpan.FromMinutes(1);

    private Func<CancellationToken, Task<IdentityProof>>? _prove;

    /// <summary>
    /// Signs in without a password, and creates the account on first use. A refused proof or a ban is <see cref="GatewayFailure.Unauthorized"/>, and an outage
    /// of the provider <see cref="GatewayFailure.Unavailable"/>.
    /// </summary>
    /// <param name="gateway">The gateway.</param>
    /// <param name="prove">Gets a new proof from the platform. It is called again, on any thread, to renew an ended login or to confirm a change.</param>
    /// <param name="name">The name wanted for a new account, such as the platform's display name. <see cref="Name"/> is what the gateway made of it.</param>
    /// <param name="cancellation">Cancels the request.</param>
    public static async Task<PlayerLogin> SignInAsync(
        GatewayClient gateway, Func<CancellationToken, Task<IdentityProof>> prove, string? name = null, CancellationToken cancellation = default) =>
        (await BeginAsync(gateway, prove, name, create: true, TimeProvider.System, cancellation).ConfigureAwait(false))!;

    /// <summary>Like <see cref="SignInAsync"/>, but returns null for an identity without an account, so that the game can offer to link it.</summary>
    public static Task<PlayerLogin?> TrySignInAsync(
        GatewayClient gateway, Func<CancellationToken, Task<IdentityProof>> prove, CancellationToken cancellation = default) =>
        BeginAsync(gateway, prove, name: null, create: false, TimeProvider.System, cancellation);

    /// <summary>Returns the providers of the linked identities: <c>oidc</c>, <c>steam</c> or <c>meta</c>.</summary>
    public async Task<IReadOnlyList<string>> GetLinkedProvidersAsync(CancellationToken cancellation = default)
    {
        var identities = await AskAsync(session => gateway.GetIdentitiesAsync(session, cancellation), cancellation).ConfigureAwait(false);
        return [.. identities.Select(identity => identity.Provider)];
    }

    /// <summary>Lets another identity sign in as this player. One that has an account already is <see cref="GatewayFailure.Refused"/>.</summary>
    public async Task LinkAsync(IdentityProof identity, CancellationToken cancellation = default)
    {
        var change = await ConfirmAsync(_password, cancellation).ConfigureAwait(false) with { Link = identity.Fields };
        await AskAsync(session => gateway.ChangeAccountAsync(session, HttpMethod.Post, "identities", change, cancellation), cancellation).ConfigureAwait(false);
    }

    /// <summary>
    /// Removes the identity of a provider, which ends the logins on all other devices. The one that this login depends on, or one that is not linked, is
    /// <see cref="GatewayFailure.Refused"/>.
    /// </summary>
    public async Task UnlinkAsync(string provider, CancellationToken cancellation = default)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(provider);
        var part = $"identities/{Uri.EscapeDataString(provider)}";
        await ChangeCredentialsAsync(HttpMethod.Delete, part, password: null, newPassword: null, cancellation).ConfigureAwait(false);
    }

    /// <summary>Like <see cref="ChangePasswordAsync"/>, for a player who has signed in with a provider and has no password or has forgotten it.</summary>
    public Task SetPasswordAsync(string newPassword, CancellationToken cancellation = default) =>
        ChangeCredentialsAsync(HttpMethod.Put, "password", password: null, newPassword, cancellation);

    internal static async Task<PlayerLogin?> BeginAsync(
        GatewayClient gateway, Func<CancellationToken, Task<IdentityProof>> prove, string? name, bool create, TimeProvider time,
        CancellationToken cancellation)
    {
        var (session, _) = await PresentProofAsync(gateway, prove, name, create, time, cancellation).ConfigureAwait(false);
        return session is null
            ? null
            : new PlayerLogin(gateway, session.Name, "", time) { _password = null, _prove = prove, _session = session };
    }

    private static async Task<(GatewaySession? Session, string Provider)> PresentProofAsync(
        GatewayClient gateway, Func<CancellationToken, Task<IdentityProof>> prove, string? name, bool create, TimeProvider time,
        CancellationToken cancellation)
    {
        // The wall clock, because timestamps stand still while the device sleeps.
        var freshUntil = time.GetUtcNow() + ProofFreshMax;
        try
        {
            return await PresentAsync().ConfigureAwait(false);
        }
        catch (GatewayException exception) when (exception.Status == HttpStatusCode.Unauthorized && time.GetUtcNow() > freshUntil)
        {
            return await PresentAsync().ConfigureAwait(false);
        }

        async Task<(GatewaySession?, string)> PresentAsync()
        {
            var proof = await ProveAsync(gateway, prove, cancellation).ConfigureAwait(false);
            return (await gateway.SignInAsync(new SignInRequest(proof, name, create), cancellation).ConfigureAwait(false), proof.Provider);
        }
    }

    private static async Task<ProofFields> ProveAsync(
        GatewayClient gateway, Func<CancellationToken, Task<IdentityProof>> prove, CancellationToken cancellation)
    {
        try
        {
            var proof = (await prove(cancellation).ConfigureAwait(false)).Fields;
            if (proof.Provider != "oidc" || proof != gateway.UsedProof)
                return proof;

            // Without a nonce, a provider may issue the same ID token twice within a second.
            await Task.Delay(TimeSpan.FromSeconds(1), cancellation).ConfigureAwait(false);
            return (await prove(cancellation).ConfigureAwait(false)).Fields;
        }
        catch (Exception exception) when (!cancellation.IsCancellationRequested)
        {
            // During a reconnect, any other exception would come out of the game's Update.
            throw new GatewayException(GatewayFailure.Unavailable, $"The platform gave no proof of identity: {exception.Message}", inner: exception);
        }
    }
}
