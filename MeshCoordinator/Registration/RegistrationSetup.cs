using System.Diagnostics.Metrics;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Leadership;
using PlanetarySurvival.MeshCoordinator.Telemetry;
using PlanetarySurvival.MeshCoordinator.Voting;

namespace PlanetarySurvival.MeshCoordinator.Registration;

internal static class RegistrationSetup
{
    /// <summary>The front of the coordinator: gRPC, readiness and metrics.</summary>
    public static void AddRegistration(this IHostApplicationBuilder builder)
    {
        builder.Services.AddOptions<CoordinatorOptions>().BindConfiguration(CoordinatorOptions.Section).ValidateDataAnnotations().ValidateOnStart();
        builder.Services.AddGrpc(grpc => grpc.MaxReceiveMessageSize = RequestBytesMax);
        builder.Services.AddSingleton<Leaderships>();
        builder.Services.AddSingleton<MeshMapView>();
        builder.Services.AddSingleton<MeshMetrics>();
        builder.Services.AddHealthChecks().AddCheck<MeshHealthCheck>("mesh");
    }

    public static void MapRegistration(this WebApplication app)
    {
        // Made here, so that its gauges exist from the start.
        app.Services.GetRequiredService<MeshMetrics>();

        var desk = app.Services.GetRequiredService<LeaderDesk>();
        var meter = app.Services.GetRequiredService<IMeterFactory>().Create(MeshMetrics.MeterName);
        meter.CreateObservableGauge(
            "clock_offset_seconds",
            () => desk.MeshTime() is not 0 and var agreed ? (DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() - agreed) / 1000.0 : 0,
            description: "How far this machine's clock is ahead of the mesh's time.");

        var standby = app.Services.GetRequiredService<Standby>();
        meter.CreateObservableGauge("coordinator_standby", () => standby.IsStandingBy ? 1 : 0, description: "1 in a standby cluster.");
        meter.CreateObservableGauge(
            "coordinator_active_mesh_silent_seconds", () => standby.IsStandingBy ? standby.Silence.TotalSeconds : 0,
            description: "In a standby cluster: for how long the leader of the active mesh has not written to the database.");

        // Whoever follows notes what changes, too: when it leads, a thousand servers need not be told everything at once.
        var (log, maps) = (app.Services.GetRequiredService<IMeshLog>(), app.Services.GetRequiredService<MeshMapView>());
        log.Changed += () => maps.Note(log.Applied);
        app.MapGrpcService<MeshCoordinatorService>();
    }

    /// <summary>A heartbeat that holds, expects and wants every region of the largest map fits.</summary>
    public const int RequestBytesMax = 4 * 1024 * 1024;
}
