using Microsoft.Extensions.DependencyInjection;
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

        // Aspire evaluates the environment anew for each start.
        var drain = new DrainCommands([.. coordinators.Select(c => c.GetEndpoint("http"))], meshSecret.Resource);
        foreach (var server in gameServers)
            drain.AddTo(server.WithEnvironment(Incarnations.Variable, () => Guid.NewGuid().ToString()));

        foreach (var program in coordinators.Concat(gameServers))
            program.WithKill();
    }

    /// <summary>Lets the services drain and save at a stop even on a system without signals.</summary>
    public static void AddStopRequests(this LocalLaunch launch, IEnumerable<IResourceBuilder<ProjectResource>> services)
    {
        if (HostPlatform.IsPosix)
            return;

        foreach (var service in services)
            StopRequest.AddTo(service, launch.DataFolder);
    }

    /// <summary>Restarts what crashes and stops gracefully: one resource by the dashboard, and at the end these stages in order, then all the rest.</summary>
    public static void AddSupervision(this IDistributedApplicationBuilder builder, IEnumerable<IResourceBuilder<IResource>>[] stopOrder)
    {
        List<List<IResource>> stages = [.. stopOrder.Select(stage => stage.Select(one => one.Resource).ToList())];

        // Without a dashboard, as in tests, Aspire would take a resource that has ended for one that never comes back.
        builder.Services.Configure<ResourceNotificationServiceOptions>(waits => waits.DefaultWaitBehavior = WaitBehavior.WaitOnResourceUnavailable);
        builder.Services.AddSingleton<GracefulStop>();
        builder.Services.AddEarlyService<Watcher>();
        builder.Services.AddEarlyService<EngineWatch>();
        builder.Services.AddEarlyService(services => ActivatorUtilities.CreateInstance<OrderedStop>(services, stages));
        builder.Eventing.Subscribe<BeforeResourceStartedEvent>((starting, _) =>
        {
            GracefulStop.WrapCommands(starting.Resource);
            return Task.CompletedTask;
        });
    }
}
