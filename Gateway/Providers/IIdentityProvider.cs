namespace PlanetarySurvival.Gateway.Providers;

/// <summary>A service outside the mesh that vouches for who a player is.</summary>
internal interface IIdentityProvider
{
    /// <summary>Its name in requests and in the database.</summary>
    string Name { get; }

    bool IsConfigured { get; }

    /// <summary>Throws <see cref="HttpRequestException"/> if the provider gives no usable answer.</summary>
    Task<Verdict> VerifyAsync(string token, IdentityProof proof, CancellationToken cancellation);
}

/// <summary>A proof that its provider has accepted. The fingerprint is the same for all its spellings. Never logged.</summary>
internal sealed record VerifiedProof(Identity Identity, string Fingerprint)
{
    public override string ToString() => nameof(VerifiedProof);
}

/// <summary>The accepted proof, or else why it is refused.</summary>
internal sealed record Verdict(VerifiedProof? Proof, string Refusal = "")
{
    public static Verdict Accepted(Identity identity, string fingerprint) => new(new VerifiedProof(identity, fingerprint));

    public static Verdict Refused(string reason) => new(null, reason);

    /// <summary>
    /// Asks one or more apps or issuers in turn, until one accepts the proof. One that fails does not stop the others, but a refusal is
    /// final only if all have answered.
    /// </summary>
    public static async Task<Verdict> OfAnyAsync<T>(IEnumerable<T> candidates, Func<T, Task<Verdict>> verify)
    {
        var (first, failure) = (default(Verdict), default(HttpRequestException));
        foreach (var candidate in candidates)
        {
            try
            {
                var verdict = await verify(candidate);
                if (verdict.Proof is not null)
                    return verdict;

                first ??= verdict;
            }
            catch (HttpRequestException problem)
            {
                failure = problem;
            }
        }

        return failure is null ? first! : throw failure;
    }
}

/// <summary>A user of a provider. The issuer is OpenID Connect's, or the id of one of Meta's further apps.</summary>
internal sealed record Identity(string Provider, string Subject, string Issuer = "");

/// <summary>What a provider gave the player to prove an identity with. Never logged.</summary>
/// <param name="Provider"><c>oidc</c>, <c>steam</c> or <c>meta</c>.</param>
/// <param name="Token">The ID token, the web API ticket in hex digits, or the nonce of the user proof.</param>
/// <param name="User">For Meta, the app-scoped user id.</param>
/// <param name="App">For Meta, the app's id, unless it is the first app.</param>
internal sealed record IdentityProof(string? Provider, string? Token, string? User = null, string? App = null)
{
    public override string ToString() => nameof(IdentityProof);
}
