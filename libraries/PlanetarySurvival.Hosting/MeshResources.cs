namespace PlanetarySurvival.Hosting;

/// <summary>The parts of the mesh that a game's AppHost can configure and refer to.</summary>
public sealed class MeshResources
{
    internal MeshResources(IResourceBuilder<PlanetaryMeshResource> mesh) => Mesh = mesh;

    /// <summary>The mesh, for <c>WithReference</c> and <c>WaitFor</c>.</summary>
    public IResourceBuilder<PlanetaryMeshResource> Mesh { get; }

    /// <summary>The application. Projects that are added to it stop before the mesh does.</summary>
    public IDistributedApplicationBuilder Builder => Gateway.ApplicationBuilder;

    /// <summary>The gateway. Clients and services use its endpoint <c>http</c>.</summary>
    public IResourceBuilder<ProjectResource> Gateway => Mesh.Resource.Gateway;

    /// <summary>The game servers: locally one resource for each, and when publishing one with replicas.</summary>
    public IReadOnlyList<IResourceBuilder<ProjectResource>> GameServers => Mesh.Resource.GameServers;

    /// <summary>The value of <c>--bots</c>, for a game that has bots.</summary>
    public int BotCount => Mesh.Resource.BotCount;
}
