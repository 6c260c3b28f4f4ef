using System.Text.Json;

namespace PlanetarySurvival.GameServer.Tests.Telemetry;

public class ApiDocumentTests
{
    [Fact]
    public async Task The_HTTP_API_is_described_from_where_a_proxy_says_that_it_begins()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        using var http = new HttpClient { BaseAddress = server.Http, DefaultRequestHeaders = { { "X-Forwarded-Prefix", "/api" } } };

        var description = await http.GetFromJsonAsync<JsonElement>("/openapi/v1.json");

        Assert.Equal("/api", description.GetProperty("servers")[0].GetProperty("url").GetString());
        var paths = description.GetProperty("paths").EnumerateObject().ToList();
        Assert.Equal(
            ["/v1/gossip", "/v1/planet", "/v1/planet/tiles/{face}/{level}/{x}/{y}", "/v1/players", "/v1/server"],
            paths.Select(path => path.Name).Order());
        Assert.All(paths, path => Assert.True(path.Value.GetProperty("get").TryGetProperty("summary", out _), path.Name));
    }
}
