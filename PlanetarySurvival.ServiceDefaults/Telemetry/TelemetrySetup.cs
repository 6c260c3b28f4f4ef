using System.Diagnostics;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using OpenTelemetry;
using OpenTelemetry.Exporter;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>Logs, metrics and traces to OpenTelemetry. Meters and sources of ours begin with <c>PlanetarySurvival</c>.</summary>
internal static class TelemetrySetup
{
    private const string OursPattern = "PlanetarySurvival*";
    private const string MetricsPath = "/metrics";

    public static void AddTelemetry(this IHostApplicationBuilder builder)
    {
        builder.Logging.AddOpenTelemetry(logging =>
        {
            logging.IncludeFormattedMessage = true;
            logging.IncludeScopes = true;
        });

        builder.Services.AddSingleton<SharedTraces>();
        var telemetry = builder.Services.AddOpenTelemetry()
            .ConfigureResource(resource => Name(resource, builder))
            .WithMetrics(metrics => metrics
                .AddMeter(OursPattern)
                .AddAspNetCoreInstrumentation()
                .AddHttpClientInstrumentation()
                .AddRuntimeInstrumentation()
                .AddView(PlatformMetrics.View)
                .AddPrometheusExporter(prometheus =>
                {
                    // Metric names such as authority_transfer_count are a released interface: no suffix may be added to them.
                    prometheus.TranslationStrategy = PrometheusAspNetCoreTranslationStrategy.UnderscoreEscapingWithoutSuffixes;
                    prometheus.ScopeInfoEnabled = false;
                    prometheus.TargetInfoEnabled = false;
                }))
            .WithTracing(tracing => tracing
                .AddSource(OursPattern)
                .AddSource(builder.Environment.ApplicationName)
                .AddAspNetCoreInstrumentation(options => options.Filter = context => IsWorthATrace(context.Request))
                .AddHttpClientInstrumentation()
                .AddProcessor(new CallSpanFilter()));

        if (!string.IsNullOrWhiteSpace(builder.Configuration["OTEL_EXPORTER_OTLP_ENDPOINT"]))
            telemetry.UseOtlpExporter();
    }

    public static void UseMetrics(this WebApplication app)
    {
        var endpoints = app.Services.GetRequiredService<IOptions<EndpointOptions>>().Value;
        var port = endpoints.Telemetry ?? endpoints.Http;

        // Prometheus would rather have OpenMetrics, and then refuses all of it: there, what has an exemplar must end with _total, which our names may not.
        app.Use((context, next) =>
        {
            if (context.Request.Path == MetricsPath)
                context.Request.Headers.Accept = "text/plain";
            return next(context);
        });
        app.UseOpenTelemetryPrometheusScrapingEndpoint(context =>
            context.Connection.LocalPort == port && context.Request.Path == MetricsPath);

        if (endpoints.Telemetry is { } telemetry)
        {
            app.UseWhen(context => context.Connection.LocalPort == telemetry, branch => branch.Run(context =>
            {
                context.Response.StatusCode = StatusCodes.Status404NotFound;
                return Task.CompletedTask;
            }));
        }
    }

    private static void Name(ResourceBuilder resource, IHostApplicationBuilder builder)
    {
        // OTEL_SERVICE_NAME is read by the SDK itself.
        if (string.IsNullOrEmpty(builder.Configuration["OTEL_SERVICE_NAME"]))
            resource.AddService(builder.Configuration["Mesh:Name"] ?? builder.Environment.ApplicationName, autoGenerateServiceInstanceId: false);
    }

    // Probes, scrapes and polling would drown the rest. A gRPC call (heartbeats, mostly) is traced only as part of its caller's trace.
    private static bool IsWorthATrace(HttpRequest request) => request.ContentType?.StartsWith("application/grpc", StringComparison.Ordinal) is true
        ? ActivityContext.TryParse(request.Headers.TraceParent, null, out var caller) && caller.TraceFlags.HasFlag(ActivityTraceFlags.Recorded)
        : request.Path.Value is not (MetricsPath or HealthSetup.LivePath or HealthSetup.ReadyPath or HealthSetup.ReadyOrStandbyPath or
            "/v1/mesh" or "/v1/mesh/map" or "/v1/alerts") &&
            request.Path.Value?.EndsWith("/scale", StringComparison.Ordinal) is not true;
}
