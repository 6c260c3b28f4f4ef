using System.Net;
using System.Text.Json;
using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Tests;

public sealed class BlockAndMuteTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{
    [Fact]
    public async Task A_block_is_added_listed_and_removed_and_makes_no_friend()
    {
        var (me, other) = (fixture.NewName(), fixture.NewName());
        var (_, token) = await fixture.Gateway.LogInAsync(me);
        await fixture.Gateway.LogInAsync(other);

        Assert.Equal(204, await SendAsync(HttpMethod.Put, $"/v1/blocks/{other.ToUpperInvariant()}%20", token));
        Assert.Equal(204, await SendAsync(HttpMethod.Put, $"/v1/blocks/{other}", token));
        Assert.Equal($$"""{"blocks":["{{other}}"]}""", (await ReadAsync("/v1/blocks", token)).GetRawText());
        Assert.Equal("""{"friends":[],"details":[]}""", (await ReadAsync("/v1/friends", token)).GetRawText());
        Assert.Equal(204, await SendAsync(HttpMethod.Delete, $"/v1/blocks/{other}", token));
        Assert.Equal(404, await SendAsync(HttpMethod.Delete, $"/v1/blocks/{other}", token));
        Assert.Equal(404, await SendAsync(HttpMethod.Put, $"/v1/blocks/{me}", token));
        Assert.Equal(404, await SendAsync(HttpMethod.Put, "/v1/blocks/o'nobody", token));
        Assert.Equal(401, await SendAsync(HttpMethod.Get, "/v1/blocks", null));
    }

    [Fact]
    public async Task A_block_list_is_bounded()
    {
        var (player, token) = await fixture.Gateway.LogInAsync(fixture.NewName());
        await fixture.ExecuteAsync("INSERT INTO accounts (player, name, name_key, password) SELECT i, i, i, '$none' FROM generate_series(101, 201) AS i");
        await fixture.ExecuteAsync($"INSERT INTO blocks SELECT {Convert.ToInt64(player, 16)}, i FROM generate_series(101, 200) AS i");

        Assert.Equal(409, await SendAsync(HttpMethod.Put, "/v1/blocks/201", token));
        Assert.Equal(204, await SendAsync(HttpMethod.Put, "/v1/blocks/200", token));
        Assert.Equal(100, (await ReadAsync("/v1/blocks", token)).GetProperty("blocks").GetArrayLength());
    }

    [Fact]
    public async Task An_operator_mutes_lists_and_unmutes_with_an_audit_trail()
    {
        var (name, key) = (fixture.NewName(), await KeyAsync(OperatorRole.Operator));
        var (player, token) = await fixture.Gateway.LogInAsync(name);
        var route = $"/v1/admin/players/{name}/mute";

        Assert.Equal(401, await SendAsync(HttpMethod.Put, route, token, new { reason = "spam" }));
        Assert.Equal(403, await SendAsync(HttpMethod.Put, route, await KeyAsync(OperatorRole.Service), new { reason = "spam" }));
        Assert.Equal(400, await SendAsync(HttpMethod.Put, route, key, new { reason = "spam", until = "2001-01-01T00:00:00Z" }));
        Assert.Equal(400, await SendAsync(HttpMethod.Put, route, key, new { reason = "two\nlines" }));
        Assert.Equal(404, await SendAsync(HttpMethod.Put, "/v1/admin/players/nobody-at-all/mute", key, new { reason = "spam" }));
        Assert.Equal(204, await SendAsync(HttpMethod.Put, route, key, new { reason = "spam" }));
        Assert.Equal(204, await SendAsync(HttpMethod.Put, route, key, new { reason = "it's spam", until = "2099-01-01T09:00:00+09:00" }));
        var mute = Assert.Single((await ReadAsync("/v1/admin/mutes", key)).GetProperty("mutes").EnumerateArray(), one => $"{one.GetProperty("name")}" == name);
        Assert.Equal(("2099-01-01T00:00:00Z", "it's spam"), (mute.GetProperty("until").GetString(), mute.GetProperty("reason").GetString()));
        Assert.Equal(204, await SendAsync(HttpMethod.Delete, route, key));
        Assert.Equal(3L, await fixture.ExecuteAsync($"SELECT count(*) FROM audit_log WHERE did IN ('mute {player}', 'unmute {player}')"));
        Assert.Equal(404, await SendAsync(HttpMethod.Delete, route, key));
    }

    [Fact]
    public async Task Blocks_teleports_and_history_are_exported_with_the_mute_and_deleted_with_the_account()
    {
        var (name, other) = (fixture.NewName(), fixture.NewName());
        var (player, token) = await fixture.Gateway.LogInAsync(name);
        var (_, otherToken) = await fixture.Gateway.LogInAsync(other);
        var id = Convert.ToInt64(player, 16);
        await SendAsync(HttpMethod.Put, $"/v1/blocks/{other}", token);
        await SendAsync(HttpMethod.Put, $"/v1/blocks/{name}", otherToken);
        await SendAsync(HttpMethod.Put, $"/v1/admin/players/{name}/mute", await KeyAsync(OperatorRole.Operator), new { reason = "spam" });
        await SendAsync(HttpMethod.Post, "/v1/return-to-spawn", token);
        await fixture.ExecuteAsync($"INSERT INTO structure_events VALUES (gen_random_uuid(), {id}, 1, 1, 4, 77, 1, 32, 1, 2, 3, '\\x07000000', now())");

        var file = await ReadAsync("/v1/account/data", token);
        Assert.Equal(204, await SendAsync(HttpMethod.Delete, "/v1/account", token, new { password = GatewayUnderTest.Password }));

        Assert.Equal((other, "spam"), (file.GetProperty("blocks")[0].GetString(), file.GetProperty("mute").GetProperty("reason").GetString()));
        Assert.False(file.GetProperty("teleport").GetProperty("byOperator").GetBoolean());
        Assert.Equal("destroyed", Assert.Single(file.GetProperty("history").EnumerateArray()).GetProperty("action").GetString());
        foreach (var table in (string[])["blocks", "teleports", "structure_events"])
            Assert.Equal(0L, await fixture.ExecuteAsync($"SELECT count(*) FROM {table} WHERE player = {id}"));
        Assert.Equal(0L, await fixture.ExecuteAsync($"SELECT count(*) FROM blocks WHERE blocked = {id}"));
        Assert.Equal(1L, await fixture.ExecuteAsync("SELECT count(*) FROM structure_events WHERE owner = 77"));
        Assert.Equal(401, await SendAsync(HttpMethod.Put, $"/v1/blocks/{other}", token));
        Assert.Equal(401, await SendAsync(HttpMethod.Post, "/v1/return-to-spawn", token));
    }

    private async Task<int> SendAsync(HttpMethod method, string path, string? token, object? body = null)
    {
        using var answer = await fixture.Gateway.SendAsync(method, path, body, token);
        return (int)answer.StatusCode;
    }

    private async Task<JsonElement> ReadAsync(string path, string token)
    {
        using var answer = await fixture.Gateway.SendAsync(HttpMethod.Get, path, null, token);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        return await answer.Content.ReadFromJsonAsync<JsonElement>();
    }

    private async Task<string> KeyAsync(OperatorRole role)
    {
        await using var database = NpgsqlDataSource.Create(fixture.Database);
        return (await ApiKeyRows.CreateAsync(database, $"{role} of a test", role, TimeSpan.FromDays(1), default)).Text;
    }
}
