using System.Text.Json.Serialization;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.GameServer.Telemetry;

/// <summary>Adds metrics and the HTTP API, which <c>/openapi/v1.json</c> describes.</summary>
internal static class TelemetrySetup
{
    public static WebApplicationBuilder AddTelemetry(this WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton(services => ActivatorUtilities.CreateInstance<MeshClock>(services, TimeProvider.System));
        builder.Services.AddSingleton<TimeProvider>(services => services.GetRequiredService<MeshClock>());
        builder.Services.AddSingleton<ProcessLoad>();
        builder.Services.AddSingleton<ServerMetrics>();
        builder.Services.AddSingleton<ServerGauges>();
        builder.Services.AddSingleton<ServerReporter>();
        builder.Services.AddSingleton<JoinTraces>();
        builder.Services.AddSingleton<RegionTraces>();
        builder.Services.AddSingleton<TransferTraces>();
        builder.Services.AddSingleton<Chronicle>();
        builder.Services.AddHostedService(services => services.GetRequiredService<Chronicle>());
        builder.Services.AddHostedService<ClosureLog>();
        builder.Services.AddHttpContextAccessor();
        builder.Services.ConfigureHttpJsonOptions(json => json.SerializerOptions.NumberHandling = JsonNumberHandling.Strict);
        builder.Services.AddOpenApi(document => document.Introduce(
            "game server API", "Status of one game server. Its HTTP port needs no authentication; through the gateway, an API key is required."));
        return builder;
    }

    public static WebApplication MapTelemetry(this WebApplication app)
    {
        // Nobody asks for the gauges; they exist to be read.
        app.Services.GetRequiredService<ServerGauges>();
        app.MapOpenApi();
        app.MapGet("/v1/server", (ServerReporter reporter) => reporter.Report()).WithSummary("Get this server's status and regions");
        app.MapGet("/v1/players", (ServerReporter reporter) => reporter.Players()).WithSummary("List the players that this server simulates");
        return app;
    }
}
