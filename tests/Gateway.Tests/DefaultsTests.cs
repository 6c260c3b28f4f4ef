using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Text.RegularExpressions;
using Grpc.Core;
using PlanetarySurvival.Contracts.Mesh;
using PlanetarySurvival.Gateway.Tests.Mesh;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Tests;

public sealed class DefaultsTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{
    [Fact]
    public async Task Metrics_are_on_the_telemetry_port_and_nothing_else_is()
    {
        fixture.Mesh.Reset();
        var telemetry = FreePorts.Next();
        await using var gateway = await GatewayUnderTest.StartAsync(
            fixture.Mesh, fixture.Database, new Dictionary<string, string> { ["Endpoints__Telemetry"] = $"{telemetry}" });
        using var client = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{telemetry}") };
        var (_, token) = await gateway.LogInAsync(fixture.NewName());

        // A gateway that has only just begun may find that a game server takes too long to answer it.
        await Wait.UntilAsync(
            async () =>
            {
                using var ticket = await gateway.PostAsync("/v1/tickets", null, token);
                return ticket.StatusCode == HttpStatusCode.OK;
            },
            "the player has a ticket");

        using var metrics = await client.GetAsync("/metrics");
        Assert.Equal(HttpStatusCode.OK, metrics.StatusCode);
        var text = await metrics.Content.ReadAsStringAsync();
        Assert.Matches("(?m)^gateway_tickets_issued_total(\\{\\})? 1 ?\\d*$", text);
        Assert.DoesNotContain("otel_scope", text, StringComparison.Ordinal);
        foreach (var path in new[] { "/", "/health", "/v1/mesh" })
        {
            using var elsewhere = await client.GetAsync(path);
            Assert.Equal(HttpStatusCode.NotFound, elsewhere.StatusCode);
        }

        using var onHttp = await gateway.Client.GetAsync("/metrics");
        Assert.Equal(HttpStatusCode.NotFound, onHttp.StatusCode);
    }

    [Fact]
    public async Task Without_a_telemetry_port_metrics_are_on_the_http_port_and_plain_whatever_is_asked_for()
    {
        using var question = new HttpRequestMessage(HttpMethod.Get, "/metrics") { Headers = { { "Accept", "application/openmetrics-text;version=1.0.0" } } };
        using var metrics = await fixture.Gateway.Client.SendAsync(question);

        Assert.Equal(HttpStatusCode.OK, metrics.StatusCode);
        Assert.Equal("text/plain", metrics.Content.Headers.ContentType?.MediaType);
    }

    [Fact]
    public async Task Calls_of_the_inside_need_the_mesh_secret()
    {
        await using var server = await FakeGameServer.StartAsync("game-server-9");
        var address = $"https://127.0.0.1:{server.Grpc}";
        using var right = MeshChannel.Create(address, FakeMesh.Secret);
        using var wrong = MeshChannel.Create(address, FakeMesh.Secret + "x");
        using var plain = new HttpClient { DefaultRequestVersion = HttpVersion.Version20, DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact };
        using var nameless = new HttpClient(new HttpClientHandler { ServerCertificateCustomValidationCallback = (_, _, _, _) => true });

        await new GameServer.GameServerClient(right).LocateAsync(new LocateRequest());
        var refusal = await Assert.ThrowsAsync<RpcException>(
            async () => await new GameServer.GameServerClient(wrong).LocateAsync(new LocateRequest()));

        Assert.True(refusal.StatusCode is StatusCode.Unavailable or StatusCode.Internal);
        await Assert.ThrowsAsync<HttpRequestException>(() => plain.GetAsync($"http://127.0.0.1:{server.Grpc}/whoami"));
        await Assert.ThrowsAsync<HttpRequestException>(() => nameless.GetAsync(address + "/whoami"));
    }

    [Fact]
    public async Task Secrets_can_be_files_and_the_keys_of_passwords_follow_theirs()
    {
        var folder = Directory.CreateTempSubdirectory("planetary-secrets-");
        try
        {
            await File.WriteAllTextAsync(Path.Combine(folder.FullName, "Mesh__Secret"), FakeMesh.Secret + "\n");
            await File.WriteAllTextAsync(Path.Combine(folder.FullName, "Tickets__Secret"), GatewayUnderTest.TicketSecret);
            await using var gateway = await GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database, new Dictionary<string, string>
            {
                ["Secrets__Folder"] = folder.FullName,
                ["Mesh__Secret"] = "",
                ["Tickets__Secret"] = "",
            });

            // It knows the mesh's secret: else no coordinator would have told it the map.
            await gateway.FollowsAsync(fixture.Mesh);
            await gateway.LogInAsync(fixture.NewName());

            var (file, next) = (Path.Combine(folder.FullName, "Accounts__Keys"), $"the next key that seals passwords,{GatewayUnderTest.AccountKeys}");
            await File.WriteAllTextAsync(file, next);
            await Wait.UntilAsync(() => gateway.Output.Contains(AccountSeal.Of(next)!.KeyIds), "the next key is read");
            await File.WriteAllTextAsync(file, "too short");
            await Wait.UntilAsync(() => gateway.Output.Contains("Keeping the previous account encryption keys"), "what is no key is refused");
            await File.WriteAllTextAsync(file, next.Split(',')[0]);
            await Wait.UntilAsync(() => gateway.Output.Contains("but stored passwords need the key"), "dropping a key that is in use is refused");
            var name = fixture.NewName();
            await gateway.LogInAsync(name);

            // Deleted, because the gateways of other tests lack its key.
            var stored = (string)(await fixture.ExecuteAsync($"DELETE FROM accounts WHERE name = '{name}' RETURNING password"))!;
            Assert.True(AccountSeal.Of(next)!.IsNewest(stored));
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [Theory]
    [InlineData("Mesh__Secret")]
    [InlineData("Tickets__Secret")]
    [InlineData("Accounts__Keys")]
    [Trait("Tier", "2")]
    public async Task A_program_without_its_secret_refuses_to_start_and_names_it(string key)
    {
        var failure = await Assert.ThrowsAsync<InvalidOperationException>(() => GatewayUnderTest.StartAsync(
            fixture.Mesh, fixture.Database, new Dictionary<string, string> { [key] = "" }, asProcess: true));

        Assert.Contains(key.Replace("__", ":"), failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Https_speaks_TLS_1_3_with_a_certificate_that_is_kept()
    {
        var folder = Directory.CreateTempSubdirectory("planetary-gateway-").FullName;
        var first = await ThumbprintAsync(folder);
        var second = await ThumbprintAsync(folder);
        Directory.Delete(folder, recursive: true);

        Assert.Equal(first, second);
    }

    [Fact]
    public async Task Who_trusts_the_authority_of_the_files_trusts_the_gateway_and_stays_with_https()
    {
        var pair = CertificatePair.Make("play.example.org");
        var folder = Directory.CreateTempSubdirectory("planetary-gateway-").FullName;
        var (certificate, key, https) = (Path.Combine(folder, "tls.crt"), Path.Combine(folder, "tls.key"), FreePorts.Next());
        await File.WriteAllTextAsync(certificate, pair.Certificate);
        await File.WriteAllTextAsync(key, pair.Key);
        await using var gateway = await GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database, new Dictionary<string, string>
        {
            ["Endpoints__Https"] = $"{https}",
            ["Gateway__CertificateFile"] = certificate,
            ["Gateway__KeyFile"] = key,
        });
        using var client = new HttpClient(new SocketsHttpHandler
        {
            ConnectCallback = async (_, cancellation) =>
            {
                var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
                await socket.ConnectAsync(IPAddress.Loopback, https, cancellation);
                return new NetworkStream(socket, ownsSocket: true);
            },
            SslOptions = new SslClientAuthenticationOptions { CertificateChainPolicy = pair.Trust() },
        });

        using var answer = await client.GetAsync("https://play.example.org/health");

        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        Assert.Equal(["max-age=31536000"], answer.Headers.GetValues("Strict-Transport-Security"));
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task Alerts_can_ask_for_each_check_and_for_the_end_of_the_certificate()
    {
        await using var gateway = await GatewayUnderTest.StartAsync(
            fixture.Mesh, fixture.Database, new Dictionary<string, string> { ["Endpoints__Https"] = $"{FreePorts.Next()}" });

        var metrics = "";
        await Wait.UntilAsync(
            async () => (metrics = await gateway.Client.GetStringAsync("/metrics")).Contains("health_check_status{check=\"database\"} 2"), "the first checks");

        var end = Regex.Match(metrics, @"\ngateway_certificate_expiry_timestamp_seconds\{\} (\d+)").Groups[1].Value;
        Assert.InRange(DateTimeOffset.FromUnixTimeSeconds(long.Parse(end, CultureInfo.InvariantCulture)) - DateTimeOffset.UtcNow,
            TimeSpan.FromDays(364), TimeSpan.FromDays(366));
    }

    private async Task<string> ThumbprintAsync(string folder)
    {
        var https = FreePorts.Next();
        await using var gateway = await GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database,
            new Dictionary<string, string> { ["Endpoints__Https"] = $"{https}", ["Gateway__DataFolder"] = folder });

        var thumbprint = "";
        using var client = new HttpClient(new SocketsHttpHandler
        {
            SslOptions = new SslClientAuthenticationOptions
            {
                RemoteCertificateValidationCallback = (_, certificate, _, _) => (thumbprint = certificate!.GetCertHashString()).Length > 0,
                EnabledSslProtocols = SslProtocols.Tls13,
            },
        });
        client.DefaultRequestHeaders.Accept.Add(new MediaTypeWithQualityHeaderValue("text/html"));
        using var page = await client.GetAsync($"https://127.0.0.1:{https}/");
        Assert.Equal(HttpStatusCode.OK, page.StatusCode);

        using var old = new HttpClient(new SocketsHttpHandler
        {
            SslOptions = new SslClientAuthenticationOptions
            {
                RemoteCertificateValidationCallback = (_, _, _, _) => true,
                EnabledSslProtocols = SslProtocols.Tls12,
            },
        });
        await Assert.ThrowsAsync<HttpRequestException>(() => old.GetAsync($"https://127.0.0.1:{https}/"));
        return thumbprint;
    }
}
