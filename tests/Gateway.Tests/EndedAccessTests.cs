using System.Net.WebSockets;
using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Gateway.Accounts;
using PlanetarySurvival.Gateway.Admission;
using PlanetarySurvival.Gateway.Providers;
using PlanetarySurvival.Gateway.Sessions;
using PlanetarySurvival.Gateway.Tokens;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Tests;

/// <summary>What a login or an API key has obtained ends with it.</summary>
public sealed class EndedAccessTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{
    private const string Password = GatewayUnderTest.Password;

    private GatewayUnderTest Gateway => fixture.Gateway;

    [Theory]
    [InlineData("logout", 401, 200)]
    [InlineData("password", 401, 200)]
    [InlineData("reset", 401, 401)]
    [InlineData("theft", 401, 200)]
    [InlineData("unlink", 401, 200)]
    [InlineData("deletion", 401, 401)]
    [InlineData("ban", 403, 403)]
    [InlineData("expiry", 401, 200)]
    [InlineData("eviction", 401, 200)]
    [InlineData("restore", 401, 200)]
    public async Task However_a_login_ends_its_token_is_refused_on_every_route(string how, int expected, int expectedOfOther)
    {
        var (name, player) = await CreateAsync();
        var (ended, other) = (await LogInAsync(name), await LogInAsync(name));
        Assert.Equal(200, await StatusAsync(HttpMethod.Get, "/v1/friends", ended.Token));

        await (how switch
        {
            "logout" => StatusAsync(HttpMethod.Delete, "/v1/sessions", null, new { ended.Refresh }),
            "password" => StatusAsync(
                HttpMethod.Put, "/v1/account/password", other.Token, new { Password, New = Password, Keep = other.Refresh }),
            "reset" => StatusAsync(HttpMethod.Post, $"/v1/admin/players/{name}/password", (await KeyAsync()).Text),
            "theft" => RenewTwiceAsync(),
            "unlink" => UnlinkAsync(),
            "deletion" => StatusAsync(HttpMethod.Delete, "/v1/account", other.Token, new { Password }),
            "ban" => StatusAsync(HttpMethod.Put, $"/v1/admin/players/{name}/ban", (await KeyAsync()).Text, new { reason = "theft" }),
            "expiry" => fixture.ExecuteAsync($"UPDATE logins SET expires_at = now() WHERE id = '{ended.Id}'"),
            "eviction" => LogInElsewhereAsync(),
            _ => fixture.ExecuteAsync($"DELETE FROM logins WHERE id = '{ended.Id}'"),
        });

        var routes = RoutesOfPlayers();
        Assert.Contains((HttpMethod.Post, "/v1/tickets"), routes);
        foreach (var (method, path) in routes)
            Assert.Equal((path, expected), (path, await StatusAsync(method, path, ended.Token)));
        Assert.Equal(expectedOfOther, await StatusAsync(HttpMethod.Get, "/v1/friends", other.Token));

        async Task RenewTwiceAsync()
        {
            foreach (var retry in (string[])["the value of the owner", "the value of the thief"])
                await StatusAsync(HttpMethod.Post, "/v1/sessions/refresh", null, new { ended.Refresh, retry });
        }

        async Task UnlinkAsync()
        {
            await fixture.ExecuteAsync($"INSERT INTO identities VALUES ('steam', '', '{name}', {player.Value})");
            await StatusAsync(HttpMethod.Delete, "/v1/account/identities/steam", other.Token, new { Password, Keep = other.Refresh });
        }

        async Task LogInElsewhereAsync()
        {
            for (var logins = 2; logins <= LoginStore.LoginsMax; logins++)
                await LogInAsync(name);
        }
    }

    [Fact]
    public async Task A_ticket_names_its_login_to_the_game_server()
    {
        var login = await LogInAsync((await CreateAsync()).Name);
        await Gateway.FollowsAsync(fixture.Mesh);

        using var answer = await Gateway.PostAsync("/v1/tickets", null, login.Token);

        using var seal = new TicketSeal(GatewayUnderTest.TicketSecret);
        var bytes = (await answer.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("ticket").GetBytesFromBase64();
        Assert.True(seal.TryOpen(bytes, out var ticket));
        Assert.Equal(login.Id, ticket.Login);
    }

    [Fact]
    public async Task A_reset_leaves_a_thief_no_identity_and_undoes_the_requests_that_it_has_overtaken()
    {
        var (name, player) = await CreateAsync();
        var thief = await LogInAsync(name);
        var (accounts, identities) =
            (Gateway.Services.GetRequiredService<AccountStore>(), Gateway.Services.GetRequiredService<IdentityStore>());
        var steam = new Identity("steam", name);
        Assert.Equal(LinkOutcome.Linked, await identities.LinkAsync(player, thief.Id, steam, default));
        var verified = (await accounts.FindAsync(Credentials.KeyOf(name), default))!;

        using var reset = await Gateway.PostAsync($"/v1/admin/players/{name}/password", null, (await KeyAsync()).Text);

        Assert.Null(await identities.FindAsync(steam, default));
        Assert.Equal(LinkOutcome.LoginEnded, await identities.LinkAsync(player, thief.Id, steam, default));
        Assert.False(await accounts.ChangePasswordAsync(player, thief.Id, verified.Password, keptLogin: null, default));
        await accounts.SealAnewAsync(verified, default);
        Assert.Equal((null, null), await Gateway.Services.GetRequiredService<LoginStore>().BeginAsync(
            player, (connection, token) => accounts.HasPasswordAsync(connection, verified, token), default));
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task An_open_stream_ends_when_its_key_is_removed_or_rotated()
    {
        var (removed, rotated, kept) = (await KeyAsync(), await KeyAsync(), await KeyAsync());
        using ClientWebSocket first = await WatchAsync(removed), second = await WatchAsync(rotated), third = await WatchAsync(kept);

        await StatusAsync(HttpMethod.Delete, $"/v1/admin/keys/{removed.Id}", kept.Text);
        await StatusAsync(HttpMethod.Post, $"/v1/admin/keys/{rotated.Id}/secret", kept.Text);

        foreach (var ended in new[] { first, second })
            await Wait.UntilAsync(async () => !await ReceivesAsync(ended), "the stream ends");
        Assert.Equal(WebSocketState.Open, third.State);
        Assert.True(await ReceivesAsync(third));

        async Task<ClientWebSocket> WatchAsync(ApiKey key)
        {
            var socket = new ClientWebSocket();
            socket.Options.SetRequestHeader("Authorization", $"Bearer {key.Text}");
            await socket.ConnectAsync(new Uri($"ws://127.0.0.1:{Gateway.Http}/map/live"), default);
            return socket;
        }

        static async Task<bool> ReceivesAsync(ClientWebSocket socket) =>
            await Record.ExceptionAsync(() => socket.ReceiveAsync(new byte[64 * 1024], default)) is null;
    }

    private List<(HttpMethod Method, string Path)> RoutesOfPlayers() =>
    [
        .. from endpoint in Gateway.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
           where endpoint.Metadata.GetMetadata<IAuthorizeData>() is { Policy: null or AdmissionSetup.LocalDevelopmentOrToken }
           from method in endpoint.Metadata.GetRequiredMetadata<HttpMethodMetadata>().HttpMethods
           select (HttpMethod.Parse(method), Regex.Replace(endpoint.RoutePattern.RawText!, "{.*?}", "somebody")),
    ];

    private async Task<(string Name, PlayerId Player)> CreateAsync()
    {
        var name = fixture.NewName();
        await StatusAsync(HttpMethod.Post, "/v1/accounts", null, new { name, Password });
        return (name, (await Gateway.Services.GetRequiredService<AccountStore>().FindPlayerAsync(name, default))!.Value);
    }

    private async Task<Login> LogInAsync(string name)
    {
        using var answer = await Gateway.PostAsync("/v1/sessions", new { name, Password });
        return (await answer.Content.ReadFromJsonAsync<Login>())!;
    }

    private async Task<int> StatusAsync(HttpMethod method, string path, string? token, object? body = null)
    {
        using var answer = await Gateway.SendAsync(method, path, body ?? (method == HttpMethod.Get ? null : new { }), token);
        return (int)answer.StatusCode;
    }

    private Task<ApiKey> KeyAsync() => ApiKeyRows.CreateAsync(
        Gateway.Services.GetRequiredService<NpgsqlDataSource>(), "a test", OperatorRole.Admin, TimeSpan.FromDays(1), default);

    private sealed record Login(string Token, string Refresh)
    {
        public Guid Id => RefreshToken.Of(Refresh)!.Login;
    }
}
