namespace PlanetarySurvival.Gateway.Providers;

/// <summary>A service outside the mesh that vouches for who a player is.</summary>
internal interface IIdentityProvider
{
    /// <summary>Its name in requests and in the database.</summary>
    string Name { get; }

    bool IsConfigured { get; }

    /// <summary>Throws <see cref="HttpRequestException"/> if the provider gives no usable answer.</summary>
    Task<Verdict> VerifyAsync(string token, string? user, CancellationToken cancellation);
}

/// <summary>Who a proof belongs to, or else why it is refused.</summary>
internal sealed record Verdict(Identity? Identity, string Refusal = "")
{
    public static Verdict Refused(string reason) => new(null, reason);
}

/// <summary>A user of a provider. Only OpenID Connect has an issuer.</summary>
internal sealed record Identity(string Provider, string Subject, string Issuer = "");

/// <summary>What a provider gave the player to prove an identity with. Never logged.</summary>
/// <param name="Provider"><c>oidc</c>, <c>steam</c> or <c>meta</c>.</param>
/// <param name="Token">The ID token, the web API ticket in hex digits, or the nonce of the user proof.</param>
/// <param name="User">For Meta, the app-scoped user id.</param>
internal sealed record IdentityProof(string? Provider, string? Token, string? User = null)
{
    public override string ToString() => nameof(IdentityProof);
}
