using System.Net;
using System.Net.WebSockets;
using System.Text.Json;
using PlanetarySurvival.Contracts.Mesh;
using PlanetarySurvival.Gateway.MissionControl;

namespace PlanetarySurvival.Gateway.Tests;

/// <summary>What the live map is told. How it looks is seen in Integration.Tests.</summary>
public sealed class MissionControlTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{

    [Fact]
    public async Task Who_looks_is_told_regions_when_they_change_and_players_all_the_time()
    {
        fixture.Mesh.Reset();
        fixture.Mesh.Servers[1].Look = new LookReply
        {
            TicksPerSecond = 89.96,
            Degraded = { "redis" },
            Players = { 0x1_0000_0007 },
            Places = { 1.04f, -8000.26f, 3 },
            Closed = { new ClosedRegion { Region = Mesh.FakeMesh.RegionIds[1].Packed, Reason = "unreadable_data", Detail = "Row 7." } },
        };
        await fixture.Gateway.FollowsAsync(fixture.Mesh);
        using var socket = await TakeSeatAsync();

        Assert.Equal(3, (await ReadAsync(socket)).GetProperty("regions").GetArrayLength());
        var server = (await ReadAsync(socket)).GetProperty("servers")[1];
        Assert.Equal(
            """{"name":"game-server-1","state":"ready","ticksPerSecond":90,"cpu":0,"degraded":["redis"],"players":[7],"places":[10,-80003,30]}""",
            server.GetRawText());

        Assert.False((await ReadAsync(socket)).TryGetProperty("regions", out _));
        const string closed = """[{"id":"0:-1,3,0","owner":"game-server-1","reason":"unreadable_data","detail":"Row 7."}]""";
        await Wait.UntilAsync(async () => (await ReadAsync(socket)).GetProperty("closed").GetRawText() == closed, "the closure shows");
        fixture.Mesh.Change(map => map.Regions[0].Owner = "");
        JsonElement news;
        while (!(news = await ReadAsync(socket)).TryGetProperty("regions", out _))
            Assert.True(news.TryGetProperty("servers", out _));
        Assert.Contains("", news.GetProperty("regions").EnumerateArray().Select(region => region.GetProperty("owner").GetString()));
    }

    [Fact]
    public async Task A_new_viewer_gets_no_update_that_was_sampled_before_it_connected()
    {
        fixture.Mesh.Reset();
        using var earlier = await TakeSeatAsync();
        var release = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var held = 0;
        fixture.Mesh.Servers[0].BeforeLook = () =>
        {
            Interlocked.Increment(ref held);
            return release.Task;
        };
        try
        {
            // The closure poller makes one of these calls, and the live map the other.
            await Wait.UntilAsync(() => Volatile.Read(ref held) >= 2, "an update is being sampled");
            fixture.Mesh.Change(map => map.Regions.RemoveAt(2));
            await fixture.Gateway.FollowsAsync(fixture.Mesh);
            using var later = await TakeSeatAsync();
            release.SetResult();

            Assert.Equal(2, (await ReadAsync(later)).GetProperty("regions").GetArrayLength());
        }
        finally
        {
            release.TrySetResult();
        }
    }

    [Fact]
    public async Task Other_pages_may_not_look_and_no_more_than_there_are_seats()
    {
        fixture.Mesh.Reset();
        await Assert.ThrowsAsync<WebSocketException>(() => OpenAsync("https://elsewhere.example.org"));
        using var own = await TakeSeatAsync($"http://127.0.0.1:{fixture.Gateway.Http}");
        Assert.Equal(HttpStatusCode.BadRequest, (await fixture.Gateway.Client.GetAsync("/map/live")).StatusCode);

        var others = await Task.WhenAll(Enumerable.Range(1, LiveView.WatchersMax - 1).Select(_ => TakeSeatAsync()));
        await Assert.ThrowsAsync<WebSocketException>(() => OpenAsync());
        foreach (var other in others)
            other.Dispose();
        using var next = await TakeSeatAsync();
        Assert.True((await ReadAsync(own)).TryGetProperty("regions", out _));
    }

    [Fact]
    public async Task The_page_is_all_there_and_brings_nothing_from_elsewhere()
    {
        var page = await fixture.Gateway.Client.GetStringAsync("/map");

        foreach (var file in new[] { "map.css", "map.js", "globe.js", "ground.js", "three.module.js", "three.core.js" })
        {
            using var answer = await fixture.Gateway.Client.GetAsync($"/map/{file}");
            Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
            Assert.Contains("script-src 'self'", Assert.Single(answer.Headers.GetValues("Content-Security-Policy")), StringComparison.Ordinal);
        }

        Assert.DoesNotContain("//", page.Replace("<!doctype html>", "", StringComparison.Ordinal), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.NotFound, (await fixture.Gateway.Client.GetAsync("/map/secret.js")).StatusCode);
    }

    /// <summary>The gateway frees a seat only when it notices that the socket has closed, which may be after the next test has begun.</summary>
    private async Task<ClientWebSocket> TakeSeatAsync(string? origin = null)
    {
        ClientWebSocket? socket = null;
        await Wait.UntilAsync(
            async () =>
            {
                try
                {
                    socket = await OpenAsync(origin);
                    return true;
                }
                catch (WebSocketException)
                {
                    return false;
                }
            },
            "a seat is free");
        return socket!;
    }

    private async Task<ClientWebSocket> OpenAsync(string? origin = null)
    {
        var socket = new ClientWebSocket();
        if (origin is not null)
            socket.Options.SetRequestHeader("Origin", origin);
        using var limit = new CancellationTokenSource(Wait.Limit);
        await socket.ConnectAsync(new Uri($"ws://127.0.0.1:{fixture.Gateway.Http}/map/live"), limit.Token);
        return socket;
    }

    private static async Task<JsonElement> ReadAsync(ClientWebSocket socket)
    {
        using var limit = new CancellationTokenSource(Wait.Limit);
        var buffer = new byte[64 * 1024];
        var length = 0;
        while (true)
        {
            var part = await socket.ReceiveAsync(buffer.AsMemory(length), limit.Token);
            length += part.Count;
            if (part.EndOfMessage)
                return JsonDocument.Parse(buffer.AsMemory(0, length)).RootElement;
        }
    }
}
