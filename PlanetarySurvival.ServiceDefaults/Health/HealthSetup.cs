using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>Liveness and readiness. Checks without the tag "live" are readiness only.</summary>
internal static class HealthSetup
{
    public const string LivePath = "/health";
    public const string ReadyPath = "/ready";

    /// <summary>For a pod's probe: the pods of a standby cluster must count as ready, or they could not be updated.</summary>
    public const string ReadyOrStandbyPath = "/ready-or-standby";

    /// <summary>The check that fails in a standby cluster.</summary>
    public const string ActiveCheck = "active";

    private const string LiveTag = "live";

    private static readonly TimeSpan BetweenChecks = TimeSpan.FromSeconds(5);

    public static void AddHealth(this IHostApplicationBuilder builder)
    {
        builder.Services.AddHealthChecks().AddCheck("self", () => HealthCheckResult.Healthy(), [LiveTag]).AddCheck<StartedHealthCheck>("started");
        builder.Services.AddSingleton<HealthMetrics>();
        builder.Services.AddSingleton<IHealthCheckPublisher>(services => services.GetRequiredService<HealthMetrics>());
        builder.Services.Configure<HealthCheckPublisherOptions>(options =>
        {
            options.Period = BetweenChecks;
            options.Predicate = IsAboutProcess;
        });
    }

    public static void MapHealth(this WebApplication app)
    {
        app.MapHealthChecks(LivePath, new() { Predicate = check => check.Tags.Contains(LiveTag), ResponseWriter = WriteAsync })
            .AllowAnonymous().DisableHttpMetrics();
        app.MapHealthChecks(ReadyPath, new() { ResponseWriter = WriteAsync }).AllowAnonymous().DisableHttpMetrics();
        app.MapHealthChecks(ReadyOrStandbyPath, new() { Predicate = IsAboutProcess, ResponseWriter = WriteAsync })
            .AllowAnonymous().DisableHttpMetrics();
    }

    private static bool IsAboutProcess(HealthCheckRegistration check) => check.Name != ActiveCheck;

    // Names and states only: a description may name hosts, and anyone may ask.
    private static Task WriteAsync(HttpContext context, HealthReport report)
    {
        var text = new StringBuilder().Append(report.Status).Append('\n');
        foreach (var (name, entry) in report.Entries)
            text.Append(name).Append(": ").Append(entry.Status).Append('\n');

        context.Response.ContentType = "text/plain; charset=utf-8";
        return context.Response.WriteAsync(text.ToString());
    }
}
