using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.AppHost.Tests.Composing;

/// <summary>An ordinary AppHost, without the mesh's command line.</summary>
internal static class StudioHost
{
    public const string Server = "../GameServer/GameServer.csproj";
    public const string Coordinator = "../MeshCoordinator/MeshCoordinator.csproj";
    public const string Gateway = "../Gateway/Gateway.csproj";
    public const string Play = "../samples/Play/Play.csproj";

    public static IDistributedApplicationBuilder Create(params string[] args)
    {
        var builder = DistributedApplication.CreateBuilder(new DistributedApplicationOptions
        {
            Args = args,
            AssemblyName = typeof(Projects.PlanetarySurvival_AppHost).Assembly.GetName().Name,
            DisableDashboard = true,
        });
        builder.Services.AddLogging(logging => logging.ClearProviders());

        // The mesh recognises a test by this assembly.
        GC.KeepAlive(typeof(DistributedApplicationTestingBuilder).Assembly);
        return builder;
    }

    public static IResourceBuilder<PlanetaryMeshResource> AddMesh(
        this IDistributedApplicationBuilder builder, IResourceBuilder<IResourceWithConnectionString>? database = null,
        IResourceBuilder<IResourceWithConnectionString>? cache = null) =>
        builder.AddPlanetaryMesh("mesh", Server, Coordinator, Gateway, database, cache);

    /// <summary>A service that is a <see cref="ProjectResource"/>, as in AppHosts that still call <c>AddProject</c>.</summary>
    public static IResourceBuilder<ProjectResource> AddProjectResource(this IDistributedApplicationBuilder builder, string name) =>
        new BuiltProject(builder, Play).AddTo(builder, name);
}
