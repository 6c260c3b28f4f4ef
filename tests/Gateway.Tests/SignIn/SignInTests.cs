using System.Net;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using PlanetarySurvival.Client;
using ProviderClient = PlanetarySurvival.Gateway.Providers.ProviderClient;

namespace PlanetarySurvival.Gateway.Tests.SignIn;

/// <summary>The SDK and a real gateway, with mocks of Steam and Meta.</summary>
public sealed class SignInTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>, IAsyncLifetime
{
    private const string Password = GatewayUnderTest.Password;

    private static ulong s_users = 76_561_198_000_000_000;

    private readonly FakeStores _stores = new();
    private readonly ulong _user = Interlocked.Add(ref s_users, 100);
    private Dictionary<string, string> _settings = [];
    private GatewayUnderTest _gateway = null!;
    private GatewayClient _client = null!;

    public async ValueTask InitializeAsync()
    {
        _settings = await _stores.StartAsync();
        _gateway = await GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database, _settings);
        _client = new GatewayClient(_gateway.Client.BaseAddress!);
    }

    public async ValueTask DisposeAsync()
    {
        _client?.Dispose();
        await (_gateway?.DisposeAsync() ?? default);
        await _stores.DisposeAsync();
    }

    [Theory]
    [InlineData("steam")]
    [InlineData("meta")]
    public async Task First_sign_ins_create_one_account_which_gets_tickets_and_has_no_password(string provider)
    {
        Assert.Null(await PlayerLogin.TrySignInAsync(_client, _ => Task.FromResult(_stores.Prove(provider, _user))));

        var logins = await Task.WhenAll(Enumerable.Range(0, 4).Select(i => SignInAsync(provider, _user, $"{provider}-twin-{i}")));

        var login = Assert.Single(logins.DistinctBy(one => one.Name));
        Assert.Equal(1L, await fixture.ExecuteAsync($"SELECT count(*) FROM accounts WHERE name LIKE '{provider}-twin-%'"));
        await login.LogOutAsync();
        Assert.NotEmpty((await login.RequestTicketAsync(new TicketRequest(Relay: false, Guid.NewGuid()))).Server);
        await AssertFailsAsync(new PlayerLogin(_client, login.Name, Password).LogInAsync(), "401");
    }

    [Fact]
    public async Task Any_display_name_gives_a_valid_name()
    {
        (string? Wanted, string Pattern)[] cases =
        [
            (" Zoë Müller 🚀", "Zoe-Muller"), ("zoe-muller", @"zoe-muller-\d{4}"), ("勇者", @"player-\d+"), (null, @"player-\d+"),
            ("[ADMIN]", @"player-\d+"), ("x'); --\0", "x---"), (new string('a', 500), "a{32}"), (new string('a', 32), @"a{22}-\d{4}"),
        ];

        foreach (var (i, (wanted, pattern)) in cases.Index())
            Assert.Matches($"^{pattern}$", (await SignInAsync("steam", _user + (ulong)i, wanted)).Name);
    }

    [Fact]
    public async Task A_proof_for_another_app_service_or_user_is_refused()
    {
        var used = _stores.Prove("meta", _user);
        await SignInAsync(used);
        _stores.BannedByPublisher = _user + 1;

        await AssertFailsAsync(SignInAsync(_stores.Prove("steam", _user, app: 570)), "401: Steam refused the ticket: Ticket for other app");
        await AssertFailsAsync(SignInAsync(_stores.Prove("steam", _user, service: "another service")), "401");
        await AssertFailsAsync(SignInAsync("steam", _user + 1), "401: The game's publisher has banned");
        await AssertFailsAsync(SignInAsync(IdentityProof.Steam(new byte[2561])), "401: A Steam ticket must be at most");
        await AssertFailsAsync(SignInAsync(_stores.Prove("meta", _user, app: 570)), "401: Meta refused");
        await AssertFailsAsync(SignInAsync(IdentityProof.Meta(_user, _stores.Prove("meta", _user + 1).Fields.Token)), "401: Meta refused");
        await AssertFailsAsync(SignInAsync(used), "401: Meta refused");
    }

    [Fact]
    public async Task A_Steam_ticket_serves_one_request_at_any_gateway_and_in_any_spelling()
    {
        await using var other = await GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database, _settings);
        var ticket = _stores.Prove("steam", _user);
        var proof = ticket.Fields;
        Assert.Null(await PlayerLogin.TrySignInAsync(_client, _ => Task.FromResult(ticket)));

        var first = await Task.WhenAll(
            new[] { _gateway, other }.Select(gateway => gateway.PostAsync("/v1/sessions/identity", new { proof })));

        var reply = await Assert.Single(first, answer => answer.IsSuccessStatusCode).Content.ReadFromJsonAsync<JsonElement>();
        var token = reply.GetProperty("token").GetString()!;
        foreach (var spelling in (string[])[proof.Token.ToLowerInvariant(), proof.Token.Insert(2, "-"), proof.Token[..48] + "00"])
        {
            var again = proof with { Token = spelling };
            await AssertFailsAsync(
                _client.SignInAsync(new SignInRequest(again, null, Create: true), default), "401: The proof has been used");
            Assert.Equal(
                HttpStatusCode.Forbidden, await ChangeAsync(HttpMethod.Put, "/password", new { proof = again, @new = Password }, token));
        }

        var link = new { proof = _stores.Prove("steam", _user).Fields, link = _stores.Prove("steam", _user).Fields };
        Assert.Equal(HttpStatusCode.NoContent, await ChangeAsync(HttpMethod.Post, "/identities", link, token));
        foreach (var used in new[] { link.proof, link.link })
            await AssertFailsAsync(
                _client.SignInAsync(new SignInRequest(used, null, Create: true), default), "401: The proof has been used");
    }

    [Fact]
    public async Task Providers_are_off_until_configured_and_a_malformed_request_names_its_fault()
    {
        (object Body, string Detail)[] cases =
        [
            .. ((string[])["oidc", "steam", " Meta"]).Select(provider => ((object)new { proof = new { provider, token = "00" } }, "is not configured")),
            (new { proof = new { provider = "oculus", token = "00" } }, "one of: oidc, steam, meta"),
            (new { proof = new { user = 5 } }, "'proof.user' must appear once and be a string"),
            (new { proof = "token" }, "be an object"), (new { create = "no" }, "true or false"), (new { craete = false }, "'craete' is unknown"),
            (new { }, "'provider' and 'token'"),
        ];

        foreach (var (body, detail) in cases)
        {
            using var answer = await fixture.Gateway.PostAsync("/v1/sessions/identity", body);
            Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
            Assert.Contains(detail, (await answer.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("detail").GetString());
        }
    }

    [Theory]
    [InlineData("steam")]
    [InlineData("meta")]
    public async Task An_outage_or_a_wrong_key_is_a_503_that_spares_players_who_are_logged_in(string provider)
    {
        var login = await SignInAsync(provider, _user);
        _stores.ValidSecret = "another";
        RequestDelegate?[] faults =
        [
            null, Results.StatusCode(500).ExecuteAsync, Results.StatusCode(429).ExecuteAsync, Results.Text("<html>").ExecuteAsync,
            Results.Text("{}").ExecuteAsync, Results.Redirect("/elsewhere").ExecuteAsync, context => Task.Run(context.Abort),
        ];

        foreach (var fault in faults)
        {
            _stores.Fault = fault;
            await AssertFailsAsync(SignInAsync(provider, _user), $"503: The sign-in provider {provider} is unavailable");
        }

        await login.LogInAsync();
        Assert.Contains($"the provider {provider} gave no usable answer", _gateway.Output);
        Assert.DoesNotContain(FakeStores.Secret, _gateway.Output);
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task A_provider_that_hangs_is_a_503()
    {
        _stores.Fault = context => Task.Delay(Timeout.Infinite, context.RequestAborted);
        var settings = new Dictionary<string, string>(_settings) { ["Oidc__Issuer"] = _settings["Steam__Url"], ["Oidc__ClientIds"] = "game" };
        await using var gateway = await GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database, settings, configure: services =>
            services.AddSingleton(_ => new ProviderClient(new CallTimeouts())));
        using var client = new GatewayClient(gateway.Client.BaseAddress!);
        IdentityProof[] proofs = [_stores.Prove("steam", _user), _stores.Prove("meta", _user), IdentityProof.OpenIdConnect("a.b.c")];

        await Task.WhenAll(proofs.Select(proof => AssertFailsAsync(
            PlayerLogin.SignInAsync(client, _ => Task.FromResult(proof)), $"503: The sign-in provider {proof.Fields.Provider} is unavailable")));
    }

    [Fact]
    public async Task A_login_with_a_provider_outlasts_a_change_of_the_password_that_it_has_set()
    {
        var headset = await SignInAsync("meta", _user);
        await headset.SetPasswordAsync(Password);

        await new PlayerLogin(_client, headset.Name, Password).ChangePasswordAsync(Password, "another password");

        await headset.LinkAsync(_stores.Prove("steam", _user));
        await headset.LogInAsync();
        Assert.Equal(["meta", "steam"], await headset.GetLinkedProvidersAsync());
    }

    [Fact]
    public async Task Linked_identities_sign_in_as_one_player_and_one_way_in_always_remains()
    {
        var headset = await SignInAsync("meta", _user);
        var stranger = await SignInAsync("meta", _user + 1);
        await AssertFailsAsync(headset.UnlinkAsync("meta"), "409");

        await headset.LinkAsync(_stores.Prove("steam", _user));
        await headset.LinkAsync(_stores.Prove("steam", _user));
        var desktop = await SignInAsync("steam", _user);
        Assert.Equal(headset.Name, desktop.Name);
        Assert.Equal(["meta", "steam"], await desktop.GetLinkedProvidersAsync());
        await AssertFailsAsync(stranger.LinkAsync(_stores.Prove("steam", _user)), "409: The identity is linked to another account");
        await AssertFailsAsync(headset.LinkAsync(_stores.Prove("steam", _user + 1)), "409: The account has another steam identity");

        await desktop.UnlinkAsync("meta");
        await SignInAsync("meta", _user);
        Assert.Contains("is not linked to", (await Assert.ThrowsAsync<GatewayException>(() => headset.LogInAsync())).Message);

        await desktop.SetPasswordAsync(Password);
        var typed = new PlayerLogin(_client, desktop.Name, Password);
        await typed.UnlinkAsync("steam");
        Assert.Empty(await typed.GetLinkedProvidersAsync());
    }

    [Fact]
    public async Task A_stolen_access_token_cannot_change_the_account()
    {
        var (_, token) = await _gateway.LogInAsync(fixture.NewName());
        await SignInAsync("steam", _user);
        var thief = _stores.Prove("steam", _user).Fields;
        (HttpMethod, string)[] changes =
            [(HttpMethod.Post, "/identities"), (HttpMethod.Delete, "/identities/meta"), (HttpMethod.Put, "/password"), (HttpMethod.Delete, "")];

        foreach (var (method, path) in changes)
        {
            Assert.Equal(HttpStatusCode.BadRequest, await ChangeAsync(method, path, new { link = thief, @new = Password }, token));
            Assert.Equal(HttpStatusCode.Forbidden, await ChangeAsync(method, path, new { link = thief, @new = Password, proof = thief }, token));
        }
    }

    [Fact]
    public async Task A_ban_the_export_and_the_deletion_cover_linked_identities()
    {
        var name = fixture.NewName();
        var (player, token) = await _gateway.LogInAsync(name);
        var login = new PlayerLogin(_client, name, Password);
        await login.LinkAsync(_stores.Prove("steam", _user));
        await login.LinkAsync(_stores.Prove("meta", _user + 1));
        var confirmation = new { proof = _stores.Prove("steam", _user).Fields };

        using var export = await _gateway.SendAsync(HttpMethod.Get, "/v1/account/data", null, token);
        var identities = (await export.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("identities").EnumerateArray();
        Assert.Equal([$"meta {_user + 1}", $"steam {_user}"], identities.Select(one => $"{one.GetProperty("provider")} {one.GetProperty("subject")}"));

        await fixture.ExecuteAsync($"INSERT INTO bans (player, until, reason) VALUES ({Convert.ToInt64(player, 16)}, '2999-01-01', 'griefing')");
        await AssertFailsAsync(SignInAsync("steam", _user), "403: You are banned");
        var respelt = _stores.Prove("meta", _user + 1).Fields with { User = $"0{_user + 1}" };
        await AssertFailsAsync(_client.SignInAsync(new SignInRequest(respelt, null, Create: true), default), "403: You are banned");
        await AssertFailsAsync(login.UnlinkAsync("steam"), "403: You are banned");
        Assert.Equal(HttpStatusCode.Forbidden, await ChangeAsync(HttpMethod.Delete, "", confirmation, token));

        await fixture.ExecuteAsync("DELETE FROM bans");
        Assert.Equal(HttpStatusCode.NoContent, await ChangeAsync(HttpMethod.Delete, "", confirmation, token));
        Assert.Equal(0L, await fixture.ExecuteAsync($"SELECT count(*) FROM identities WHERE player = {Convert.ToInt64(player, 16)}"));
        Assert.NotEqual(name, (await SignInAsync("steam", _user)).Name);
    }

    [Theory]
    [InlineData("steam", true)]
    [InlineData("meta", false)]
    public async Task A_further_app_signs_in_and_only_Meta_gives_it_user_ids_of_its_own(string provider, bool isSameAccount)
    {
        var first = await SignInAsync(provider, _user, $"{provider}-apps");

        var second = await PlayerLogin.SignInAsync(_client, _ => Task.FromResult(_stores.Prove(provider, _user, FakeStores.OtherApp)));

        Assert.Equal(isSameAccount, first.Name == second.Name);
    }

    private Task<PlayerLogin> SignInAsync(string provider, ulong user, string? name = null) =>
        PlayerLogin.SignInAsync(_client, _ => Task.FromResult(_stores.Prove(provider, user)), name);

    private Task<PlayerLogin> SignInAsync(IdentityProof proof) => PlayerLogin.SignInAsync(_client, _ => Task.FromResult(proof));

    private async Task<HttpStatusCode> ChangeAsync(HttpMethod method, string path, object body, string token)
    {
        using var answer = await _gateway.SendAsync(method, $"/v1/account{path}", body, token);
        return answer.StatusCode;
    }

    private static async Task AssertFailsAsync(Task request, string answer) =>
        Assert.Contains($"returned {answer}", (await Assert.ThrowsAsync<GatewayException>(() => request)).Message);
}
