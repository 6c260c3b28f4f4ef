using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Tests;

/// <summary>What operators may do, what nobody else may, and what is written down of it.</summary>
public sealed class OperatorTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{
    [Theory]
    [InlineData(OperatorRole.Service, HttpStatusCode.Forbidden, HttpStatusCode.Forbidden)]
    [InlineData(OperatorRole.Operator, HttpStatusCode.NotFound, HttpStatusCode.Forbidden)]
    [InlineData(OperatorRole.Admin, HttpStatusCode.NotFound, HttpStatusCode.OK)]
    public async Task Each_role_may_do_what_it_is_for(OperatorRole role, HttpStatusCode kicks, HttpStatusCode listsKeys)
    {
        var key = await KeyAsync(role);

        using var looked = await SendAsync(HttpMethod.Get, "/coordinator/inside", key);
        using var kicked = await SendAsync(HttpMethod.Post, "/v1/admin/players/nobody-at-all/kick", key, new { reason = "a test" });
        using var drained = await SendAsync(HttpMethod.Put, "/coordinator/inside", key);
        using var listed = await SendAsync(HttpMethod.Get, "/v1/admin/keys", key);

        // The fake coordinator answers only who knows the mesh's secret, which the gateway adds.
        Assert.Equal((HttpStatusCode.OK, kicks, listsKeys), (looked.StatusCode, kicked.StatusCode, listed.StatusCode));
        Assert.Equal(role == OperatorRole.Service ? HttpStatusCode.Forbidden : HttpStatusCode.OK, drained.StatusCode);
    }

    [Fact]
    public async Task A_key_that_asks_too_often_is_told_to_wait_and_others_are_not()
    {
        await using var gateway = await GatewayUnderTest.StartAsync(
            fixture.Mesh, fixture.Database, new Dictionary<string, string> { ["RateLimits__KeyRequestsPerMinute"] = "2" });
        var (eager, other) = (await KeyAsync(OperatorRole.Admin), await KeyAsync(OperatorRole.Admin));

        var answers = new List<int>();
        foreach (var key in new[] { eager, eager, eager, other })
            answers.Add((int)(await gateway.SendAsync(HttpMethod.Get, "/v1/admin/keys", null, key)).StatusCode);

        Assert.Equal([200, 200, 429, 200], answers);
    }

    [Fact]
    public async Task A_service_key_from_the_settings_has_its_role_and_its_name_in_the_audit_log()
    {
        var (shop, site) = (new string('s', 32), new string('w', 32));
        await using var gateway = await GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database, new Dictionary<string, string>
        {
            ["ServiceKeys__Operator__shop"] = $"{shop}\r\n",
            ["ServiceKeys__service__site"] = site,
        });
        await gateway.FollowsAsync(fixture.Mesh);

        using var changed = await gateway.SendAsync(HttpMethod.Put, "/coordinator/inside", null, shop);
        var answers = new List<int> { (int)changed.StatusCode };
        foreach (var key in new[] { site, shop[1..], $"{shop}s" })
            answers.Add((int)(await gateway.SendAsync(HttpMethod.Get, "/v1/admin/game", null, key)).StatusCode);
        using var audit = await SendAsync(HttpMethod.Get, "/v1/admin/audit", await KeyAsync(OperatorRole.Admin));

        Assert.Equal([200, 403, 401, 401], answers);
        Assert.Contains("shop (service key)", await audit.Content.ReadAsStringAsync());
        Assert.Equal(HttpStatusCode.Forbidden, (await gateway.SendAsync(HttpMethod.Get, "/v1/admin/keys", null, shop)).StatusCode);
    }

    [Fact]
    public async Task Players_and_strangers_may_do_none_of_it()
    {
        var (_, token) = await fixture.Gateway.LogInAsync(fixture.NewName());
        var good = await KeyAsync(OperatorRole.Admin);
        var forged = ApiKey.Draw(ApiKey.Of(good)!.Id).Text;
        foreach (var shown in new[] { null, token, forged, ApiKey.Draw().Text, good[..^1], good + "x", "psk_", "psk_0123456789ab_" })
        {
            foreach (var (method, path) in new[]
            {
                (HttpMethod.Post, "/v1/admin/players/x/kick"), (HttpMethod.Put, "/v1/admin/players/x/ban"), (HttpMethod.Delete, "/v1/admin/players/x/ban"),
                (HttpMethod.Get, "/v1/admin/audit"), (HttpMethod.Get, "/v1/admin/keys"), (HttpMethod.Post, "/v1/admin/keys"),
                (HttpMethod.Post, "/v1/admin/keys/x/secret"), (HttpMethod.Delete, "/v1/admin/keys/x"),
            })
            {
                using var answer = await SendAsync(method, path, shown, new { reason = "a test" });
                Assert.Equal(HttpStatusCode.Unauthorized, answer.StatusCode);
            }

            using var changed = await SendAsync(HttpMethod.Put, "/coordinator/inside", shown);
            Assert.Equal(HttpStatusCode.Forbidden, changed.StatusCode);
        }
    }

    [Fact]
    public async Task A_browser_shows_a_key_as_a_password_and_only_to_look()
    {
        var key = await KeyAsync(OperatorRole.Admin);
        var basic = new AuthenticationHeaderValue("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes($"ada:{key}")));

        Assert.Equal(HttpStatusCode.OK, await AskAsync(HttpMethod.Get, "/v1/admin/keys"));
        Assert.Equal(HttpStatusCode.Unauthorized, await AskAsync(HttpMethod.Post, "/v1/admin/keys/0123456789ab/secret"));
        using var without = await SendAsync(HttpMethod.Get, "/v1/admin/keys", null);
        Assert.Contains(without.Headers.WwwAuthenticate, challenge => challenge.Scheme == "Basic");

        async Task<HttpStatusCode> AskAsync(HttpMethod method, string path)
        {
            using var request = new HttpRequestMessage(method, path) { Headers = { Authorization = basic } };
            using var answer = await fixture.Gateway.Client.SendAsync(request);
            return answer.StatusCode;
        }
    }

    [Fact]
    public async Task Keys_are_made_changed_and_taken_away_and_stored_as_hashes()
    {
        var admin = await KeyAsync(OperatorRole.Admin);
        using var made = await SendAsync(HttpMethod.Post, "/v1/admin/keys", admin, new { name = "dashboards", role = "service", days = 30 });
        var reply = await made.Content.ReadFromJsonAsync<JsonElement>();
        var (id, first) = (reply.GetProperty("id").GetString()!, reply.GetProperty("key").GetString()!);
        Assert.Equal(HttpStatusCode.OK, await LookAsync(first));

        using var rotated = await SendAsync(HttpMethod.Post, $"/v1/admin/keys/{id}/secret", admin);
        var second = (await rotated.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("key").GetString()!;
        Assert.Equal((HttpStatusCode.Unauthorized, HttpStatusCode.OK), (await LookAsync(first), await LookAsync(second)));
        Assert.Equal(ApiKey.Of(second)!.Hash, await fixture.ExecuteAsync($"SELECT secret FROM api_keys WHERE id = '{id}'"));

        using var removed = await SendAsync(HttpMethod.Delete, $"/v1/admin/keys/{id}", admin);
        using var again = await SendAsync(HttpMethod.Delete, $"/v1/admin/keys/{id}", admin);
        Assert.Equal((HttpStatusCode.NoContent, HttpStatusCode.NotFound), (removed.StatusCode, again.StatusCode));
        Assert.Equal(HttpStatusCode.Unauthorized, await LookAsync(second));

        var old = await KeyAsync(OperatorRole.Admin);
        await fixture.ExecuteAsync($"UPDATE api_keys SET expires_at = now() WHERE id = '{ApiKey.Of(old)!.Id}'");
        Assert.Equal(HttpStatusCode.Unauthorized, await LookAsync(old));
        foreach (var wrong in new object[]
        {
            new { name = "", role = "service" }, new { name = "a\nb", role = "service" }, new { name = "x", role = "god" }, new { name = "x", role = "2" },
            new { name = "x", role = "admin", days = 0 }, new { name = "x", role = "admin", days = 366 }, new { },
        })
        {
            using var refused = await SendAsync(HttpMethod.Post, "/v1/admin/keys", admin, wrong);
            Assert.Equal(HttpStatusCode.BadRequest, refused.StatusCode);
        }

        async Task<HttpStatusCode> LookAsync(string key)
        {
            // The page of leaders needs some identity as soon as one is shown that is wrong.
            using var answer = await SendAsync(HttpMethod.Get, "/v1/admin/keys", key);
            return answer.StatusCode == HttpStatusCode.Forbidden ? HttpStatusCode.OK : answer.StatusCode;
        }
    }

    [Fact]
    public async Task Who_is_banned_is_put_out_and_stays_out_until_that_is_lifted()
    {
        fixture.Mesh.Reset();
        await fixture.Gateway.FollowsAsync(fixture.Mesh);
        var (name, key) = (fixture.NewName(), await KeyAsync(OperatorRole.Operator));
        var (player, token) = await fixture.Gateway.LogInAsync(name);
        foreach (var server in fixture.Mesh.Servers)
            server.Kicked.Clear();
        fixture.Mesh.Servers[1].HasKicked = true;

        using var kicked = await SendAsync(HttpMethod.Post, $"/v1/admin/players/{name}/kick", key, new { reason = "a look around" });
        Assert.True((await kicked.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("wasPlaying").GetBoolean());
        using var banned = await SendAsync(
            HttpMethod.Put, $"/v1/admin/players/{name.ToUpperInvariant()}/ban", key, new { reason = "threw stones", until = DateTimeOffset.UtcNow.AddDays(1) });
        Assert.Equal(HttpStatusCode.OK, banned.StatusCode);
        Assert.All(fixture.Mesh.Servers, server => Assert.Equal([Convert.ToUInt64(player, 16), Convert.ToUInt64(player, 16)], server.Kicked));

        using var ticket = await fixture.Gateway.PostAsync("/v1/tickets", new { }, token);
        using var login = await fixture.Gateway.PostAsync("/v1/sessions", new { name, password = GatewayUnderTest.Password });
        Assert.Equal((HttpStatusCode.Forbidden, HttpStatusCode.Forbidden), (ticket.StatusCode, login.StatusCode));
        Assert.Contains("threw stones", await login.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.Equal(0L, await fixture.ExecuteAsync($"SELECT count(*) FROM logins WHERE player = {Convert.ToInt64(player, 16)}"));

        // With a wrong password nobody learns of it.
        using var guessed = await fixture.Gateway.PostAsync("/v1/sessions", new { name, password = "not the password" });
        Assert.Equal(HttpStatusCode.Unauthorized, guessed.StatusCode);

        using var lifted = await SendAsync(HttpMethod.Delete, $"/v1/admin/players/{name}/ban", key);
        using var again = await SendAsync(HttpMethod.Delete, $"/v1/admin/players/{name}/ban", key);
        using var back = await fixture.Gateway.PostAsync("/v1/sessions", new { name, password = GatewayUnderTest.Password });
        Assert.Equal((HttpStatusCode.NoContent, HttpStatusCode.NotFound, HttpStatusCode.OK), (lifted.StatusCode, again.StatusCode, back.StatusCode));

        Assert.Equal(
            [$"lift the ban of {name}", $"lift the ban of {name}", $"ban {name}", $"kick {name}"], await ReadAuditAsync(key));
    }

    /// <summary>So are drains, and whatever else operators ask of the coordinators through the gateway.</summary>
    [Fact]
    public async Task What_an_operator_changes_behind_the_gateway_is_written_down_and_what_it_looks_at_is_not()
    {
        fixture.Mesh.Reset();
        await fixture.Gateway.FollowsAsync(fixture.Mesh);
        var key = await KeyAsync(OperatorRole.Operator);

        using var looked = await SendAsync(HttpMethod.Get, "/coordinator/inside", key);
        using var changed = await SendAsync(HttpMethod.Put, "/coordinator/inside?why=test", key);

        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.OK), (looked.StatusCode, changed.StatusCode));
        Assert.Equal(["PUT /coordinator/inside"], await ReadAuditAsync(key));
    }

    [Fact]
    public async Task An_order_that_makes_no_sense_is_refused()
    {
        var key = await KeyAsync(OperatorRole.Admin);
        foreach (var order in new object[]
        {
            new { }, new { reason = "" }, new { reason = new string('x', 201) }, new { reason = "a\u001bb" },
            new { reason = "a\u2028b" },
            new { reason = "late", until = DateTimeOffset.UtcNow.AddDays(-1) }, new { reason = "x", until = "soon" },
        })
        {
            using var answer = await SendAsync(HttpMethod.Put, "/v1/admin/players/nobody-at-all/ban", key, order);
            Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
        }

        foreach (var query in new[] { "top=0", "top=1001", "top=x", "before=never" })
        {
            using var answer = await SendAsync(HttpMethod.Get, $"/v1/admin/audit?{query}", key);
            Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
        }
    }

    /// <summary>What was done with a key, the newest first.</summary>
    private async Task<string?[]> ReadAuditAsync(string key)
    {
        using var audit = await SendAsync(HttpMethod.Get, "/v1/admin/audit?top=1000", await KeyAsync(OperatorRole.Admin));
        return [.. (await audit.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("entries").EnumerateArray()
            .Where(entry => entry.GetProperty("who").GetString()!.Contains(ApiKey.Of(key)!.Id, StringComparison.Ordinal))
            .Select(entry => entry.GetProperty("did").GetString())];
    }

    private async Task<string> KeyAsync(OperatorRole role)
    {
        await using var database = NpgsqlDataSource.Create(fixture.Database);
        return (await ApiKeyRows.CreateAsync(database, $"{role} of a test", role, TimeSpan.FromDays(1), default)).Text;
    }

    private Task<HttpResponseMessage> SendAsync(HttpMethod method, string path, string? key, object? body = null) =>
        fixture.Gateway.SendAsync(method, path, body, key);
}
