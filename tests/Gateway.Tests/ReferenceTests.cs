using System.Text.Json;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using PlanetarySurvival.Gateway.Certificates;
using PlanetarySurvival.Gateway.Tests.Mesh;

namespace PlanetarySurvival.Gateway.Tests;

/// <summary>What the Gateway says about its own HTTP API.</summary>
public sealed class ReferenceTests
{
    // The reference itself.
    private static readonly string[] NotDescribed = ["/openapi/", "/map", "/reference"];

    [Fact]
    public async Task Every_endpoint_is_described_with_its_bodies_and_answers()
    {
        await using var gateway = new GatewayInProcess();
        using var client = gateway.CreateClient();
        var description = await client.GetFromJsonAsync<JsonElement>("/openapi/v1.json");

        var mapped = gateway.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            .SelectMany(endpoint => Operations("/" + endpoint.RoutePattern.RawText!.Trim('/'), endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()))
            .ToList();
        var described = description.GetProperty("paths").EnumerateObject()
            .SelectMany(path => path.Value.EnumerateObject().Select(operation => (Name: $"{operation.Name} {path.Name}", operation.Value))).ToList();

        Assert.NotEmpty(mapped);
        Assert.Equal(mapped.Order(), described.Select(operation => operation.Name).Order());
        Assert.Equal(
            ["Accounts", "Friends", "Games", "Map", "Monitoring", "Operators", "Rankings", "Sessions", "Teleports", "Tickets"],
            description.GetProperty("tags").EnumerateArray().Select(group => group.GetProperty("name").GetString()).Order());
        Assert.All(described, operation =>
        {
            Assert.True(operation.Value.TryGetProperty("summary", out _), $"{operation.Name} says not what it does.");
            Assert.Contains(operation.Value.GetProperty("responses").EnumerateObject(), answer =>
                answer.Name == "204" || (answer.Name is "200" or "201" or "202" && answer.Value.TryGetProperty("content", out _)));
        });
        Assert.Equal(
            ["ProblemDetails"],
            description.GetProperty("components").GetProperty("schemas").EnumerateObject()
                .Where(schema => !schema.Value.TryGetProperty("description", out _)).Select(schema => schema.Name));
    }

    // What is mapped for all methods is no API: probes, and what the reverse proxy serves.
    private static IEnumerable<string> Operations(string path, IHttpMethodMetadata? methods) =>
        NotDescribed.Any(start => path.StartsWith(start, StringComparison.Ordinal)) || path == "/"
            ? []
            : (methods?.HttpMethods ?? []).Select(method => $"{method.ToLowerInvariant()} {path}");

    [Fact]
    public async Task The_page_brings_all_that_it_shows()
    {
        await using var gateway = new GatewayInProcess();
        using var client = gateway.CreateClient();

        var page = await client.GetStringAsync("/reference/");

        Assert.Contains("\"coordinator/openapi/v1.json", page, StringComparison.Ordinal);
        Assert.Contains("\"api/openapi/v1.json", page, StringComparison.Ordinal);
        Assert.DoesNotContain("src=\"http", page, StringComparison.Ordinal);
        Assert.DoesNotContain("cdn.", page, StringComparison.Ordinal);
    }

    /// <summary>All of the Gateway but its ports. It has no database and no mesh.</summary>
    private sealed class GatewayInProcess : WebApplicationFactory<GatewayOptions>
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder) => builder
            .UseSetting("Mesh:Secret", FakeMesh.Secret).UseSetting("Mesh:Coordinators:0", "https://127.0.0.1:1")
            .UseSetting("Tickets:Secret", GatewayUnderTest.TicketSecret).UseSetting("Accounts:Keys", GatewayUnderTest.AccountKeys)
            .UseSetting("ConnectionStrings:world", "Host=127.0.0.1;Port=1;Username=nobody;Timeout=1")
            .UseSetting("ConnectionStrings:cache", "127.0.0.1:1");

        /// <summary>Lets the program end itself. The factory would stop it a second time.</summary>
        public override ValueTask DisposeAsync()
        {
            Services.GetRequiredService<IHostApplicationLifetime>().StopApplication();
            return ValueTask.CompletedTask;
        }
    }
}
