using Microsoft.Extensions.Options;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;
using PlanetarySurvival.Gateway.Tokens;

namespace PlanetarySurvival.Gateway.Providers;

/// <summary>Validates an OpenID Connect ID token against the published keys of its issuer.</summary>
internal sealed class OidcProvider(
    IOptions<OidcOptions> options, Func<string, OidcDiscovery> discover, TimeProvider time) : IIdentityProvider
{
    private const int SubjectLengthMax = 255;
    private const string OtherAudience = "The ID token is for another client.";

    private static readonly TimeSpan ClockSkew = TimeSpan.FromMinutes(1);
    private static readonly string[] Algorithms = ["RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512"];

    private readonly JsonWebTokenHandler _handler = new();

    private readonly Issuer[] _issuers =
        [.. options.Value.All.Select(one => new Issuer(one.Url, one.Clients, discover(one.Url)))];

    public string Name => "oidc";

    public bool IsConfigured => _issuers.Length > 0;

    public async Task<Verdict> VerifyAsync(string token, IdentityProof proof, CancellationToken cancellation) =>
        IssuersOf(token) is [_, ..] issuers
            ? await Verdict.OfAnyAsync(issuers, issuer => VerifyAsync(issuer, token, cancellation))
            : NotOf(_issuers);

    private static Verdict NotOf(params Issuer[] issuers) =>
        Verdict.Refused($"The token is not a valid ID token of {string.Join(" or ", issuers.Select(issuer => issuer.Url))}.");

    // The same keys sign access tokens and logout tokens. Keycloak marks them with the claim typ, and Entra with azpacr or appidacr.
    private static bool IsIdToken(JsonWebToken token) =>
        !token.Typ.Contains('+') && token.Subject.Length is > 0 and <= SubjectLengthMax && !token.Claims.Any(claim =>
            claim is { Type: "events" or "azpacr" or "appidacr" } or { Type: "typ", Value: "Bearer" or "DPoP" or "Refresh" or "Offline" });

    // A single issuer is always asked, so that a mistake in its URL is logged.
    private Issuer[] IssuersOf(string token)
    {
        try
        {
            return Array.FindAll(_issuers, issuer => _issuers.Length == 1 || OidcIssuers.MayBeOf(new JsonWebToken(token), issuer.Url));
        }
        catch (ArgumentException)
        {
            return [];
        }
    }

    private async Task<Verdict> VerifyAsync(Issuer issuer, string token, CancellationToken cancellation, bool needsNewKeys = false)
    {
        var provider = await issuer.Discovery.GetAsync(needsNewKeys, cancellation);
        var result = await _handler.ValidateTokenAsync(token, new TokenValidationParameters
        {
            IssuerValidator = (_, signed, _) =>
                OidcIssuers.Of((JsonWebToken)signed, provider, issuer.Url) ?? throw new SecurityTokenInvalidIssuerException(),
            ValidAudiences = issuer.Clients,
            IssuerSigningKeys = provider.SigningKeys,
            ValidAlgorithms = Algorithms,
            LifetimeValidator = TokenLifetime.By(time, ClockSkew),
        });
        return result.IsValid ? Judge((JsonWebToken)result.SecurityToken, result.Issuer, issuer.Clients) : result.Exception switch
        {
            SecurityTokenInvalidSignatureException when !needsNewKeys => await VerifyAsync(issuer, token, cancellation, needsNewKeys: true),
            SecurityTokenInvalidAudienceException => Verdict.Refused(OtherAudience),
            SecurityTokenExpiredException => Verdict.Refused("The ID token has expired."),
            _ => NotOf(issuer),
        };
    }

    private Verdict Judge(JsonWebToken token, string issuer, string[] clients)
    {
        if (token.Audiences.Append(token.Azp).Except(["", .. clients]).Any())
            return Verdict.Refused(OtherAudience);

        if (!IsIdToken(token))
            return Verdict.Refused("The token is not an ID token.");

        // Only the signed part is the fingerprint: anybody can write a signature in another way that is valid too.
        return time.GetUtcNow().UtcDateTime - token.IssuedAt > options.Value.TokenAgeMax
            ? Verdict.Refused($"The ID token is older than {options.Value.TokenAgeMax.TotalMinutes:0} minutes. Get a new one.")
            : Verdict.Accepted(new Identity(Name, token.Subject, issuer), $"{token.EncodedHeader}.{token.EncodedPayload}");
    }

    private sealed record Issuer(string Url, string[] Clients, OidcDiscovery Discovery);
}
