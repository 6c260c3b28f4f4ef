using System.Net;
using System.Text.Json;
using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Gateway.Map;
using PlanetarySurvival.Gateway.Tests.Mesh;
using PlanetarySurvival.Storage;
using StackExchange.Redis;

namespace PlanetarySurvival.Gateway.Tests;

[Trait("Tier", "2")]
public sealed class BoundaryTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{
    [Fact]
    public async Task Only_readable_entries_of_the_current_epoch_are_served_and_the_other_regions_are_named()
    {
        fixture.Mesh.Reset();
        await using var cache = await AnyCache.StartAsync(isEmbedded: true);
        await using var gateway = await GatewayUnderTest.StartAsync(
            fixture.Mesh, fixture.Database, new Dictionary<string, string> { ["ConnectionStrings__cache"] = cache.ConnectionString });
        await using var redis = await ConnectionMultiplexer.ConnectAsync(cache.ConnectionString);
        var (current, moved, garbled) = (FakeMesh.RegionIds[0], FakeMesh.RegionIds[1], FakeMesh.RegionIds[2]);
        var entry = new RegionBoundary($"{current}", 1, "game-server-0", default, [], [new OverlapEntity("drop", "000000000000004d", [1, 2, 3])], false);
        var json = JsonSerializer.Serialize(entry, RegionBoundary.Json);
        await redis.GetDatabase().StringSetAsync(
            [new(CacheKeys.BoundaryOf(current, 1), json), new(CacheKeys.BoundaryOf(moved, 1), json), new(CacheKeys.BoundaryOf(garbled, 1), "{}")]);
        fixture.Mesh.Change(map => map.Regions.Single(region => region.Region == moved.Packed).Epoch = 2);
        await gateway.FollowsAsync(fixture.Mesh);

        var all = await ReadAsync("");
        Assert.Equal(json, JsonSerializer.Serialize(Assert.Single(all.Regions), RegionBoundary.Json));
        Assert.Equivalent(new[] { $"{moved}", $"{garbled}" }, all.Missing, strict: true);
        Assert.Equal([$"{moved}"], (await ReadAsync($"?region={moved}")).Missing);
        Assert.Equal(HttpStatusCode.NotFound, (await gateway.Client.GetAsync("/v1/boundaries?region=0:99,99,99")).StatusCode);
        Assert.Equal(HttpStatusCode.BadRequest, (await gateway.Client.GetAsync("/v1/boundaries?region=north")).StatusCode);

        // Until Redis is connected, and whenever it is slow, the response is 503.
        async Task<BoundaryReport> ReadAsync(string query)
        {
            HttpResponseMessage? answer = null;
            await Wait.UntilAsync(async () => (answer = await gateway.Client.GetAsync($"/v1/boundaries{query}")).IsSuccessStatusCode, "the cache");
            return (await answer!.Content.ReadFromJsonAsync<BoundaryReport>())!;
        }
    }

    [Fact]
    public async Task A_player_may_not_read_the_cache_and_without_Redis_it_is_unavailable()
    {
        var deployed = await fixture.DeployedAsync();
        var (_, token) = await deployed.LogInAsync(fixture.NewName());

        Assert.Equal(HttpStatusCode.Unauthorized, (await deployed.SendAsync(HttpMethod.Get, "/v1/boundaries", null, token)).StatusCode);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, (await fixture.Gateway.Client.GetAsync("/v1/boundaries")).StatusCode);
    }
}
