using System.Net;
using System.Text.Json;

namespace PlanetarySurvival.Gateway.Tests;

/// <summary>What players can ask for, and ask to be deleted.</summary>
public sealed class PlayerFileTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{
    [Fact]
    public async Task Players_see_what_there_is_about_them_and_only_that()
    {
        var name = fixture.NewName();
        var (player, token) = await fixture.Gateway.LogInAsync(name);
        var (_, stranger) = await fixture.Gateway.LogInAsync(fixture.NewName());
        var number = Convert.ToInt64(player, 16);
        await fixture.ExecuteAsync(
            $"""
            INSERT INTO players (player, epoch, session, x, y, z, inventory, experience, technologies, updated_at)
            VALUES ({number}, 1, 1, 512, -1024, 0, '\x0000000007000000', 99, 5, now())
            """);
        await fixture.ExecuteAsync(
            $"""
            INSERT INTO authority_transfers (source, epoch, count, player, from_server, to_server, target, arrived, duration_ms, at)
            VALUES ({number}, 1, 1, {number}, 'game-server-0', 'game-server-1', 2, true, 5, now())
            """);

        var file = await ShowAsync(token);
        var other = await ShowAsync(stranger);
        using var nobody = await fixture.Gateway.SendAsync(HttpMethod.Get, "/v1/account/data", null, token: null);

        Assert.Equal((player, name), (file.GetProperty("player").GetString(), file.GetProperty("name").GetString()));
        var state = file.GetProperty("state");
        Assert.Equal("""{"x":0.5,"y":-1,"z":0}""", Compact(state.GetProperty("place")));
        Assert.Equal("""[{"item":1,"units":7}]""", Compact(state.GetProperty("inventory")));
        Assert.Equal("[0,2]", Compact(state.GetProperty("technologies")));
        Assert.Equal("game-server-1", Assert.Single(file.GetProperty("transfers").EnumerateArray()).GetProperty("to").GetString());
        Assert.DoesNotContain("password", file.GetRawText(), StringComparison.OrdinalIgnoreCase);
        Assert.False(other.TryGetProperty("state", out _));
        Assert.Equal(0, other.GetProperty("transfers").GetArrayLength());
        Assert.Equal(HttpStatusCode.Unauthorized, nobody.StatusCode);
    }

    [Fact]
    public async Task An_account_is_deleted_with_its_password_and_its_name_is_free()
    {
        var name = fixture.NewName();
        var (player, token) = await fixture.Gateway.LogInAsync(name);

        using var wrong = await DeleteAsync(token, "not the password");
        using var none = await DeleteAsync(token, null);
        using var right = await DeleteAsync(token, GatewayUnderTest.Password);

        Assert.Equal(
            (HttpStatusCode.Forbidden, HttpStatusCode.BadRequest, HttpStatusCode.NoContent), (wrong.StatusCode, none.StatusCode, right.StatusCode));
        using var login = await fixture.Gateway.PostAsync("/v1/sessions", new { name, password = GatewayUnderTest.Password });
        Assert.Equal(HttpStatusCode.Unauthorized, login.StatusCode);

        // Whoever has the name now is somebody else, whom the old token says nothing about.
        var (next, _) = await fixture.Gateway.LogInAsync(name);
        Assert.NotEqual(player, next);
        using var late = await DeleteAsync(token, GatewayUnderTest.Password);
        using var data = await fixture.Gateway.SendAsync(HttpMethod.Get, "/v1/account/data", null, token);
        Assert.Equal((HttpStatusCode.Unauthorized, HttpStatusCode.Unauthorized), (late.StatusCode, data.StatusCode));
    }

    private Task<HttpResponseMessage> DeleteAsync(string token, string? password) =>
        fixture.Gateway.SendAsync(HttpMethod.Delete, "/v1/account", new { password }, token);

    private async Task<JsonElement> ShowAsync(string token)
    {
        using var answer = await fixture.Gateway.SendAsync(HttpMethod.Get, "/v1/account/data", null, token);
        Assert.Equal((HttpStatusCode.OK, "application/json"), (answer.StatusCode, answer.Content.Headers.ContentType?.MediaType));
        return await answer.Content.ReadFromJsonAsync<JsonElement>();
    }

    private static string Compact(JsonElement element) => JsonSerializer.Serialize(element);
}
