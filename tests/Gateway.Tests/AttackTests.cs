using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;

namespace PlanetarySurvival.Gateway.Tests;

/// <summary>What HTTP clients do not send, and attackers do. All of it comes by a plain socket, so that no library mends it on the way.</summary>
public sealed class AttackTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{
    /// <summary>The fake coordinator answers "mesh-coordinator-…" at /inside to who knows the mesh's secret; a stranger does not.</summary>
    [Theory]
    [InlineData("PUT /coordinator/inside HTTP/1.1")]
    [InlineData("GET /coordinator/inside HTTP/1.1")]
    [InlineData("GET /coordinator/../coordinator/inside HTTP/1.1")]
    [InlineData("GET /api/%2e%2e/coordinator/inside HTTP/1.1")]
    [InlineData("GET /api/..%2f..%2fcoordinator%2finside HTTP/1.1")]
    [InlineData("GET //coordinator//inside HTTP/1.1")]
    [InlineData("GET /coordinator/whoami/../inside HTTP/1.1")]
    [InlineData("GET http://elsewhere/coordinator/inside HTTP/1.1")]
    [InlineData("GET /coordinator/inside HTTP/1.1", "Connection: Authorization")]
    [InlineData("GET /coordinator/inside HTTP/1.1", "X-Forwarded-For: 127.0.0.1", "X-Original-URL: /coordinator/inside")]
    [InlineData("GET /coordinator/whoami HTTP/1.1", "X-HTTP-Method-Override: PUT", "X-Rewrite-URL: /inside")]
    [InlineData("POST /coordinator/whoami HTTP/1.1", "Content-Length: 45", "Transfer-Encoding: chunked")]
    public async Task No_path_and_no_header_brings_a_stranger_to_the_inside(string line, params string[] headers)
    {
        // What follows an empty body could be taken for the next request, of somebody else.
        const string smuggled = "0\r\n\r\nGET /inside HTTP/1.1\r\nHost: localhost\r\n\r\n";
        var more = string.Concat(headers.Select(header => header + "\r\n"));
        var answer = await SayAsync($"{line}\r\nHost: localhost\r\n{more}Connection: close\r\n\r\n{smuggled}", await fixture.DeployedAsync());

        Assert.StartsWith("HTTP/1.1 ", answer, StringComparison.Ordinal);
        Assert.False(answer.StartsWith("HTTP/1.1 200", StringComparison.Ordinal), answer);
        Assert.True(answer.Split("HTTP/1.1 ").Length == 2, $"One question has one answer: {answer}");
    }

    [Theory]
    [InlineData("localhost", "200")]
    [InlineData("localhost.evil.example", "401")]
    [InlineData("evil.example.", "401")]
    public async Task A_page_whose_name_leads_to_this_machine_is_no_developer(string host, string status) => Assert.StartsWith(
        $"HTTP/1.1 {status}", await SayAsync($"GET /v1/mesh HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n"), StringComparison.Ordinal);

    [Fact]
    public async Task Only_an_ingress_is_believed_when_it_says_where_a_request_comes_from()
    {
        var https = FreePorts.Next();
        await using var gateway = await GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database, new Dictionary<string, string>
        {
            ["ASPNETCORE_FORWARDEDHEADERS_ENABLED"] = "true",
            ["Endpoints__Https"] = $"{https}",
        });
        using var client = new HttpClient(new SocketsHttpHandler { SslOptions = { RemoteCertificateValidationCallback = (_, _, _, _) => true } });
        client.DefaultRequestHeaders.Add("X-Forwarded-For", "203.0.113.7");

        // The map is open to this machine alone.
        Assert.Equal(HttpStatusCode.Unauthorized, (await client.GetAsync($"http://127.0.0.1:{gateway.Http}/v1/mesh")).StatusCode);
        Assert.Equal(HttpStatusCode.OK, (await client.GetAsync($"https://127.0.0.1:{https}/v1/mesh")).StatusCode);
    }

    [Fact]
    public async Task What_is_too_much_is_refused_and_the_gateway_goes_on()
    {
        var long1 = new string('x', 40_000);
        foreach (var (bomb, status) in new[]
        {
            ($"GET /{long1} HTTP/1.1\r\nHost: localhost\r\n\r\n", "414"),
            ($"GET / HTTP/1.1\r\nHost: localhost\r\nX-A: {long1}\r\n\r\n", "431"),
            ($"GET / HTTP/1.1\r\nHost: localhost\r\n{string.Concat(Enumerable.Range(0, 200).Select(i => $"X-{i}: 1\r\n"))}\r\n", "431"),
            ("POST /v1/sessions HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 99999999999\r\n\r\n", "413"),
            ("GET / HTTP/1.1\r\n\r\n", "400"),
            ("GET / HTTP/9.9\r\nHost: localhost\r\n\r\n", "505"),
            ("\u0016\u0003\u0001\u0002\0\u0001\0\u0001", "400"),
        })
        {
            var answer = await SayAsync(bomb);
            Assert.True(answer.StartsWith($"HTTP/1.1 {status}", StringComparison.Ordinal), $"{status} was expected: {answer}");
        }

        using var next = await fixture.Gateway.Client.GetAsync("/health");
        Assert.Equal(HttpStatusCode.OK, next.StatusCode);
    }

    [Theory]
    [InlineData("x'; DROP TABLE accounts; --")]
    [InlineData("' OR '1'='1")]
    [InlineData("\\'; SELECT pg_sleep(9); --")]
    [InlineData("a\nfail: forged line")]
    [InlineData("\0")]
    [InlineData("\u001b[2J")]
    public async Task Names_are_only_names(string name)
    {
        var (_, token) = await fixture.Gateway.LogInAsync(fixture.NewName());
        using var account = await fixture.Gateway.PostAsync("/v1/accounts", new { name, password = GatewayUnderTest.Password });
        using var login = await fixture.Gateway.PostAsync("/v1/sessions", new { name, password = GatewayUnderTest.Password });
        using var friend = await fixture.Gateway.SendAsync(HttpMethod.Put, $"/v1/friends/{Uri.EscapeDataString(name)}", null, token);

        Assert.Equal((HttpStatusCode.BadRequest, HttpStatusCode.BadRequest), (account.StatusCode, login.StatusCode));
        Assert.True(friend.StatusCode is HttpStatusCode.NotFound or HttpStatusCode.BadRequest, $"{friend.StatusCode}");
        Assert.DoesNotContain("\nfail: forged line", fixture.Gateway.Output, StringComparison.Ordinal);
        Assert.NotEqual(0L, await fixture.ExecuteAsync("SELECT count(*) FROM accounts"));
    }

    /// <summary>Each route of players answers for the player of the token alone, whatever else the request names.</summary>
    [Fact]
    public async Task Nobody_reads_or_changes_what_belongs_to_another_player()
    {
        var (victim, thief) = (fixture.NewName(), fixture.NewName());
        var (player, own) = await fixture.Gateway.LogInAsync(victim);
        var (_, token) = await fixture.Gateway.LogInAsync(thief);
        using var befriended = await fixture.Gateway.SendAsync(HttpMethod.Put, $"/v1/friends/{thief}", null, own);
        Assert.Equal(HttpStatusCode.NoContent, befriended.StatusCode);

        foreach (var (method, path) in new[]
        {
            (HttpMethod.Get, $"/v1/account/data?player={player}&name={victim}"), (HttpMethod.Get, $"/v1/friends?player={player}"),
            (HttpMethod.Delete, $"/v1/friends/{thief}?player={player}"), (HttpMethod.Post, $"/v1/tickets?player={player}"),
        })
        {
            using var answer = await fixture.Gateway.SendAsync(method, path, method == HttpMethod.Get ? null : new { player, name = victim }, token);
            var text = await answer.Content.ReadAsStringAsync();
            Assert.DoesNotContain(victim, text, StringComparison.Ordinal);
            Assert.DoesNotContain(player, text, StringComparison.Ordinal);
        }

        using var friends = await fixture.Gateway.SendAsync(HttpMethod.Get, "/v1/friends", null, own);
        Assert.Equal([thief], JsonDocument.Parse(await friends.Content.ReadAsStringAsync()).RootElement.GetProperty("friends").EnumerateArray()
            .Select(friend => friend.GetString()));
        foreach (var (method, path) in new[] { (HttpMethod.Delete, "/v1/account"), (HttpMethod.Put, "/v1/account/password") })
        {
            using var answer = await fixture.Gateway.SendAsync(
                method, path, new { name = victim, password = "not the password", @new = "another password" }, token);
            Assert.Equal(HttpStatusCode.Forbidden, answer.StatusCode);
        }
    }

    /// <summary>All that comes until the gateway ends the connection.</summary>
    private async Task<string> SayAsync(string what, GatewayUnderTest? gateway = null)
    {
        using var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, (gateway ?? fixture.Gateway).Http);
        using var limit = new CancellationTokenSource(Wait.Limit);
        var stream = client.GetStream();
        var answer = new StringBuilder();
        var buffer = new byte[64 * 1024];
        try
        {
            await stream.WriteAsync(Encoding.Latin1.GetBytes(what), limit.Token);
            while (await stream.ReadAsync(buffer, limit.Token) is > 0 and var length)
                answer.Append(Encoding.Latin1.GetString(buffer, 0, length));
        }
        catch (IOException)
        {
            // It was told to go before it had said everything; what came before that counts.
        }

        return answer.ToString();
    }
}
