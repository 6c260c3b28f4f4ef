using System.Globalization;
using PlanetarySurvival.Hosting.Deployments;
using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.Hosting.GameServers;

internal static class GameServerSetup
{
    private const int LiteNetLibOffset = 3;
    private const int GamePort = 7777;
    private const int QueryPort = 7778;
    private const int GossipPort = 7779;
    private const int HttpPort = 8180;
    private const int TelemetryPort = 8181;
    private const int GrpcPort = 9190;
    private const int PortStep = 10;

    // The fixed ports of a deployment, where each pod has its own address.
    private const int DeployedGossipPort = 7946;
    private const int DeployedHttpPort = 8080;
    private const int DeployedTelemetryPort = 8081;
    private const int DeployedGrpcPort = 9090;
    private const string DeployedFolder = "/data";

    // To hand its players over and to save, which takes seconds; it tries for a minute.
    private const int SecondsToEnd = 300;

    /// <summary>
    /// Adds game servers. Run here, each is a resource of its own name with ports of its own, since clients address each individually; deployed,
    /// they are one resource with replicas, whose pods have names and addresses of their own.
    /// </summary>
    public static IReadOnlyList<IResourceBuilder<ProjectResource>> AddGameServers(
        this IDistributedApplicationBuilder builder, string name, BuiltProject project, int count, LocalLaunch launch,
        Action<IResourceBuilder<ProjectResource>> configure)
    {
        List<IResourceBuilder<ProjectResource>> servers = launch.Publishes
            ? [builder.AddGameServer(name, project, 0, launch).WithReplicas(count).OnKubernetes(name, Shape)]
            : [.. Enumerable.Range(0, count).Select(i => builder.AddGameServer($"{name}-{i}", project, i, launch))];

        // A deployed world runs the game only when an operator activates it.
        if (!launch.Publishes && builder.Configuration["Game:ActivateInNewWorld"] is null)
            servers.ForEach(server => server.WithEnvironment("Game__ActivateInNewWorld", "true"));

        servers.ForEach(configure);
        return servers;
    }

    /// <summary>Tells a game server or the gateway where game servers listen for LiteNetLib clients.</summary>
    public static IResourceBuilder<ProjectResource> WithLiteNetLibOffset(this IResourceBuilder<ProjectResource> program) =>
        program.WithEnvironment("Endpoints__LiteNetLibOffset", LiteNetLibOffset.ToString(CultureInfo.InvariantCulture));

    private static IResourceBuilder<ProjectResource> AddGameServer(
        this IDistributedApplicationBuilder builder, string name, BuiltProject project, int i, LocalLaunch launch) =>
        builder.AddProgram(launch.NamePart(builder, name), project)
            .WithGamePorts(launch.Publishes ? GamePort : launch.Ports.TakePair(name, "game", "litenetlib", GamePort + PortStep * i, LiteNetLibOffset), launch)
            .WithTcp(launch.Port(name, "query", QueryPort + PortStep * i, QueryPort), "query", "Endpoints__Query")
            .WithUdp(launch.Port(name, "gossip", GossipPort + PortStep * i, DeployedGossipPort), "gossip", "Endpoints__Gossip")
            .WithHttp(launch.Port(name, "http", HttpPort + PortStep * i, DeployedHttpPort))
            .WithHttp(launch.Port(name, "telemetry", TelemetryPort + PortStep * i, DeployedTelemetryPort), "telemetry", "Endpoints__Telemetry")
            .WithGrpc(launch.Port(name, "grpc", GrpcPort + PortStep * i, DeployedGrpcPort))
            .WithEnvironment(start => start.EnvironmentVariables["Journal__Folder"] =
                launch.Publishes ? DeployedFolder + "/journal" : launch.StateFolderOf(Path.Combine(name, "journal")))
            .WithProbes()
            .WithLink("Status", "/v1/server")
            .WithLink("Metrics", "/metrics", "telemetry");

    private static IResourceBuilder<ProjectResource> WithGamePorts(this IResourceBuilder<ProjectResource> server, int port, LocalLaunch launch)
    {
        server.WithUdp(port, "game", "Endpoints__Game").WithLiteNetLibOffset();

        // A container app may have six ports, so the manifest omits the seventh. The server listens on it anyway, and relays use the pod's address.
        return launch.Publishes && !launch.IsForKubernetes ? server : server.WithUdp(port + LiteNetLibOffset, "litenetlib", env: null);
    }

    private static void Shape(KubernetesResource resource)
    {
        resource.BecomeStatefulSet(DeployedFolder);
        resource.Pod.PriorityClassName = $"{Platform.Value("namespace")}-play";
        resource.Pod.TerminationGracePeriodSeconds = SecondsToEnd;

        // Helm merges ports by number, so an upgrade may not declare this one. Nothing may refer to either query port by name.
        resource.Pod.Containers.Single().Ports.Add(new() { Name = "query-udp", ContainerPort = QueryPort, Protocol = "UDP" });
        resource.Set("Mesh__DrainingMax", "00:01:00");
        resource.Set("Mesh__IncarnationFile", "/dev/termination-log");
        resource.Tell("Mesh__AdvertisedHost", "status.podIP");
        resource.Tell("Gossip__Address", "status.podIP");

        // Kubernetes copies this label from the node since 1.35. Before that it is empty, and the server reads it from its node.
        resource.Tell("Mesh__Zone", "metadata.labels['topology.kubernetes.io/zone']");
        resource.Tell("NODE", "spec.nodeName");
        resource.Set("Mesh__ZoneFromNode", "{{ if include `platform.readsNodes` . }}$(NODE){{ end }}");
    }
}
