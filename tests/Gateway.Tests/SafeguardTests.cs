using System.Net;
using System.Net.Http.Headers;
using System.Net.Security;
using System.Net.Sockets;
using System.Text;

namespace PlanetarySurvival.Gateway.Tests;

/// <summary>What browsers are told, and who is not waited for.</summary>
public sealed class SafeguardTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{
    [Theory]
    [InlineData("/")]
    [InlineData("/health")]
    [InlineData("/v1/mesh")]
    [InlineData("/v1/admin/keys")]
    [InlineData("/coordinator/whoami")]
    [InlineData("/nowhere")]
    public async Task Every_answer_tells_browsers_what_to_refuse(string path)
    {
        using var answer = await fixture.Gateway.Client.GetAsync(path);

        Assert.Equal("nosniff", Header("X-Content-Type-Options"));
        Assert.Equal("DENY", Header("X-Frame-Options"));
        Assert.Equal("same-origin", Header("Referrer-Policy"));
        Assert.StartsWith("default-src 'none'; ", Header("Content-Security-Policy"), StringComparison.Ordinal);
        Assert.False(answer.Headers.Contains("Strict-Transport-Security"));

        string Header(string name) => Assert.Single(answer.Headers.GetValues(name));
    }

    [Fact]
    public async Task What_is_read_is_compressed_and_what_may_hold_a_secret_is_not()
    {
        var name = fixture.NewName();
        await fixture.Gateway.LogInAsync(name);

        using var read = await SendAsync(HttpMethod.Get, "/", null);
        using var session = await SendAsync(HttpMethod.Post, "/v1/sessions", new { name, password = GatewayUnderTest.Password });

        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.OK), (read.StatusCode, session.StatusCode));
        Assert.Equal(["gzip"], read.Content.Headers.ContentEncoding);
        Assert.Empty(session.Content.Headers.ContentEncoding);
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task Who_sends_too_slowly_is_cut_off()
    {
        var answers = await Task.WhenAll(
            TalkAsync("POST /v1/sessions HTTP/1.1\r\nHost: localhost\r\n"),
            TalkAsync("POST /v1/sessions HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 10000\r\n\r\n{"));

        Assert.All(answers, answer => Assert.StartsWith("HTTP/1.1 408 ", answer, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Who_holds_connections_keeps_neither_other_addresses_nor_probes_out()
    {
        var port = FreePorts.Next();
        await using var gateway = await GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database, new Dictionary<string, string>
        {
            ["Endpoints__Https"] = $"{port}",
            ["RateLimits__AddressConnections"] = "2",
            ["RateLimits__PortConnections"] = "3",
        });
        var held = new List<TcpClient>();

        bool[] taken = [await HoldAsync(1), await HoldAsync(1), await HoldAsync(1), await HoldAsync(2), await HoldAsync(3)];

        Assert.Equal([true, true, false, true, false], taken);
        await Wait.UntilAsync(() => gateway.Output.Contains("RateLimits:AddressConnections"), "the log names the limit");
        using var probe = new HttpClient { BaseAddress = gateway.Client.BaseAddress };
        Assert.True(await Probe.IsReadyAsync(probe, "/health"));
        held[0].Dispose();
        await Wait.UntilAsync(() => HoldAsync(1), "its place is free again");
        held.ForEach(connection => connection.Dispose());

        async Task<bool> HoldAsync(byte address)
        {
            held.Add(new TcpClient(new IPEndPoint(new IPAddress([127, 0, 0, address]), 0)));
            await held[^1].ConnectAsync(IPAddress.Loopback, port);
            await using var secure = new SslStream(held[^1].GetStream(), leaveInnerStreamOpen: true, (_, _, _, _) => true);
            return await Record.ExceptionAsync(() => secure.AuthenticateAsClientAsync("localhost")) is null;
        }
    }

    private async Task<HttpResponseMessage> SendAsync(HttpMethod method, string path, object? body)
    {
        using var request = new HttpRequestMessage(method, path) { Content = body is null ? null : JsonContent.Create(body) };
        request.Headers.AcceptEncoding.Add(new StringWithQualityHeaderValue("gzip"));
        return await fixture.Gateway.Client.SendAsync(request);
    }

    /// <summary>Says something and waits until the Gateway ends the connection.</summary>
    private async Task<string> TalkAsync(string words)
    {
        using var connection = new TcpClient();
        await connection.ConnectAsync(IPAddress.Loopback, fixture.Gateway.Http);
        await using var stream = connection.GetStream();
        await stream.WriteAsync(Encoding.ASCII.GetBytes(words));
        using var reader = new StreamReader(stream, Encoding.ASCII);
        return await reader.ReadToEndAsync();
    }
}
