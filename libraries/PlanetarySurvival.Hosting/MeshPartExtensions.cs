using Microsoft.Extensions.DependencyInjection;
using PlanetarySurvival.Hosting.Cache;
using PlanetarySurvival.Hosting.Coordinators;
using PlanetarySurvival.Hosting.Database;
using PlanetarySurvival.Hosting.GameServers;
using PlanetarySurvival.Hosting.Gateways;
using PlanetarySurvival.Hosting.Launch;
using PlanetarySurvival.Hosting.Monitoring;
using PlanetarySurvival.Hosting.Playing;
using PlanetarySurvival.Hosting.Reloading;
using PlanetarySurvival.Hosting.Screens;
using PlanetarySurvival.Hosting.Secrets;
using PlanetarySurvival.Hosting.Watching;

namespace Aspire.Hosting;

/// <summary>
/// The parts of a mesh. Any resource with a connection string can be its database or its cache. A project's path starts at the AppHost's folder, and
/// the AppHost must reference that project, so that it is built.
/// </summary>
public static class MeshPartExtensions
{
    /// <summary>Adds <c>world</c>: what <c>ConnectionStrings:world</c> names, else CockroachDB in a container, else PostgreSQL.</summary>
    public static IResourceBuilder<IResourceWithConnectionString> AddDatabase(this IResourceBuilder<PlanetaryMeshResource> mesh) =>
        mesh.AddConfigured("world") ?? mesh.ApplicationBuilder.AddWorldDatabase(mesh.NamePart("world"), mesh.Resource.Launch);

    /// <summary>Adds <c>cache</c>: what <c>ConnectionStrings:cache</c> names, else Redis, else an embedded Garnet.</summary>
    public static IResourceBuilder<IResourceWithConnectionString> AddCache(this IResourceBuilder<PlanetaryMeshResource> mesh) =>
        mesh.AddConfigured("cache") ?? mesh.ApplicationBuilder.AddCache(mesh.NamePart("cache"), mesh.Resource.Launch);

    /// <summary>Adds <c>mesh-coordinator-N</c>, the Raft group that assigns regions and fails them over.</summary>
    /// <remarks><c>projectPath</c> is the project file of the program that calls <c>CoordinatorHost.RunAsync</c>.</remarks>
    public static IReadOnlyList<IResourceBuilder<ProjectResource>> AddCoordinators(
        this IResourceBuilder<PlanetaryMeshResource> mesh, string projectPath, IResourceBuilder<IResourceWithConnectionString> database)
    {
        var (builder, launch) = (mesh.ApplicationBuilder, mesh.Resource.Launch);
        if (!launch.Publishes && !launch.IsPart(database.Resource))
            launch.External = ExternalWorld.AddTo(builder, launch, database.Resource);

        return mesh.Resource.Coordinators = builder.AddCoordinators(
            "mesh-coordinator", new BuiltProject(builder, projectPath), launch.Coordinators, launch, coordinator => coordinator
                .WithDatabase(database, mesh.Resource)
                .WithMeshSecret(mesh.Resource.MeshSecret)
                .WithKill()
                .WithStopRequest(launch));
    }

    /// <summary>The same for a class in <c>Projects</c>, which Aspire generates for a project reference.</summary>
    public static IReadOnlyList<IResourceBuilder<ProjectResource>> AddCoordinators<TProject>(
        this IResourceBuilder<PlanetaryMeshResource> mesh, IResourceBuilder<IResourceWithConnectionString> database)
        where TProject : IProjectMetadata, new() => mesh.AddCoordinators(new TProject().ProjectPath, database);

    /// <summary>Adds <c>game-server-N</c>, which simulate the regions.</summary>
    /// <remarks><c>projectPath</c> is the project file of the program that calls <c>GameServerHost.RunAsync</c>.</remarks>
    public static IReadOnlyList<IResourceBuilder<ProjectResource>> AddGameServers(
        this IResourceBuilder<PlanetaryMeshResource> mesh, string projectPath, IReadOnlyList<IResourceBuilder<ProjectResource>> coordinators,
        IResourceBuilder<IResourceWithConnectionString> database, IResourceBuilder<IResourceWithConnectionString> cache)
    {
        var (builder, launch) = (mesh.ApplicationBuilder, mesh.Resource.Launch);

        // Nothing waits for the coordinators: programs find the leader by themselves, and must be able to restart while one is down.
        var servers = builder.AddGameServers("game-server", new BuiltProject(builder, projectPath), launch.GameServers, launch, server => mesh.WaitFor(server
            .WithDatabase(database, mesh.Resource)
            .WithStore("cache", cache, mesh.Resource.KnownCache ??= cache)
            .WithCoordinators(launch.Listed(coordinators))
            .WithGossip(launch.Listed(coordinators))
            .WithMeshSecret(mesh.Resource.MeshSecret)
            .WithTicketSecret(mesh.Resource.TicketSecret)
            .WithStopRequest(launch)));
        if (!launch.Publishes)
        {
            builder.AddWatching(coordinators, servers, mesh.Resource.MeshSecret);
            var resources = servers.Select(server => server.Resource).ToList();
            builder.Services.AddEarlyService(services => ActivatorUtilities.CreateInstance<GameNotices>(services, resources));
        }

        return mesh.Resource.GameServers = servers;
    }

    /// <summary>The same for a class in <c>Projects</c>, which Aspire generates for a project reference.</summary>
    public static IReadOnlyList<IResourceBuilder<ProjectResource>> AddGameServers<TProject>(
        this IResourceBuilder<PlanetaryMeshResource> mesh, IReadOnlyList<IResourceBuilder<ProjectResource>> coordinators,
        IResourceBuilder<IResourceWithConnectionString> database, IResourceBuilder<IResourceWithConnectionString> cache)
        where TProject : IProjectMetadata, new() => mesh.AddGameServers(new TProject().ProjectPath, coordinators, database, cache);

    /// <summary>Adds <c>gateway</c>, which serves accounts, the HTTP API and the UDP relay.</summary>
    /// <remarks><c>projectPath</c> is the project file of the program that calls <c>GatewayHost.RunAsync</c>.</remarks>
    public static IResourceBuilder<ProjectResource> AddGateway(
        this IResourceBuilder<PlanetaryMeshResource> mesh, string projectPath, IReadOnlyList<IResourceBuilder<ProjectResource>> coordinators,
        IResourceBuilder<IResourceWithConnectionString> database, IResourceBuilder<IResourceWithConnectionString> cache)
    {
        var (builder, launch) = (mesh.ApplicationBuilder, mesh.Resource.Launch);
        var gateway = builder.AddGateway(mesh.NamePart("gateway"), new BuiltProject(builder, projectPath), launch)
            .WithDatabase(database, mesh.Resource)
            .WithStore("cache", cache, mesh.Resource.KnownCache ??= cache)
            .WithCoordinators(launch.Listed(coordinators))
            .WithCoordinatorHttp(launch.Listed(coordinators))
            .WithMeshSecret(mesh.Resource.MeshSecret)
            .WithTicketSecret(mesh.Resource.TicketSecret)
            .WithAccountKeys(mesh.Resource.AccountKeys)
            .WithStopRequest(launch);
        mesh.WaitFor(gateway);
        if (!launch.Publishes)
            builder.AddRunFile(launch, gateway, database, cache, mesh.Resource.MeshSecret, mesh.Resource.AccountKeys);
        return mesh.Resource.Gateway = gateway;
    }

    /// <summary>The same for a class in <c>Projects</c>, which Aspire generates for a project reference.</summary>
    public static IResourceBuilder<ProjectResource> AddGateway<TProject>(
        this IResourceBuilder<PlanetaryMeshResource> mesh, IReadOnlyList<IResourceBuilder<ProjectResource>> coordinators,
        IResourceBuilder<IResourceWithConnectionString> database, IResourceBuilder<IResourceWithConnectionString> cache)
        where TProject : IProjectMetadata, new() => mesh.AddGateway(new TProject().ProjectPath, coordinators, database, cache);

    /// <summary>Adds Prometheus, Alertmanager and Grafana, unless <c>MeshHost:Monitoring</c> is false. The chart always has them.</summary>
    public static IResourceBuilder<PlanetaryMeshResource> WithMonitoring(this IResourceBuilder<PlanetaryMeshResource> mesh)
    {
        var parts = mesh.Resource;
        mesh.ApplicationBuilder.AddMonitoring(parts.Coordinators, parts.GameServers, parts.Gateway, parts.Launch);
        return mesh;
    }

    /// <summary>Adds <c>play</c>, which shows the game in a browser. It is not published.</summary>
    /// <remarks><c>projectPath</c> is the project file of the program that calls <c>PlayHost.RunAsync</c>.</remarks>
    public static IResourceBuilder<PlanetaryMeshResource> WithPlay(this IResourceBuilder<PlanetaryMeshResource> mesh, string projectPath)
    {
        var project = new BuiltProject(mesh.ApplicationBuilder, projectPath);
        if (!mesh.Resource.Launch.Publishes)
            mesh.ApplicationBuilder.AddPlay(project, mesh.Resource);
        return mesh;
    }

    /// <summary>The same for a class in <c>Projects</c>, which Aspire generates for a project reference.</summary>
    public static IResourceBuilder<PlanetaryMeshResource> WithPlay<TProject>(this IResourceBuilder<PlanetaryMeshResource> mesh)
        where TProject : IProjectMetadata, new() => mesh.WithPlay(new TProject().ProjectPath);

    /// <summary>
    /// Rebuilds the game server when a file of its project or of a referenced one is saved, and replaces the running servers while players
    /// stay connected. It does nothing in a test, under an IDE's debugger, or if <c>MeshHost:Reload</c> is false.
    /// </summary>
    public static IResourceBuilder<PlanetaryMeshResource> WithReload(this IResourceBuilder<PlanetaryMeshResource> mesh)
    {
        mesh.ApplicationBuilder.AddReload(mesh.Resource);
        return mesh;
    }

    // The chart lists as many coordinators as it is installed with.
    private static IReadOnlyList<IResourceBuilder<ProjectResource>> Listed(
        this LocalLaunch launch, IReadOnlyList<IResourceBuilder<ProjectResource>> all) => launch.IsForKubernetes ? [] : all;

    private static string NamePart(this IResourceBuilder<PlanetaryMeshResource> mesh, string name) =>
        mesh.Resource.Launch.NamePart(mesh.ApplicationBuilder, name);

    private static IResourceBuilder<IResourceWithConnectionString>? AddConfigured(
        this IResourceBuilder<PlanetaryMeshResource> mesh, string name)
    {
        var (builder, launch, key) = (mesh.ApplicationBuilder, mesh.Resource.Launch, $"ConnectionStrings:{name}");
        if (builder.Resources.Any(other => other.Name.Equals(name, StringComparison.OrdinalIgnoreCase)))
            return null;

        // A deployment must not change its database because a setting was there one day and forgotten the next.
        if (launch.Publishes && launch.Settings.ReadExplicit(key) is not null)
        {
            throw new DistributedApplicationException(
                $"{key} applies only to a local run. To publish with it, give the mesh builder.AddConnectionString(\"{name}\").");
        }

        return launch.Publishes || string.IsNullOrWhiteSpace(launch.Settings.Read(key)) ? null : builder.AddConnectionString(name);
    }

    private static IResourceBuilder<ProjectResource> WithDatabase(
        this IResourceBuilder<ProjectResource> program, IResourceBuilder<IResourceWithConnectionString> store, PlanetaryMeshResource mesh)
    {
        program.WithStore("world", store, mesh.KnownDatabase ??= store);
        return mesh.Launch.External is { } external
            ? program.WithEnvironment(start => start.EnvironmentVariables["ConnectionStrings__world"] = external.ConnectionString)
            : program;
    }

    private static IResourceBuilder<ProjectResource> WithStore(
        this IResourceBuilder<ProjectResource> program, string name, IResourceBuilder<IResourceWithConnectionString> store,
        IResourceBuilder<IResourceWithConnectionString> ofMesh) => store.Resource == ofMesh.Resource
        ? program.WithEnvironment($"ConnectionStrings__{name}", store).WaitFor(store)
        : throw new DistributedApplicationException(
            $"'{program.Resource.Name}' was given '{store.Resource.Name}', but the rest of the mesh uses '{ofMesh.Resource.Name}'.");
}
