using System.Net;
using System.Text.Json;

namespace PlanetarySurvival.Gateway.Tests;

public sealed class FriendTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{
    [Fact]
    public async Task Friends_are_made_named_and_forgotten()
    {
        var (me, other) = (fixture.NewName(), fixture.NewName());
        var (_, token) = await fixture.Gateway.LogInAsync(me);
        await fixture.Gateway.LogInAsync(other);

        Assert.Empty(await FriendsAsync(token));
        Assert.Equal(HttpStatusCode.NoContent, await SendAsync(HttpMethod.Put, other.ToUpperInvariant(), token));
        Assert.Equal(HttpStatusCode.NoContent, await SendAsync(HttpMethod.Put, other, token));
        Assert.Equal([other], await FriendsAsync(token));
        Assert.Equal(HttpStatusCode.NoContent, await SendAsync(HttpMethod.Delete, other, token));
        Assert.Equal(HttpStatusCode.NotFound, await SendAsync(HttpMethod.Delete, other, token));
        Assert.Empty(await FriendsAsync(token));
    }

    [Fact]
    public async Task Nobody_is_a_friend_of_itself_or_of_who_does_not_exist_and_strangers_are_told_nothing()
    {
        var me = fixture.NewName();
        var (_, token) = await fixture.Gateway.LogInAsync(me);

        Assert.Equal(HttpStatusCode.NotFound, await SendAsync(HttpMethod.Put, me, token));
        Assert.Equal(HttpStatusCode.NotFound, await SendAsync(HttpMethod.Put, "nobody-at-all", token));
        Assert.Equal(HttpStatusCode.Unauthorized, await SendAsync(HttpMethod.Get, "", token: null));
    }

    private async Task<string?[]> FriendsAsync(string token)
    {
        using var answer = await fixture.Gateway.SendAsync(HttpMethod.Get, "/v1/friends", null, token);
        return [.. (await answer.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("friends").EnumerateArray().Select(name => name.GetString())];
    }

    private async Task<HttpStatusCode> SendAsync(HttpMethod method, string name, string? token)
    {
        using var answer = await fixture.Gateway.SendAsync(method, $"/v1/friends/{name}".TrimEnd('/'), null, token);
        return answer.StatusCode;
    }
}
