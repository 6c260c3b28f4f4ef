using System.Security.Cryptography;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;
using PlanetarySurvival.Client;

namespace PlanetarySurvival.Gateway.Tests.SignIn;

/// <summary>One gateway with mocks of Google, Entra and Keycloak at once, which follow those providers' documentation.</summary>
public sealed class IssuerRulesTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>, IAsyncLifetime
{
    private const string Consumers = "9188040d-6c67-4c5b-b112-36a304b66dad";
    private const string Tenant = "11111111-2222-3333-4444-555555555555";

    private static readonly RsaSecurityKey Key = new(RSA.Create()) { KeyId = "all" };
    private static readonly RsaSecurityKey ConsumersKey = new(RSA.Create()) { KeyId = "consumers" };

    private WebApplication _server = null!;
    private GatewayUnderTest _gateway = null!;
    private GatewayClient _client = null!;

    private string Url => _server.Urls.Single();

    public async ValueTask InitializeAsync()
    {
        var builder = WebApplication.CreateSlimBuilder([.. InProcessService.HostArguments, "--urls=http://127.0.0.1:0"]);
        builder.Logging.ClearProviders();
        _server = builder.Build();
        _server.MapGet("/keys", () => new { keys = new[] { Published(Key, "{tenantid}"), Published(ConsumersKey, Consumers) } });
        _server.MapGet("/{**path}", (string path) => path.Replace(".well-known/openid-configuration", "") switch
        {
            "common/v2.0/" or "organizations/v2.0/" => Document("/{tenantid}/v2.0"),
            "consumers/v2.0/" => Document($"/{Consumers}/v2.0"),
            "down/" => Results.StatusCode(500),
            var other => Document($"/{other}".TrimEnd('/')),
        });
        await _server.StartAsync();
        _gateway = await GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database, new Dictionary<string, string>
        {
            ["Oidc__Issuer"] = $"{Url}/down",
            ["Oidc__ClientIds"] = "down",
            ["Oidc__OtherIssuers"] = $"{Url} web, android; {Url}/realms/game keycloak\r\n{Url}/common/v2.0/ entra\r\n" +
                $"{Url}/organizations/v2.0 work;{Url}/consumers/v2.0 home;",
        });
        _client = new GatewayClient(_gateway.Client.BaseAddress!);

        IResult Document(string path) => Results.Json(new { issuer = Url + path, jwks_uri = $"{Url}/keys" });

        object Published(RsaSecurityKey key, string tenant)
        {
            var numbers = JsonWebKeyConverter.ConvertFromRSASecurityKey(key);
            return new { kty = "RSA", kid = key.KeyId, numbers.N, numbers.E, issuer = $"{Url}/{tenant}/v2.0" };
        }
    }

    public async ValueTask DisposeAsync()
    {
        _client?.Dispose();
        await (_gateway?.DisposeAsync() ?? default);
        await _server.DisposeAsync();
    }

    [Fact]
    public async Task Each_provider_signs_in_by_its_own_rules_while_another_is_down()
    {
        var google = await NameAsync(Proof(Url, "web"));
        Assert.Equal(google, await NameAsync(Proof(Url["http://".Length..], "web", ("azp", "android"))));
        await AssertFailsAsync(Proof(Url, "keycloak"), "401: The ID token is for another client");

        var keycloak = await NameAsync(Proof($"{Url}/realms/game", "keycloak", ("typ", "ID")));
        await AssertFailsAsync(Proof($"{Url}/realms/game", "keycloak", ("typ", "Bearer")), "401: The token is not an ID token");

        var (work, home) = (await NameAsync(Entra(Tenant, "entra", Key)), await NameAsync(Entra(Consumers, "entra", ConsumersKey)));
        Assert.Equal((work, home), (await NameAsync(Entra(Tenant, "work", Key)), await NameAsync(Entra(Consumers, "home", Key))));
        await AssertFailsAsync(Entra(Tenant, "entra", ConsumersKey), "401");
        await AssertFailsAsync(Entra(Tenant, "home", Key), "401");
        await AssertFailsAsync(Entra(Consumers, "work", Key), "401");
        await AssertFailsAsync(Proof($"{Url}/{Tenant}/v2.0", "entra", ("tid", Consumers)), "401");
        await AssertFailsAsync(Proof($"{Url}/{{tenantid}}/v2.0", "entra"), "401");

        Assert.Distinct([google, keycloak, work, home]);
        await AssertFailsAsync(Proof($"{Url}/down", "down"), "503");
        await AssertFailsAsync(IdentityProof.OpenIdConnect("not.a.token"), "401");
    }

    [Fact]
    public async Task One_account_has_identities_of_several_issuers()
    {
        var login = await PlayerLogin.SignInAsync(_client, _ => Task.FromResult(Google()));

        await login.LinkAsync(Keycloak());
        Assert.Equal(login.Name, await NameAsync(Keycloak()));
        Assert.Equal(["oidc", "oidc"], await login.GetLinkedProvidersAsync());

        await login.UnlinkAsync("oidc");
        Assert.Equal(login.Name, await NameAsync(Google()));
        Assert.NotEqual(login.Name, await NameAsync(Keycloak()));

        IdentityProof Google() => Proof(Url, "web", ("sub", "ben"));

        IdentityProof Keycloak() => Proof($"{Url}/realms/game", "keycloak", ("sub", "ben"));
    }

    [Fact]
    public async Task An_ID_token_serves_one_request_however_its_signature_is_written()
    {
        var proof = Proof(Url, "web", ("sub", "cleo"));
        await NameAsync(proof);

        await AssertFailsAsync(IdentityProof.OpenIdConnect($" {proof.Fields.Token}"), "401: The proof has been used");
        await AssertFailsAsync(IdentityProof.OpenIdConnect($"{proof.Fields.Token}=="), "401");
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task A_provider_that_repeats_a_token_is_asked_once_more()
    {
        var same = Proof(Url, "web", ("sub", "dan"));
        var proofs = new Queue<IdentityProof>([Proof(Url, "web", ("sub", "dan")), same, same, Proof(Url, "web", ("sub", "dan"))]);
        var login = await PlayerLogin.SignInAsync(_client, _ => Task.FromResult(proofs.Dequeue()));

        await login.SetPasswordAsync(GatewayUnderTest.Password);

        Assert.Empty(proofs);
    }

    private static IdentityProof Proof(string issuer, string client, (string Name, string Value)? claim = null, SecurityKey? key = null) =>
        IdentityProof.OpenIdConnect(new JsonWebTokenHandler().CreateToken(new SecurityTokenDescriptor
        {
            Issuer = issuer,
            Audience = client,
            Claims = new Dictionary<string, object>
            {
                ["sub"] = "ada",
                ["jti"] = $"{Guid.NewGuid()}",
                [claim?.Name ?? "name"] = claim?.Value ?? "Ada",
            },
            SigningCredentials = new SigningCredentials(key ?? Key, "RS256"),
        }));

    private IdentityProof Entra(string tenant, string client, SecurityKey key) =>
        Proof($"{Url}/{tenant}/v2.0", client, ("tid", tenant), key);

    private async Task<string> NameAsync(IdentityProof proof) => (await PlayerLogin.SignInAsync(_client, _ => Task.FromResult(proof))).Name;

    private async Task AssertFailsAsync(IdentityProof proof, string answer) =>
        Assert.Contains($"returned {answer}", (await Assert.ThrowsAsync<GatewayException>(() => NameAsync(proof))).Message);
}
