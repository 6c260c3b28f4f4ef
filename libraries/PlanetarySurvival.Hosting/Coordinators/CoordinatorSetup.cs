using System.Globalization;
using PlanetarySurvival.Hosting.Deployments;
using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.Hosting.Coordinators;

internal static class CoordinatorSetup
{
    private const int HttpPort = 8480;
    private const int GrpcPort = 9490;
    private const int RaftPort = 7946;
    private const int PortStep = 10;

    // The fixed ports of a deployment, where each pod has its own address.
    private const int DeployedHttpPort = 8080;
    private const int DeployedGrpcPort = 9090;
    private const string DeployedFolder = "/data";

    /// <summary>
    /// Adds coordinators that know each other as members of one Raft group, in the order of their names.
    /// On Kubernetes they are one StatefulSet.
    /// </summary>
    public static IReadOnlyList<IResourceBuilder<ProjectResource>> AddCoordinators(
        this IDistributedApplicationBuilder builder, string name, BuiltProject project, int count, LocalLaunch launch,
        Action<IResourceBuilder<ProjectResource>> configure)
    {
        if (launch.IsForKubernetes)
        {
            var all = builder.AddCoordinator(name, project, 0, launch).OnKubernetes(name, Shape);
            configure(all);
            return [all];
        }

        var coordinators = Enumerable.Range(0, count).Select(j => builder.AddCoordinator($"{name}-{j}", project, j, launch)).ToList();

        foreach (var coordinator in coordinators)
        {
            coordinator.WithEnvironment("Raft__Self", coordinator.GetEndpoint("raft").NumericAddress()).WithCoordinators(coordinators).WithGossip(coordinators);

            for (var member = 0; member < coordinators.Count; member++)
                coordinator.WithEnvironment(string.Create(CultureInfo.InvariantCulture, $"Raft__Members__{member}"),
                    coordinators[member].GetEndpoint("raft").NumericAddress());

            configure(coordinator);
        }

        return coordinators;
    }

    /// <summary>Tells a program where the coordinators are.</summary>
    public static IResourceBuilder<ProjectResource> WithCoordinators(
        this IResourceBuilder<ProjectResource> program, IReadOnlyList<IResourceBuilder<ProjectResource>> coordinators)
    {
        for (var j = 0; j < coordinators.Count; j++)
            program.WithEnvironment(string.Create(CultureInfo.InvariantCulture, $"Mesh__Coordinators__{j}"), coordinators[j].GetEndpoint("grpc").NumericUrl());

        return program;
    }

    /// <summary>Tells a program with whom to gossip at first.</summary>
    public static IResourceBuilder<ProjectResource> WithGossip(
        this IResourceBuilder<ProjectResource> program, IReadOnlyList<IResourceBuilder<ProjectResource>> coordinators)
    {
        for (var j = 0; j < coordinators.Count; j++)
            program.WithEnvironment(string.Create(CultureInfo.InvariantCulture, $"Gossip__Seeds__{j}"), coordinators[j].GetEndpoint("gossip").NumericAddress());

        return program;
    }

    /// <summary>Tells the gateway where the coordinators' HTTP is.</summary>
    public static IResourceBuilder<ProjectResource> WithCoordinatorHttp(
        this IResourceBuilder<ProjectResource> gateway, IReadOnlyList<IResourceBuilder<ProjectResource>> coordinators)
    {
        for (var j = 0; j < coordinators.Count; j++)
            gateway.WithEnvironment(string.Create(CultureInfo.InvariantCulture, $"Mesh__CoordinatorHttp__{j}"),
                coordinators[j].GetEndpoint("http").NumericUrl());

        return gateway;
    }

    private static IResourceBuilder<ProjectResource> AddCoordinator(
        this IDistributedApplicationBuilder builder, string name, BuiltProject project, int j, LocalLaunch launch)
    {
        // One number for both: Raft speaks TCP, gossip UDP.
        var meshPort = launch.Port(name, "raft", RaftPort + PortStep * j, RaftPort);
        return builder.AddProgram(launch.NamePart(builder, name), project)
            .WithHttp(launch.Port(name, "http", HttpPort + PortStep * j, DeployedHttpPort))
            .WithGrpc(launch.Port(name, "grpc", GrpcPort + PortStep * j, DeployedGrpcPort))
            .WithTcp(meshPort, "raft")
            .WithUdp(meshPort, "gossip", "Endpoints__Gossip")
            .WithProbes()
            .WithLink("Region map", "/v1/mesh/map")
            .WithLink("Metrics", "/metrics")
            .WithEnvironment(start => start.EnvironmentVariables["Raft__DataFolder"] =
                launch.Publishes ? DeployedFolder + "/raft" : launch.StateFolderOf(name));
    }

    /// <summary>Each keeps its name, its address and its log, wherever its pod goes.</summary>
    private static void Shape(KubernetesResource resource)
    {
        resource.BecomeStatefulSet(DeployedFolder);
        resource.AlsoKnownAs(resource.Name, "http", "grpc");
        resource.Set("Raft__Self", $"$(Mesh__Name)-service:{RaftPort}");
        resource.Tell("Gossip__Address", "status.podIP");
        resource.Tell("Cluster__Namespace", "metadata.namespace");
        resource.Set("Cluster__ServersMin", Platform.Value("scaling", "game-server", "min"));
    }
}
