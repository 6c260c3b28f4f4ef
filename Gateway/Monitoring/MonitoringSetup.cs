using Microsoft.Extensions.Options;
using PlanetarySurvival.Gateway.Admission;
using Yarp.ReverseProxy.Configuration;

namespace PlanetarySurvival.Gateway.Monitoring;

/// <summary><c>/grafana/…</c> and <c>/prometheus/…</c> for whoever has an API key. What somebody may do there is up to them.</summary>
internal static class MonitoringSetup
{
    public static void AddMonitoring(this WebApplicationBuilder builder)
    {
        builder.Services.AddOptions<MonitoringOptions>().BindConfiguration(MonitoringOptions.Section).ValidateDataAnnotations().ValidateOnStart();
        builder.Services.AddSingleton<AlertReader>();
        builder.Services.AddSingleton<IProxyConfigProvider>(services =>
        {
            var addresses = services.GetRequiredService<IOptions<MonitoringOptions>>().Value;
            (string Path, string? Address)[] programs = [(MonitoringPaths.Grafana, addresses.Grafana), (MonitoringPaths.Prometheus, addresses.Prometheus)];
            var known = programs.Where(program => !string.IsNullOrEmpty(program.Address)).ToArray();
            return new InMemoryConfigProvider(
                [.. known.Select(program => Route(program.Path))], [.. known.Select(program => Cluster(program.Path, program.Address!))]);
        });
    }

    public static void MapMonitoring(this WebApplication app) =>
        app.MapGet("/v1/alerts", ShowAlertsAsync).RequireAuthorization(AdmissionSetup.LocalDevelopmentOrKey)
            .WithSummary("List the firing alerts, most severe first").Produces<IReadOnlyList<Alert>>()
            .ProducesProblem(StatusCodes.Status404NotFound).ProducesProblem(StatusCodes.Status503ServiceUnavailable);

    private static async Task<IResult> ShowAlertsAsync(HttpContext context, AlertReader alerts) =>
        !alerts.IsThere ? Problems.Of(StatusCodes.Status404NotFound, "No Alertmanager is configured (Monitoring:AlertManager).")
        : await alerts.ReadAsync(context.RequestAborted) is { } firing ? Results.Json(firing)
        : Problems.ComeBack(context, "Alertmanager is unavailable.", seconds: 5);

    // Grafana compares the host with that of the page that asks. Their pages need scripts and styles, so they get another policy, beside their own.
    private static RouteConfig Route(string path) => new()
    {
        RouteId = path,
        ClusterId = path,
        Match = new RouteMatch { Path = path + "/{**rest}" },
        AuthorizationPolicy = AdmissionSetup.LocalDevelopmentOrKey,
        Transforms =
        [
            new Dictionary<string, string> { ["RequestHeaderOriginalHost"] = "true" },
            new Dictionary<string, string> { ["RequestHeaderRemove"] = "Authorization" },
            new Dictionary<string, string>
            {
                ["ResponseHeader"] = "Content-Security-Policy", ["Append"] = "base-uri 'self'; object-src 'none'; frame-ancestors 'self'", ["When"] = "Always",
            },
        ],
    };

    private static ClusterConfig Cluster(string path, string address) => new()
    {
        ClusterId = path,
        Destinations = new Dictionary<string, DestinationConfig> { [path] = new() { Address = address } },
    };
}
