using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;
using PlanetarySurvival.Client;
using OidcDiscovery = PlanetarySurvival.Gateway.Providers.OidcDiscovery;

namespace PlanetarySurvival.Gateway.Tests.SignIn;

/// <summary>The SDK, a real gateway and a real OpenID Connect provider.</summary>
[Trait("Tier", "2")]
public sealed class OidcTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>, IAsyncLifetime
{
    private readonly OidcServer _provider = new();
    private readonly FakeTimeProvider _keyClock = new();
    private GatewayUnderTest? _gateway;

    public async ValueTask InitializeAsync()
    {
        var settings = new Dictionary<string, string> { ["Oidc__Issuer"] = $"{_provider.Issuer}/\r\n", ["Oidc__ClientIds"] = "launcher, game" };
        _gateway = await GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database, settings, configure: services =>
            services.AddSingleton<Func<string, OidcDiscovery>>(
                parts => url => ActivatorUtilities.CreateInstance<OidcDiscovery>(parts, url, _keyClock)));
        await _provider.StartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _provider.DisposeAsync();
        if (_gateway is not null)
            await _gateway.DisposeAsync();
    }

    [Fact]
    public async Task Only_a_recent_ID_token_of_this_provider_for_this_game_signs_in()
    {
        var token = await _provider.LogInAsync("ada");
        var name = await SignInAsync(token);
        await AssertFailsAsync(token, "401: The proof has been used");
        Assert.Equal(name, await SignInAsync(await _provider.LogInAsync("ada")));
        Assert.Equal(name, await SignInAsync(Changed("azp", "launcher")));
        Assert.NotEqual(name, await SignInAsync(await _provider.LogInAsync("Ada")));

        var earlier = DateTimeOffset.UtcNow.AddMinutes(-11).ToUnixTimeSeconds();
        var stranger = new RsaSecurityKey(RSA.Create()) { KeyId = _provider.Key.KeyId };
        await AssertFailsAsync(await _provider.LogInAsync("ada", "other-game"), "401: The ID token is for another client");
        await AssertFailsAsync(Changed("aud", new JsonArray("game", "other-game")), "401: The ID token is for another client");
        await AssertFailsAsync(Changed("azp", "other-game"), "401: The ID token is for another client");
        await AssertFailsAsync(Changed("exp", earlier), "401: The ID token has expired");
        await AssertFailsAsync(Changed("iat", earlier), "401: The ID token is older than 10 minutes");
        await AssertFailsAsync(Changed("events", new JsonObject()), "401: The token is not an ID token");
        await AssertFailsAsync(Changed("sub", ""), "401: The token is not an ID token");
        await AssertFailsAsync(Changed("iss", "https://other.example"), "401");
        await AssertFailsAsync(Changed("sub", "ada", stranger), "401");
        await AssertFailsAsync($"{Base64UrlEncoder.Encode("""{"alg":"none"}""")}.{token.Split('.')[1]}.", "401");
        await AssertFailsAsync("not.a.token", "401");
        Assert.DoesNotContain(token.Split('.')[2], _gateway!.Output);

        string Changed(string claim, JsonNode value, SecurityKey? key = null)
        {
            var claims = JsonNode.Parse(Base64UrlEncoder.Decode(token.Split('.')[1]))!;
            claims[claim] = value;
            return new JsonWebTokenHandler().CreateToken(claims.ToJsonString(), new SigningCredentials(key ?? _provider.Key, "RS256"));
        }
    }

    [Fact]
    public async Task A_new_key_is_fetched_and_an_outage_is_a_503_once_the_known_keys_do_not_suffice()
    {
        var first = await _provider.LogInAsync("grace");
        var name = await SignInAsync(first);

        await _provider.DisposeAsync();
        await _provider.StartAsync();
        _keyClock.Advance(TimeSpan.FromSeconds(5));
        var (second, third) = (await _provider.LogInAsync("grace"), await _provider.LogInAsync("grace"));
        Assert.Equal(name, await SignInAsync(second));
        await AssertFailsAsync(first, "401");

        await _provider.DisposeAsync();
        _keyClock.Advance(TimeSpan.FromSeconds(5));
        await AssertFailsAsync(first, "503");
        Assert.Equal(name, await SignInAsync(third));
        _keyClock.Advance(TimeSpan.FromHours(1));
        await AssertFailsAsync(second, "503: The sign-in provider oidc is unavailable");
    }

    private async Task<string> SignInAsync(string token)
    {
        using var client = new GatewayClient(_gateway!.Client.BaseAddress!);
        return (await PlayerLogin.SignInAsync(client, _ => Task.FromResult(IdentityProof.OpenIdConnect(token)))).Name;
    }

    private async Task AssertFailsAsync(string token, string answer) =>
        Assert.Contains($"returned {answer}", (await Assert.ThrowsAsync<GatewayException>(() => SignInAsync(token))).Message);
}
