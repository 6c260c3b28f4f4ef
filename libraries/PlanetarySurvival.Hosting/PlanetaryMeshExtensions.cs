using PlanetarySurvival.Hosting.Deployments;
using PlanetarySurvival.Hosting.Launch;
using PlanetarySurvival.Hosting.Screens;
using PlanetarySurvival.Hosting.Secrets;
using PlanetarySurvival.Hosting.Watching;
using PlanetarySurvival.ServiceDefaults;

namespace Aspire.Hosting;

/// <summary>Adds a Planetary Survival mesh to an application, and connects services to it.</summary>
public static class PlanetaryMeshExtensions
{
    /// <summary>Adds a whole mesh: database, cache, coordinators, game servers, gateway and monitoring.</summary>
    /// <remarks>A path starts at the AppHost's folder. The AppHost must reference the three projects, so that they are built.</remarks>
    /// <param name="builder">The application.</param>
    /// <param name="name">The name of the mesh's resource.</param>
    /// <param name="serverPath">The project file of the program that calls <c>GameServerHost.RunAsync</c>.</param>
    /// <param name="coordinatorPath">The project file of the program that calls <c>CoordinatorHost.RunAsync</c>.</param>
    /// <param name="gatewayPath">The project file of the program that calls <c>GatewayHost.RunAsync</c>.</param>
    /// <param name="database">A PostgreSQL or CockroachDB database of your own, in place of the mesh's.</param>
    /// <param name="cache">A Redis of your own, in place of the mesh's.</param>
#pragma warning disable RS0026 // The other overload with optional parameters needs type arguments, so no call fits both.
    public static IResourceBuilder<PlanetaryMeshResource> AddPlanetaryMesh(
        this IDistributedApplicationBuilder builder, [ResourceName] string name, string serverPath, string coordinatorPath, string gatewayPath,
        IResourceBuilder<IResourceWithConnectionString>? database = null, IResourceBuilder<IResourceWithConnectionString>? cache = null)
#pragma warning restore RS0026
    {
        var mesh = builder.AddPlanetaryMesh(name);
        database ??= mesh.AddDatabase();
        cache ??= mesh.AddCache();
        var coordinators = mesh.AddCoordinators(coordinatorPath, database);
        mesh.AddGameServers(serverPath, coordinators, database, cache);
        mesh.AddGateway(gatewayPath, coordinators, database, cache);
        return mesh.WithMonitoring();
    }

    /// <summary>The same for classes in <c>Projects</c>, which Aspire generates for project references.</summary>
    public static IResourceBuilder<PlanetaryMeshResource> AddPlanetaryMesh<TServer, TCoordinator, TGateway>(
        this IDistributedApplicationBuilder builder, [ResourceName] string name,
        IResourceBuilder<IResourceWithConnectionString>? database = null, IResourceBuilder<IResourceWithConnectionString>? cache = null)
        where TServer : IProjectMetadata, new()
        where TCoordinator : IProjectMetadata, new()
        where TGateway : IProjectMetadata, new() =>
        builder.AddPlanetaryMesh(name, new TServer().ProjectPath, new TCoordinator().ProjectPath, new TGateway().ProjectPath, database, cache);

    /// <summary>Adds a mesh without parts. Add them with <see cref="MeshPartExtensions"/>.</summary>
    public static IResourceBuilder<PlanetaryMeshResource> AddPlanetaryMesh(
        this IDistributedApplicationBuilder builder, [ResourceName] string name)
    {
        if (builder.Resources.OfType<PlanetaryMeshResource>().FirstOrDefault() is { } other)
            throw new DistributedApplicationException($"An application can have only one mesh, and this one has '{other.Name}'.");

        var launch = builder.AddLaunch(name);
        if (!launch.Publishes)
            builder.AddScreens();

        var mesh = builder.AddResource(new PlanetaryMeshResource(launch)
        {
            MeshSecret = builder.AddGeneratedSecret("mesh-secret", launch, isOneLine: true),
            TicketSecret = builder.AddGeneratedSecret("ticket-secret", launch),
            AccountKeys = builder.AddGeneratedSecret("account-keys", launch),
        });

        // This throws if a part is missing.
        builder.Eventing.Subscribe<BeforeStartEvent>((_, _) => Task.FromResult(mesh.Resource.Programs));
        if (launch.IsForKubernetes)
            builder.AddCluster(mesh.Resource);
        if (!launch.Publishes)
            builder.AddSupervision(mesh.Resource);
        return mesh.ExcludeFromManifest().WithMeshState();
    }

    /// <summary>Gives all programs of the mesh a setting, such as <c>Planet:RadiusMetres</c>, locally and when published.</summary>
    public static IResourceBuilder<PlanetaryMeshResource> WithSetting(
        this IResourceBuilder<PlanetaryMeshResource> mesh, string key, string value)
    {
        if (SettingNames.Warnings([new(key.Replace("__", ":"), value)]).FirstOrDefault() is { } misspelt)
            throw new DistributedApplicationException(misspelt);

        foreach (var program in mesh.Resource.Programs)
            program.WithEnvironment(key.Replace(":", "__"), value);
        return mesh;
    }

    /// <summary>
    /// Gives a service the gateway's address and an API key of its own. For a mesh named <c>mesh</c>, they are in <c>MESH_URI</c> and
    /// <c>MESH_APIKEY</c>, and service discovery resolves <c>http://mesh</c>. A project is also published with the mesh.
    /// </summary>
    public static IResourceBuilder<T> WithReference<T>(
        this IResourceBuilder<T> service, IResourceBuilder<PlanetaryMeshResource> mesh, MeshRole role = MeshRole.Service)
        where T : IResourceWithEnvironment
    {
        var (name, gateway) = (service.Resource.Name.ToLowerInvariant(), mesh.Resource.Gateway);
        if (!mesh.Resource.Clients.Add(service.Resource))
            throw new DistributedApplicationException($"'{name}' refers to the mesh twice.");

        var key = service.ApplicationBuilder.AddGeneratedSecret($"{name}-api-key", mesh.Resource.Launch, isOneLine: true);
        gateway.WithEnvironment($"ServiceKeys__{role}__{name}", key);

        var prefix = mesh.Resource.Name.Replace('-', '_').ToUpperInvariant();
        return service
            .WithEnvironment($"services__{mesh.Resource.Name}__http__0", gateway.GetEndpoint("http"))
            .WithEnvironment($"{prefix}_URI", gateway.GetEndpoint("http"))
            .WithEnvironment($"{prefix}_APIKEY", key);
    }

    private static IResourceBuilder<PlanetaryMeshResource> WithMeshState(this IResourceBuilder<PlanetaryMeshResource> mesh) => mesh
        .WithIconName("Globe")
        .WithInitialState(new() { ResourceType = "Mesh", State = KnownResourceStates.NotStarted, Properties = [] })
        .OnInitializeResource(async (resource, start, cancellation) =>
        {
            var state = KnownResourceStates.Running;
            try
            {
                await start.Eventing.PublishAsync(new BeforeResourceStartedEvent(resource, start.Services), cancellation);
            }
            catch (DistributedApplicationException)
            {
                // Aspire has logged which part failed.
                state = KnownResourceStates.FailedToStart;
            }

            await start.Notifications.PublishUpdateAsync(resource, now => now with { State = state });
        });
}
