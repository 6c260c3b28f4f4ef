using System.Text.Json;
using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Tests;

public sealed class TeleportTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{
    private const string Return = "/v1/return-to-spawn";

    [Fact]
    public async Task A_return_is_delayed_and_followed_by_a_cool_down()
    {
        var (player, token) = await fixture.Gateway.LogInAsync(fixture.NewName());

        var first = await SendAsync(HttpMethod.Post, Return, token);
        var id = await ReadAsync(player, "id");
        Assert.Equal((202, """{"secondsLeft":10}"""), (first.Status, first.Body.GetRawText()));
        Assert.Equal(TimeSpan.FromMinutes(5), await ReadAsync(player, "cool_down_until - due_at"));

        await UpdateAsync(player, "due_at = now() + INTERVAL '1 hour'");
        Assert.InRange((await SendAsync(HttpMethod.Post, Return, token)).SecondsLeft, 11, 3600);
        await UpdateAsync(player, "due_at = now() - INTERVAL '1 hour'");
        var overdue = await SendAsync(HttpMethod.Post, Return, token);
        Assert.Equal((202, 0, id), (overdue.Status, overdue.SecondsLeft, await ReadAsync(player, "id")));

        await UpdateAsync(player, "finished_at = now()");
        var early = await SendAsync(HttpMethod.Post, Return, token);
        Assert.Equal((409, early.SecondsLeft), (early.Status, early.RetryAfter));
        Assert.InRange(early.SecondsLeft, 1, 310);

        await UpdateAsync(player, "cool_down_until = now()");
        Assert.Equal(202, (await SendAsync(HttpMethod.Post, Return, token)).Status);
        Assert.NotEqual(id, await ReadAsync(player, "id"));
        Assert.Equal(DBNull.Value, await ReadAsync(player, "finished_at"));
    }

    [Fact]
    public async Task The_delay_and_the_cool_down_are_settings()
    {
        await using var gateway = await GatewayUnderTest.StartAsync(
            fixture.Mesh, fixture.Database, new Dictionary<string, string> { ["ReturnToSpawn__Delay"] = "3s", ["ReturnToSpawn__CoolDown"] = "1h" });
        var (player, token) = await gateway.LogInAsync(fixture.NewName());

        using var answer = await gateway.PostAsync(Return, null, token);

        Assert.Equal("""{"secondsLeft":3}""", await answer.Content.ReadAsStringAsync());
        Assert.Equal(TimeSpan.FromHours(1), await ReadAsync(player, "cool_down_until - due_at"));
    }

    [Fact]
    public async Task An_operators_order_replaces_a_players_but_not_the_other_way_round()
    {
        var (name, key) = (fixture.NewName(), await KeyAsync(OperatorRole.Operator));
        var (player, token) = await fixture.Gateway.LogInAsync(name);
        var route = $"/v1/admin/players/{name}/teleport";
        Assert.Equal(404, (await SendAsync(HttpMethod.Get, route, key)).Status);
        await SendAsync(HttpMethod.Post, Return, token);
        var coolDown = await ReadAsync(player, "cool_down_until");

        var order = await SendAsync(HttpMethod.Post, route, key, new { x = -34.5, y = 8000, z = 2 });
        Assert.Equal((202, true, coolDown), (order.Status, await ReadAsync(player, "due_at <= now()"), await ReadAsync(player, "cool_down_until")));
        Assert.Equal("to -34.5,8000,2", await fixture.ExecuteAsync($"SELECT detail FROM audit_log WHERE did = 'teleport {player}'"));

        await UpdateAsync(player, "cool_down_until = NULL");
        Assert.Equal(409, (await SendAsync(HttpMethod.Post, Return, token)).Status);
        Assert.Equal(order.Body.GetRawText(), (await SendAsync(HttpMethod.Get, route, key)).Body.GetRawText());

        var toSpawn = await SendAsync(HttpMethod.Post, route, key, new { });
        Assert.Equal(JsonValueKind.Null, toSpawn.Body.GetProperty("place").ValueKind);
        await UpdateAsync(player, "finished_at = now()");
        Assert.Equal(202, (await SendAsync(HttpMethod.Post, Return, token)).Status);
    }

    [Theory]
    [InlineData("""{"x":-34,"y":-1.2,"z":32}""", "47 m from the planet's centre, but must be 7500 to 8500 m")]
    [InlineData("""{"x":0,"y":9000,"z":0}""", "9000 m from the planet's centre")]
    [InlineData("""{"x":0,"y":8000}""", "all of 'x', 'y' and 'z'")]
    [InlineData("""{"x":"0,5","y":8000,"z":0}""", "'x' must appear once and be a number")]
    [InlineData("""{"place":"0,8000,0"}""", "'place' is unknown")]
    public async Task A_place_that_is_not_on_the_planet_is_refused_with_the_cause(string body, string cause)
    {
        var name = fixture.NewName();
        await fixture.Gateway.LogInAsync(name);

        var answer = await SendAsync(HttpMethod.Post, $"/v1/admin/players/{name}/teleport", await KeyAsync(OperatorRole.Operator), JsonElement.Parse(body));

        Assert.Equal(400, answer.Status);
        Assert.Contains(cause, answer.Body.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_operators_move_others()
    {
        var name = fixture.NewName();
        var (_, token) = await fixture.Gateway.LogInAsync(name);
        var route = $"/v1/admin/players/{name}/teleport";

        using var anonymous = await fixture.Gateway.PostAsync(Return, null);
        using var player = await fixture.Gateway.PostAsync(route, new { }, token);
        using var service = await fixture.Gateway.PostAsync(route, new { }, await KeyAsync(OperatorRole.Service));

        Assert.Equal((401, 401, 403), ((int)anonymous.StatusCode, (int)player.StatusCode, (int)service.StatusCode));
    }

    private async Task<Answer> SendAsync(HttpMethod method, string path, string token, object? body = null)
    {
        await fixture.ExecuteAsync(
            $"INSERT INTO world_settings VALUES (1, 7, 8000, 1, {WorldSettingsSql.FormatVersion}) ON CONFLICT DO NOTHING");
        using var answer = await fixture.Gateway.SendAsync(method, path, body, token);
        return new Answer((int)answer.StatusCode, await answer.Content.ReadFromJsonAsync<JsonElement>(), answer.Headers.RetryAfter?.Delta?.TotalSeconds);
    }

    private Task<object?> ReadAsync(string player, string value) =>
        fixture.ExecuteAsync($"SELECT {value} FROM teleports WHERE player = {Convert.ToInt64(player, 16)}");

    private Task<object?> UpdateAsync(string player, string change) =>
        fixture.ExecuteAsync($"UPDATE teleports SET {change} WHERE player = {Convert.ToInt64(player, 16)}");

    private async Task<string> KeyAsync(OperatorRole role)
    {
        await using var database = NpgsqlDataSource.Create(fixture.Database);
        return (await ApiKeyRows.CreateAsync(database, $"{role} of a test", role, TimeSpan.FromDays(1), default)).Text;
    }

    private sealed record Answer(int Status, JsonElement Body, double? RetryAfter)
    {
        public int SecondsLeft => Body.GetProperty("secondsLeft").GetInt32();
    }
}
