using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace PlanetarySurvival.AppHost.Tests.Composing;

/// <summary>An ordinary AppHost, without the mesh's command line.</summary>
internal static class StudioHost
{
    public static IDistributedApplicationBuilder Create(params string[] args)
    {
        var builder = DistributedApplication.CreateBuilder(new DistributedApplicationOptions
        {
            Args = args,
            AssemblyName = typeof(Projects.Gateway).Assembly.GetName().Name,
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
        builder.AddPlanetaryMesh<Projects.GameServer, Projects.MeshCoordinator, Projects.Gateway>("mesh", database, cache);

#pragma warning disable CS0618 // Existing AppHosts add their services this way.
    public static IResourceBuilder<ProjectResource> AddReferencedProject<TProject>(this IDistributedApplicationBuilder builder, string name)
        where TProject : IProjectMetadata, new() => builder.AddProject<TProject>(name);
#pragma warning restore CS0618
}
