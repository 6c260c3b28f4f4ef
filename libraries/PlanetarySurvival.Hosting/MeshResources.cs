using System.Diagnostics.CodeAnalysis;
using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.Hosting;

/// <summary>The parts of the mesh that a game's AppHost can configure and refer to.</summary>
[Experimental("PSGAME")]
public sealed class MeshResources
{
    internal MeshResources(LocalLaunch launch, IResourceBuilder<ProjectResource> gateway, IReadOnlyList<IResourceBuilder<ProjectResource>> gameServers)
    {
        Launch = launch;
        Gateway = gateway;
        GameServers = gameServers;
    }

    /// <summary>The application. Projects that are added to it stop before the mesh does, and are not part of the Helm chart.</summary>
    public IDistributedApplicationBuilder Builder => Gateway.ApplicationBuilder;

    /// <summary>The gateway. Clients and services use its endpoint <c>http</c>.</summary>
    public IResourceBuilder<ProjectResource> Gateway { get; }

    /// <summary>The game servers: locally one resource for each, and when publishing one with replicas.</summary>
    public IReadOnlyList<IResourceBuilder<ProjectResource>> GameServers { get; }

    /// <summary>The value of <c>--bots</c>, for a game that has bots.</summary>
    public int BotCount => Launch.Bots;

    internal LocalLaunch Launch { get; }
}
