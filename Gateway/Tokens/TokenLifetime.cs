using Microsoft.IdentityModel.Tokens;

namespace PlanetarySurvival.Gateway.Tokens;

/// <summary>Checks a token's dates by the mesh's time. The library would read the machine's clock.</summary>
internal static class TokenLifetime
{
    public static LifetimeValidator By(TimeProvider time, TimeSpan skew) => (notBefore, expires, _, _) =>
    {
        var now = time.GetUtcNow().UtcDateTime;
        return expires < now - skew
            ? throw new SecurityTokenExpiredException { Expires = expires.Value }
            : expires is not null && !(notBefore > now + skew);
    };
}
