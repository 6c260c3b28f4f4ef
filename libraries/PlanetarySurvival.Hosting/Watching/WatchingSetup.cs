using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using PlanetarySurvival.Hosting.Launch;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Hosting.Watching;

internal static class WatchingSetup
{
    /// <summary>Keeps log files, reports the death of game servers to the coordinators (rule L5 of the leases), and adds the dashboard's commands.</summary>
    public static void AddWatching(
        this IDistributedApplicationBuilder builder,
        IReadOnlyList<IResourceBuilder<ProjectResource>> coordinators,
        IReadOnlyList<IResourceBuilder<ProjectResource>> gameServers,
        IResourceBuilder<ParameterResource> meshSecret)
    {
        var addresses = coordinators.Select(c => c.GetEndpoint("grpc")).ToList();
        builder.Services.AddEarlyService<LogFiles>();
        builder.Services.AddEarlyService<Incarnations>();
        builder.Services.AddEarlyService(services => ActivatorUtilities.CreateInstance<ExitReporter>(services, addresses, meshSecret.Resource));

        var calls = new CoordinatorCalls([.. coordinators.Select(c => c.GetEndpoint("http"))], meshSecret.Resource);
        builder.Services.AddSingleton(calls);
        builder.Services.AddEarlyService(services =>
            ActivatorUtilities.CreateInstance<DrainCommands>(services, calls, gameServers.Select(server => server.Resource).ToList()));

        // Aspire evaluates the environment anew for each start.
        foreach (var server in gameServers)
            DrainCommands.AddTo(server.WithEnvironment(Incarnations.Variable, () => Guid.NewGuid().ToString()), calls);
        foreach (var server in gameServers)
            server.WithEnvironment("Mesh__TrailFolder", Incarnations.TrailFolder).WithKill();
    }

    /// <summary>Lets a service drain and save at a stop even on a system without signals.</summary>
    public static IResourceBuilder<ProjectResource> WithStopRequest(this IResourceBuilder<ProjectResource> service, LocalLaunch launch)
    {
        if (!HostPlatform.IsPosix && !launch.Publishes)
            StopRequest.AddTo(service, launch.DataFolder);
        return service;
    }

    /// <summary>Restarts what crashes and stops gracefully: one resource by the dashboard, and at the end all of them in order.</summary>
    public static void AddSupervision(this IDistributedApplicationBuilder builder, PlanetaryMeshResource mesh)
    {
        // The default of 30 s could end during the ordered stop, and leave no time to clean up after it.
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = TimeSpan.FromMinutes(3));

        // Without a dashboard, as in tests, Aspire would take a resource that has ended for one that never comes back.
        if (mesh.Launch.Settings.IsStandalone)
        {
            builder.Services.Configure<ResourceNotificationServiceOptions>(
                waits => waits.DefaultWaitBehavior = WaitBehavior.WaitOnResourceUnavailable);
        }

        builder.Services.AddSingleton(services => ActivatorUtilities.CreateInstance<GracefulStop>(services, TimeProvider.System));
        builder.Services.AddEarlyService<Watcher>();
        builder.Services.AddEarlyService<EngineWatch>();
        builder.Services.AddEarlyService(services => ActivatorUtilities.CreateInstance<OrderedStop>(services, mesh));
        builder.Eventing.Subscribe<BeforeResourceStartedEvent>((starting, _) =>
        {
            if (mesh.Launch.Supervises(starting.Resource))
                GracefulStop.WrapCommands(starting.Resource);
            return Task.CompletedTask;
        });
    }
}
