using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Tests;

/// <summary>The names of a domain, and what is behind that of the monitoring.</summary>
public sealed class MonitoringTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{
    [Fact]
    public async Task Each_name_leads_to_its_programs_and_only_with_a_key()
    {
        fixture.Mesh.Reset();
        await using var grafana = await StartGrafanaAsync();
        await using var gateway = await GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database, new Dictionary<string, string>
        {
            ["ASPNETCORE_ENVIRONMENT"] = "Production",
            ["DOTNET_ENVIRONMENT"] = "Production",
            ["Gateway__Domain"] = "example.org",
            ["Monitoring__Grafana"] = grafana.Urls.Single(),
        });
        await using var database = NpgsqlDataSource.Create(fixture.Database);
        var key = (await ApiKeyRows.CreateAsync(database, "a browser", OperatorRole.Service, TimeSpan.FromDays(1), default)).Text;

        Assert.Equal((HttpStatusCode.OK, "game-server-0 authorization="), await AskAsync(HttpMethod.Get, "api", "/servers/game-server-0/whoami"));
        Assert.Equal((HttpStatusCode.OK, fixture.Mesh.Leader), await AskAsync(HttpMethod.Get, "coordinator", "/whoami"));
        Assert.Equal(
            (HttpStatusCode.OK, "GET /grafana/d/mesh at monitoring.example.org authorization="),
            await AskAsync(HttpMethod.Get, "monitoring", "/grafana/d/mesh"));
        Assert.Equal(HttpStatusCode.NotFound, (await AskAsync(HttpMethod.Get, "monitoring", "/prometheus/graph")).Status);

        // Grafana's pages are made of scripts.
        using var page = await SendAsync(HttpMethod.Get, "monitoring", "/grafana/");
        Assert.DoesNotContain("default-src", Assert.Single(page.Headers.GetValues("Content-Security-Policy")), StringComparison.Ordinal);

        // Its pages ask for their figures by POST. What another page makes a browser send is not let in.
        Assert.Equal(HttpStatusCode.OK, (await AskAsync(HttpMethod.Post, "monitoring", "/grafana/api/ds/query", from: "same-origin")).Status);
        Assert.Equal(HttpStatusCode.Unauthorized, (await AskAsync(HttpMethod.Post, "monitoring", "/grafana/api/ds/query", from: "cross-site")).Status);
        Assert.Equal(HttpStatusCode.Unauthorized, (await AskAsync(HttpMethod.Post, "monitoring", "/v1/admin/keys", from: "same-origin")).Status);

        key = "";
        foreach (var (host, path) in new[] { ("api", "/whoami"), ("coordinator", "/whoami"), ("monitoring", "/grafana/") })
            Assert.Equal(HttpStatusCode.Unauthorized, (await AskAsync(HttpMethod.Get, host, path)).Status);

        async Task<(HttpStatusCode Status, string Text)> AskAsync(HttpMethod method, string host, string path, string? from = null)
        {
            using var answer = await SendAsync(method, host, path, from);
            return (answer.StatusCode, await answer.Content.ReadAsStringAsync());
        }

        async Task<HttpResponseMessage> SendAsync(HttpMethod method, string host, string path, string? from = null)
        {
            using var request = new HttpRequestMessage(method, path);
            request.Headers.Host = $"{host}.example.org";
            request.Headers.Authorization = new AuthenticationHeaderValue("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes($"ada:{key}")));
            if (from is not null)
                request.Headers.Add("Sec-Fetch-Site", from);
            return await gateway.Client.SendAsync(request);
        }
    }

    [Fact]
    public async Task Alerts_that_fire_are_told_the_gravest_first()
    {
        fixture.Mesh.Reset();
        var answer = Results.Json(new[]
        {
            Told("Degraded", "warning", "2026-12-23T10:00:00Z"), Told("ServerDown", "critical", "2026-12-23T10:02:00Z"),
            Told("NoLeader", "critical", "2026-12-23T10:01:00Z"),
        });
        await using var alertManager = await StartAsync(request =>
            $"{request.Path}{request.QueryString}" == "/api/v2/alerts?silenced=false&inhibited=false" ? answer : Results.NotFound());
        await using var gateway = await GatewayUnderTest.StartAsync(
            fixture.Mesh, fixture.Database, new Dictionary<string, string> { ["Monitoring__AlertManager"] = alertManager.Urls.Single() });

        var alerts = await gateway.Client.GetFromJsonAsync<JsonElement>("/v1/alerts");

        Assert.Equal(["NoLeader", "ServerDown", "Degraded"], alerts.EnumerateArray().Select(alert => alert.GetProperty("name").GetString()));
        Assert.Equal(
            """{"name":"NoLeader","severity":"critical","summary":"NoLeader!","instance":"one","since":"2026-12-23T10:01:00+00:00"}""", alerts[0].GetRawText());
        foreach (var nonsense in new[] { Results.Text("[{", "application/json"), Results.StatusCode(StatusCodes.Status500InternalServerError) })
        {
            answer = nonsense;
            Assert.Equal(HttpStatusCode.ServiceUnavailable, (await gateway.Client.GetAsync("/v1/alerts")).StatusCode);
        }

        Assert.Equal(HttpStatusCode.NotFound, (await fixture.Gateway.Client.GetAsync("/v1/alerts")).StatusCode);

        static object Told(string name, string severity, string since) => new
        {
            labels = new { alertname = name, severity, instance = "one" },
            annotations = new { summary = $"{name}!" },
            startsAt = since,
            status = new { state = "active" },
        };
    }

    private static Task<WebApplication> StartGrafanaAsync() =>
        StartAsync(request => Results.Text($"{request.Method} {request.Path} at {request.Host} authorization={request.Headers.Authorization}"));

    private static async Task<WebApplication> StartAsync(Func<HttpRequest, IResult> answer)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        var program = builder.Build();
        program.Urls.Add($"http://127.0.0.1:{FreePorts.Next()}");
        program.MapFallback(answer);
        await program.StartAsync();
        return program;
    }
}
