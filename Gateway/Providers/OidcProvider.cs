using Microsoft.Extensions.Options;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;
using PlanetarySurvival.Gateway.Tokens;

namespace PlanetarySurvival.Gateway.Providers;

/// <summary>Validates an OpenID Connect ID token against the provider's published keys.</summary>
internal sealed class OidcProvider(IOptions<OidcOptions> options, OidcDiscovery discovery, TimeProvider time) : IIdentityProvider
{
    private const int SubjectLengthMax = 255;
    private const string OtherAudience = "The ID token is for another client.";

    private static readonly TimeSpan ClockSkew = TimeSpan.FromMinutes(1);
    private static readonly string[] Algorithms = ["RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512"];

    private readonly JsonWebTokenHandler _handler = new();

    public string Name => "oidc";

    public bool IsConfigured => options.Value.Issuer.Length > 0;

    public async Task<Verdict> VerifyAsync(string token, string? user, CancellationToken cancellation)
    {
        var result = await ValidateAsync(token, needsNewKeys: false, cancellation);
        if (result.Exception is SecurityTokenInvalidSignatureException)
            result = await ValidateAsync(token, needsNewKeys: true, cancellation);

        return result.IsValid ? Judge((JsonWebToken)result.SecurityToken) : Verdict.Refused(result.Exception switch
        {
            SecurityTokenInvalidAudienceException => OtherAudience,
            SecurityTokenExpiredException => "The ID token has expired.",
            _ => $"The token is not a valid ID token of {options.Value.Issuer}.",
        });
    }

    private async Task<TokenValidationResult> ValidateAsync(string token, bool needsNewKeys, CancellationToken cancellation)
    {
        var provider = await discovery.GetAsync(needsNewKeys, cancellation);
        return await _handler.ValidateTokenAsync(token, new TokenValidationParameters
        {
            ValidIssuer = provider.Issuer,
            ValidAudiences = options.Value.Clients,
            IssuerSigningKeys = provider.SigningKeys,
            ValidAlgorithms = Algorithms,
            LifetimeValidator = TokenLifetime.By(time, ClockSkew),
        });
    }

    private Verdict Judge(JsonWebToken token)
    {
        if (token.Audiences.Append(token.Azp).Except(["", .. options.Value.Clients]).Any())
            return Verdict.Refused(OtherAudience);

        // The same keys sign access tokens (at+jwt) and logout tokens, which have events.
        if (token.Typ.Contains('+') || token.TryGetClaim("events", out _) || token.Subject.Length is 0 or > SubjectLengthMax)
            return Verdict.Refused("The token is not an ID token.");

        return time.GetUtcNow().UtcDateTime - token.IssuedAt > options.Value.TokenAgeMax
            ? Verdict.Refused($"The ID token is older than {options.Value.TokenAgeMax.TotalMinutes:0} minutes. Get a new one.")
            : new Verdict(new Identity(Name, token.Subject, token.Issuer));
    }
}
