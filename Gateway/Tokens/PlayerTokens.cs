using System.Globalization;
using System.Security.Claims;
using Microsoft.Extensions.Options;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Protocols;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;
using Microsoft.IdentityModel.Tokens;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Gateway.Tokens;

/// <summary>Makes and reads the bearer tokens of players, as RFC 8725 advises: one algorithm, and a type, an issuer and an audience of their own.</summary>
internal sealed class PlayerTokens(TokenKeys keys, IOptions<JwtOptions> options, TimeProvider time) : IConfigurationManager<OpenIdConnectConfiguration>
{
    private const string Type = "at+jwt";

    // When the login began and ended, in Unix milliseconds: the trace of a join begins with it.
    private const string LoginClaim = "login";
    private static readonly TimeSpan ClockSkew = TimeSpan.FromSeconds(5);
    private readonly JwtOptions _options = options.Value;
    private readonly JsonWebTokenHandler _handler = new() { SetDefaultTimesOnTokenCreation = false };

    /// <summary>What a token must fulfil, beside what <see cref="GetConfigurationAsync"/> says.</summary>
    public TokenValidationParameters Rules => new()
    {
        TryAllIssuerSigningKeys = false,
        ValidAlgorithms = [SecurityAlgorithms.EcdsaSha256],
        ValidTypes = [Type],
        ValidAudience = _options.Audience,
        LifetimeValidator = TokenLifetime.By(time, ClockSkew),
        NameClaimType = JwtRegisteredClaimNames.Name,
    };

    /// <summary>A token for a player, and when it expires.</summary>
    /// <param name="player">Whose.</param>
    /// <param name="name">Its name.</param>
    /// <param name="login">The login, with which the token ends.</param>
    /// <param name="loginBegan">When the player asked to log in; null if it was logged in before.</param>
    /// <param name="cancellation">Gives up.</param>
    public async Task<(string Token, DateTimeOffset Expires)> IssueAsync(
        PlayerId player, string name, Guid login, DateTimeOffset? loginBegan, CancellationToken cancellation)
    {
        var key = await keys.SigningAsync(cancellation);
        var now = time.GetUtcNow();
        var expires = now + _options.Lifetime;
        var claims = new List<Claim>
        {
            new(JwtRegisteredClaimNames.Sub, player.ToString()),
            new(JwtRegisteredClaimNames.Name, name),
            new(JwtRegisteredClaimNames.Sid, $"{login:n}"),
        };
        if (loginBegan is { } began)
            claims.Add(new Claim(LoginClaim, $"{began.ToUnixTimeMilliseconds()}-{now.ToUnixTimeMilliseconds()}"));
        var token = _handler.CreateToken(new SecurityTokenDescriptor
        {
            TokenType = Type,
            Issuer = _options.Issuer,
            Audience = _options.Audience,
            IssuedAt = now.UtcDateTime,
            NotBefore = now.UtcDateTime,
            Expires = expires.UtcDateTime,
            Subject = new ClaimsIdentity(claims),
            SigningCredentials = new SigningCredentials(key.Pair, SecurityAlgorithms.EcdsaSha256),
        });
        return (token, expires);
    }

    /// <summary>Whose token it was. False for a token of ours that names no player.</summary>
    public static bool TryRead(ClaimsPrincipal user, out PlayerId player, out string name)
    {
        name = user.Identity?.Name ?? "";
        return PlayerId.TryParse(user.FindFirstValue(JwtRegisteredClaimNames.Sub), out player) && name.Length > 0;
    }

    /// <summary>The id of a token's login; empty if it names none.</summary>
    public static Guid LoginIdOf(ClaimsPrincipal user) =>
        Guid.TryParse(user.FindFirstValue(JwtRegisteredClaimNames.Sid), out var login) ? login : Guid.Empty;

    /// <summary>The login that a token comes from; null if it was renewed since.</summary>
    public static LoginTimes? LoginOf(ClaimsPrincipal user) => user.FindFirstValue(LoginClaim)?.Split('-') is [var began, var ended]
        ? new LoginTimes(Time(began), Time(ended))
        : null;

    /// <summary>The issuer and the keys of now: the library asks for each token.</summary>
    public async Task<OpenIdConnectConfiguration> GetConfigurationAsync(CancellationToken cancel)
    {
        var configuration = new OpenIdConnectConfiguration { Issuer = _options.Issuer };
        foreach (var key in await keys.AllAsync(cancel))
            configuration.SigningKeys.Add(key.Pair);
        return configuration;
    }

    /// <summary>The library asks when it does not know a token's key. There is none to look for: all gateways know keys before one signs.</summary>
    public void RequestRefresh()
    {
    }

    private static DateTimeOffset Time(string milliseconds) =>
        DateTimeOffset.FromUnixTimeMilliseconds(long.Parse(milliseconds, CultureInfo.InvariantCulture));
}

/// <summary>When a player asked to log in, and when it had its token.</summary>
internal readonly record struct LoginTimes(DateTimeOffset Began, DateTimeOffset Ended);
