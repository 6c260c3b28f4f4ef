using System.Net;
using System.Net.Http.Headers;
using System.Net.WebSockets;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Npgsql;
using PlanetarySurvival.Contracts.Mesh;
using PlanetarySurvival.Gateway.Tests.Mesh;
using PlanetarySurvival.Storage;
using Yarp.ReverseProxy;
using Yarp.ReverseProxy.Health;

namespace PlanetarySurvival.Gateway.Tests;

public sealed class RouteTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{
    [Fact]
    public async Task The_header_chooses_the_game_server()
    {
        await ResetAsync();

        foreach (var server in fixture.Mesh.Servers)
            Assert.StartsWith(server.Name, await (await GetAsync("/api/whoami", server.Name)).Content.ReadAsStringAsync(), StringComparison.Ordinal);

        using var unknown = await GetAsync("/api/whoami", "game-server-99");
        Assert.Equal(HttpStatusCode.NotFound, unknown.StatusCode);
        Assert.Equal("application/problem+json", unknown.Content.Headers.ContentType?.MediaType);
    }

    [Fact]
    public async Task The_owner_of_a_region_or_a_player_is_found_by_path_and_by_header()
    {
        await ResetAsync();
        var name = fixture.NewName();
        await fixture.SaveAsync((await fixture.Gateway.LogInAsync(name)).Player, FakeMesh.RegionIds[2]);
        fixture.Mesh.Servers[2].Locate = _ => new LocateReply { Presence = Presence.Here };

        Assert.StartsWith("game-server-1 ", await ReadAsync("/api/servers/game-server-1/whoami/"), StringComparison.Ordinal);
        Assert.StartsWith("game-server-1 ", await ReadAsync($"/api/regions/{FakeMesh.RegionIds[1]}/whoami"), StringComparison.Ordinal);
        Assert.StartsWith("game-server-1 ", await ReadAsync("/api/whoami", ("X-Region", $"{FakeMesh.RegionIds[1]}")), StringComparison.Ordinal);
        Assert.StartsWith("game-server-2 ", await ReadAsync($"/api/players/{name}/whoami"), StringComparison.Ordinal);
        Assert.StartsWith("game-server-2 ", await ReadAsync("/api/whoami", ("X-Player", name)), StringComparison.Ordinal);

        fixture.Mesh.Change(map => map.Regions[1].Open = false);
        await fixture.Gateway.FollowsAsync(fixture.Mesh);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await AskAsync($"/api/regions/{FakeMesh.RegionIds[1]}/whoami"));
        Assert.Equal(HttpStatusCode.NotFound, await AskAsync("/api/regions/0:99,99,99/whoami"));
        Assert.Equal(HttpStatusCode.NotFound, await AskAsync("/api/regions/here/whoami"));
        Assert.Equal(HttpStatusCode.NotFound, await AskAsync("/api/players/nobody-at-all/whoami"));
        fixture.Mesh.Reset();
    }

    [Fact]
    public async Task Only_a_question_is_asked_again_elsewhere_if_nobody_answered()
    {
        await ResetAsync();
        await using var database = NpgsqlDataSource.Create(fixture.Database);
        var key = (await ApiKeyRows.CreateAsync(database, "a test", OperatorRole.Operator, TimeSpan.FromDays(1), default)).Text;

        using var read = await fixture.Gateway.SendAsync(HttpMethod.Get, "/coordinator/unless-leading", null, key);
        using var written = await fixture.Gateway.SendAsync(HttpMethod.Put, "/coordinator/unless-leading", null, key);

        Assert.Equal(HttpStatusCode.OK, read.StatusCode);
        Assert.NotEqual(fixture.Mesh.Leader, await read.Content.ReadAsStringAsync());
        Assert.Equal(HttpStatusCode.BadGateway, written.StatusCode);
    }

    [Fact]
    public void YARP_has_no_reason_to_raise_the_reactivation_period()
    {
        var policy = fixture.Gateway.Services.GetRequiredService<IOptions<TransportFailureRateHealthPolicyOptions>>().Value;
        var clusters = fixture.Gateway.Services.GetRequiredService<IProxyStateLookup>().GetClusters();

        Assert.NotEmpty(clusters);
        Assert.All(
            clusters, cluster => Assert.True(policy.DetectionWindowSize <= cluster.Model.Config.HealthCheck!.Passive!.ReactivationPeriod));
    }

    [Fact]
    public async Task Web_sockets_pass_through()
    {
        await ResetAsync();
        using var socket = new ClientWebSocket();
        await socket.ConnectAsync(new Uri($"ws://127.0.0.1:{fixture.Gateway.Http}/api/echo"), default);
        var buffer = new byte[100];

        foreach (var word in new[] { "there", "and back" })
        {
            await socket.SendAsync(Encoding.UTF8.GetBytes(word), WebSocketMessageType.Text, endOfMessage: true, default);
            var received = await socket.ReceiveAsync(buffer, default);
            Assert.Equal(word, Encoding.UTF8.GetString(buffer, 0, received.Count));
        }

        await socket.CloseAsync(WebSocketCloseStatus.NormalClosure, null, default);
    }

    [Fact]
    public async Task Events_arrive_while_their_stream_goes_on()
    {
        await ResetAsync();
        using var request = new HttpRequestMessage(HttpMethod.Get, "/api/events");
        request.Headers.AcceptEncoding.ParseAdd("gzip, br");
        using var answer = await fixture.Gateway.Client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        using var events = new StreamReader(await answer.Content.ReadAsStreamAsync());

        Assert.Equal("text/event-stream", answer.Content.Headers.ContentType?.MediaType);
        Assert.Equal("data: first", await events.ReadLineAsync());
    }

    [Fact]
    public async Task Without_the_header_any_server_in_service_answers_and_sees_no_token()
    {
        await ResetAsync();
        fixture.Mesh.Change(map => (map.Servers[0].State, map.Servers[1].State) = (ServerState.Suspect, ServerState.Dead));
        await fixture.Gateway.FollowsAsync(fixture.Mesh);

        using var request = new HttpRequestMessage(HttpMethod.Get, "/api/whoami");
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", "whatever");
        using var answer = await fixture.Gateway.Client.SendAsync(request);

        Assert.Equal("game-server-2 authorization=", await answer.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task Coordinators_are_reached_through_the_leader()
    {
        await ResetAsync();
        fixture.Mesh.Lead("mesh-coordinator-1", term: 9);
        await Wait.UntilAsync(
            async () => (await fixture.Gateway.MeshAsync()).GetProperty("leader").GetString() == "mesh-coordinator-1", "the leader shows");

        for (var i = 0; i < 5; i++)
            Assert.Equal("mesh-coordinator-1", await fixture.Gateway.Client.GetStringAsync("/coordinator/whoami"));

        fixture.Mesh.Lead("mesh-coordinator-0", term: 10);
    }

    [Fact]
    public async Task With_nobody_there_the_answer_is_to_come_back()
    {
        await ResetAsync();
        fixture.Mesh.Change(map => map.Servers.Clear());
        await fixture.Gateway.FollowsAsync(fixture.Mesh);

        using var answer = await GetAsync("/api/whoami", server: null);

        Assert.Equal(HttpStatusCode.ServiceUnavailable, answer.StatusCode);
    }

    [Fact]
    public async Task The_front_page_names_the_rest()
    {
        var page = await fixture.Gateway.Client.GetStringAsync("/");

        Assert.Contains("/v1/mesh", page, StringComparison.Ordinal);
        Assert.DoesNotContain("http://", page, StringComparison.Ordinal);
        Assert.DoesNotContain("https://", page, StringComparison.Ordinal);
    }

    private async Task<HttpStatusCode> AskAsync(string path)
    {
        using var answer = await fixture.Gateway.Client.GetAsync(path);
        return answer.StatusCode;
    }

    private async Task<string> ReadAsync(string path, params (string Name, string Value)[] headers)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        foreach (var (name, value) in headers)
            request.Headers.Add(name, value);
        using var answer = await fixture.Gateway.Client.SendAsync(request);
        return await answer.Content.ReadAsStringAsync();
    }

    private async Task ResetAsync()
    {
        var gateway = fixture.Gateway;
        fixture.Mesh.Reset();
        await gateway.FollowsAsync(fixture.Mesh);
    }

    private async Task<HttpResponseMessage> GetAsync(string path, string? server)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        if (server is not null)
            request.Headers.Add("X-Game-Server", server);
        return await fixture.Gateway.Client.SendAsync(request);
    }
}
