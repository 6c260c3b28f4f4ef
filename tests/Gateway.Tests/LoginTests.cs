using System.Net;
using System.Text.Json;
using PlanetarySurvival.Gateway.Sessions;
using PlanetarySurvival.Gateway.Tokens;

namespace PlanetarySurvival.Gateway.Tests;

/// <summary>Staying in without the password, and logging out.</summary>
public sealed class LoginTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{
    private const string Over = "over";
    private const string Retry = "0123456789abcdef";

    [Fact]
    public async Task A_login_is_renewed_at_any_gateway_and_of_its_token_only_a_hash_is_stored()
    {
        var other = await fixture.DeployedAsync();
        var (name, player) = await CreateAsync();
        var first = await LogInAsync(name);

        using var answer = await other.PostAsync("/v1/sessions/refresh", new { refresh = first });
        var reply = await answer.Content.ReadFromJsonAsync<JsonElement>();
        using var friends = await fixture.Gateway.SendAsync(HttpMethod.Get, "/v1/friends", null, reply.GetProperty("token").GetString());

        Assert.Equal((player, HttpStatusCode.OK), (reply.GetProperty("player").GetString(), friends.StatusCode));
        var second = reply.GetProperty("refresh").GetString()!;
        Assert.NotEqual(first, second);
        Assert.Equal(64, second.Length);
        Assert.Equal(RefreshToken.Of(second)!.Hash, await SelectAsync("secret", second));
        Assert.Equal(RefreshToken.Of(first)!.Hash, await SelectAsync("former", second));
        Assert.NotEqual(Over, await RefreshAsync(second));
    }

    [Fact]
    public async Task A_token_that_comes_back_ends_its_login_and_no_other()
    {
        var (name, _) = await CreateAsync();
        var (stolen, elsewhere) = (await LogInAsync(name), await LogInAsync(name));
        var second = await RefreshAsync(stolen);
        var third = await RefreshAsync(second);

        Assert.Equal(Over, await RefreshAsync(stolen));
        Assert.Equal(Over, await RefreshAsync(third));
        Assert.NotEqual(Over, await RefreshAsync(elsewhere));
        await Wait.UntilAsync(() => fixture.Gateway.Output.Contains("was reused", StringComparison.Ordinal), "the log says so");
    }

    [Fact]
    public async Task Its_random_value_repeats_a_renewal_after_any_pause_and_any_number_of_lost_responses()
    {
        var first = await LogInAsync((await CreateAsync()).Name);
        for (var i = 0; i <= LoginSecrets.SuccessorsMax; i++)
        {
            Assert.NotEqual(Over, await RefreshAsync(first, retry: Retry));
            await ExecuteAsync("renewed_at = renewed_at - INTERVAL '29 days'", first);
        }

        Assert.Equal((1 + LoginSecrets.SuccessorsMax) * 32, await SelectAsync("length(successors)", first));
        Assert.NotEqual(Over, await RefreshAsync(await RefreshAsync(first, retry: Retry)));
    }

    [Theory]
    [InlineData(Retry, null, 0)]
    [InlineData(Retry, "another random value", 0)]
    [InlineData(null, null, 31)]
    [InlineData(null, Retry, 31)]
    public async Task Nothing_else_repeats_a_renewal_and_the_attempt_ends_the_login(string? owners, string? thiefs, int secondsLater)
    {
        var stolen = await LogInAsync((await CreateAsync()).Name);
        var next = await RefreshAsync(stolen, retry: owners);
        await ExecuteAsync($"renewed_at = renewed_at - INTERVAL '{secondsLater} seconds'", stolen);

        Assert.Equal((Over, Over), (await RefreshAsync(stolen, retry: thiefs), await RefreshAsync(next)));
    }

    [Fact]
    public async Task A_repetition_does_not_extend_the_time_for_repetitions()
    {
        var first = await LogInAsync((await CreateAsync()).Name);
        await RefreshAsync(first);
        var exchanged = await SelectAsync("renewed_at", first);

        Assert.NotEqual(Over, await RefreshAsync(first));
        Assert.Equal(exchanged, await SelectAsync("renewed_at", first));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Of_concurrent_and_late_renewals_any_response_may_be_the_one_that_arrives(int arrives)
    {
        var other = await fixture.DeployedAsync();
        var first = await LogInAsync((await CreateAsync()).Name);

        string[] responses = [.. await Task.WhenAll(RefreshAsync(first), RefreshAsync(first, other)), await RefreshAsync(first)];

        Assert.NotEqual(Over, await RefreshAsync(responses[arrives]));
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 0)]
    public async Task Two_holders_of_a_token_cannot_both_go_on_in_any_order(int sooner, int later)
    {
        var stolen = await LogInAsync((await CreateAsync()).Name);
        string[] held = [await RefreshAsync(stolen), await RefreshAsync(stolen)];

        var next = await RefreshAsync(held[sooner]);

        Assert.NotEqual(Over, next);
        Assert.Equal((Over, Over), (await RefreshAsync(held[later]), await RefreshAsync(next)));
    }

    [Fact]
    public async Task A_login_that_release_1_2_stored_goes_on_and_revives_no_token()
    {
        var first = await LogInAsync((await CreateAsync()).Name);
        var second = await RefreshAsReleasedAsync(first);

        var third = await RefreshAsync(second);

        Assert.NotEqual(Over, third);
        Assert.Equal(Over, await RefreshAsync(first));
    }

    [Fact]
    public async Task A_new_password_ends_all_logins_and_needs_the_old_one()
    {
        const string next = "another horse, another battery";
        var (name, _) = await CreateAsync();
        var refresh = await LogInAsync(name);
        using var session = await fixture.Gateway.PostAsync("/v1/sessions", new { name, password = GatewayUnderTest.Password });
        var token = (await session.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("token").GetString();

        Assert.Equal(HttpStatusCode.Forbidden, await ChangeAsync("not the password", next));
        Assert.Equal(HttpStatusCode.BadRequest, await ChangeAsync(GatewayUnderTest.Password, "short"));
        Assert.Equal(HttpStatusCode.BadRequest, await ChangeAsync(GatewayUnderTest.Password, null));
        Assert.Equal(HttpStatusCode.BadRequest, await ChangeAsync(null, next));
        Assert.Equal(HttpStatusCode.NoContent, await ChangeAsync(GatewayUnderTest.Password, next));

        Assert.Equal(Over, await RefreshAsync(refresh));
        using var old = await fixture.Gateway.PostAsync("/v1/sessions", new { name, password = GatewayUnderTest.Password });
        using var now = await fixture.Gateway.PostAsync("/v1/sessions", new { name, password = next });
        Assert.Equal((HttpStatusCode.Unauthorized, HttpStatusCode.OK), (old.StatusCode, now.StatusCode));

        async Task<HttpStatusCode> ChangeAsync(string? password, string? wanted)
        {
            using var answer = await fixture.Gateway.SendAsync(HttpMethod.Put, "/v1/account/password", new { password, @new = wanted }, token);
            return answer.StatusCode;
        }
    }

    [Fact]
    public async Task Who_logs_out_is_out_on_that_device()
    {
        var (name, _) = await CreateAsync();
        var (here, elsewhere) = (await LogInAsync(name), await LogInAsync(name));
        var newest = await RefreshAsync(here);

        using var none = await fixture.Gateway.SendAsync(HttpMethod.Delete, "/v1/sessions", new { refresh = "nothing" }, null);
        using var answer = await fixture.Gateway.SendAsync(HttpMethod.Delete, "/v1/sessions", new { refresh = newest }, null);
        using var again = await fixture.Gateway.SendAsync(HttpMethod.Delete, "/v1/sessions", new { refresh = newest }, null);

        Assert.Equal(
            (HttpStatusCode.BadRequest, HttpStatusCode.NoContent, HttpStatusCode.NoContent), (none.StatusCode, answer.StatusCode, again.StatusCode));
        Assert.Equal(Over, await RefreshAsync(newest));
        Assert.NotEqual(Over, await RefreshAsync(elsewhere));
    }

    [Fact]
    public async Task Logins_end_after_a_month_and_with_the_account_and_nothing_is_left_of_them()
    {
        var (name, _) = await CreateAsync();
        var (old, recent, first) = (await LogInAsync(name), await LogInAsync(name), await LogInAsync(name));
        await ExecuteAsync("expires_at = expires_at - INTERVAL '38 days'", old);
        await ExecuteAsync("expires_at = expires_at - INTERVAL '30 days'", recent);

        Assert.Equal(Over, await RefreshAsync(recent));
        await using (await GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database))
            await Wait.UntilAsync(async () => await SelectAsync("id", old) is null, "a starting gateway deletes expired logins");

        // A wrong clock may have ended that one.
        Assert.NotNull(await SelectAsync("id", recent));

        using var session = await fixture.Gateway.PostAsync("/v1/sessions", new { name, password = GatewayUnderTest.Password });
        var token = (await session.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("token").GetString();
        using var deletion = await fixture.Gateway.SendAsync(HttpMethod.Delete, "/v1/account", new { password = GatewayUnderTest.Password }, token);
        Assert.Equal(HttpStatusCode.NoContent, deletion.StatusCode);
        Assert.Equal(Over, await RefreshAsync(first));
        Assert.Null(await SelectAsync("id", first));
    }

    [Fact]
    public async Task Of_many_logins_the_one_that_was_not_renewed_for_longest_gives_way()
    {
        var (name, _) = await CreateAsync();
        var logins = new List<string>();
        for (var i = 0; i < LoginStore.LoginsMax; i++)
            logins.Add(await LogInAsync(name));
        logins[0] = await RefreshAsync(logins[0]);

        var last = await LogInAsync(name);

        Assert.Equal(Over, await RefreshAsync(logins[1]));
        foreach (var login in logins.Except([logins[1]]).Append(last))
            Assert.NotEqual(Over, await RefreshAsync(login));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("nonsense")]
    [InlineData("AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA")]
    [InlineData("AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA")]
    [InlineData("%AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA")]
    public async Task What_is_no_refresh_token_renews_nothing(string? refresh) => Assert.Equal(Over, await RefreshAsync(refresh!));

    private async Task<(string Name, string Player)> CreateAsync()
    {
        var name = fixture.NewName();
        using var account = await fixture.Gateway.PostAsync("/v1/accounts", new { name, password = GatewayUnderTest.Password });
        return (name, (await account.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("player").GetString()!);
    }

    private async Task<string> LogInAsync(string name) =>
        await RefreshIn(await fixture.Gateway.PostAsync("/v1/sessions", new { name, password = GatewayUnderTest.Password }));

    /// <summary>The next refresh token, or that the login is over.</summary>
    private async Task<string> RefreshAsync(string refresh, GatewayUnderTest? gateway = null, string? retry = null) =>
        await RefreshIn(await (gateway ?? fixture.Gateway).PostAsync("/v1/sessions/refresh", new { refresh, retry }));

    /// <summary>Leaves the row as a renewal by release 1.2 did.</summary>
    private async Task<string> RefreshAsReleasedAsync(string refresh)
    {
        var shown = RefreshToken.Of(refresh)!;
        var next = RefreshToken.Draw(shown.Login);
        Assert.NotNull(await fixture.ExecuteAsync(
            $"""
            UPDATE logins SET secret = {Bytes(next)}, former = {Bytes(shown)} WHERE id = '{shown.Login}'
                AND (secret = {Bytes(shown)} OR former = {Bytes(shown)})
            RETURNING player
            """));
        return next.Text;

        static string Bytes(RefreshToken token) => $@"'\x{Convert.ToHexString(token.Hash)}'";
    }

    private static async Task<string> RefreshIn(HttpResponseMessage answer)
    {
        using (answer)
        {
            if (answer.StatusCode == HttpStatusCode.Unauthorized)
                return Over;

            Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
            return (await answer.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("refresh").GetString()!;
        }
    }

    private Task<object?> SelectAsync(string column, string refresh) =>
        fixture.ExecuteAsync($"SELECT {column} FROM logins WHERE id = '{RefreshToken.Of(refresh)!.Login}'");

    private Task<object?> ExecuteAsync(string change, string refresh) =>
        fixture.ExecuteAsync($"UPDATE logins SET {change} WHERE id = '{RefreshToken.Of(refresh)!.Login}'");
}
