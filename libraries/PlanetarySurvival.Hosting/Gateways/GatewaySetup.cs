using k8s.Models;
using PlanetarySurvival.Hosting.Deployments;
using PlanetarySurvival.Hosting.GameServers;
using PlanetarySurvival.Hosting.Launch;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Hosting.Gateways;

internal static class GatewaySetup
{
    private const int HttpPort = 8080;
    private const int HttpsPort = 8443;
    private const int EdgePort = 7770;
    private const int DeployedTelemetryPort = 8081;

    // The public port for players in a deployment; locally, the first game server uses it.
    private const int DeployedEdgePort = 7777;

    // As cert-manager and "kubectl create secret tls" fill it.
    private const string CertificateSecret = "gateway-tls";
    private const string CertificateFolder = "/certificate";

    // The settings of the sign-in providers, which an operator may create.
    private const string SignInSecret = "gateway-sign-in";

    // Between a pod's deletion and its SIGTERM, load balancers must notice if the node has no other gateway.
    private const int PreStopSeconds = 20;

    // After SIGTERM, four readiness probes two seconds apart must fail before kube-proxy moves the remaining UDP flows to another pod.
    // That takes about 8 s, and longer on a busy node. The gateway exits as soon as the flows have moved.
    private const int LingerSeconds = 120;
    private const int ShutdownSeconds = 10;

    /// <summary>Adds the front door.</summary>
    public static IResourceBuilder<ProjectResource> AddGateway(
        this IDistributedApplicationBuilder builder, string name, BuiltProject project, LocalLaunch launch)
    {
        var gateway = builder.AddProgram(name, project)
            .WithHttp(launch.Port(name, "http", HttpPort, HttpPort))
            .WithHttps(launch.Port(name, "https", HttpsPort, HttpsPort), "https", "Endpoints__Https")
            .WithUdp(launch.Port(name, "edge", EdgePort, DeployedEdgePort), "edge", "Endpoints__Edge")
            .WithLiteNetLibOffset()
            .WithEndpoint("http", endpoint => endpoint.IsExternal = true) // azd refuses a second external port
            .WithProbes(isFrontDoor: true)
            .OnKubernetes("gateway", Shape)
            .WithLink("Live map", "/map")
            .WithLink("API reference", "/reference")
            .WithLink("Metrics", "/metrics");

        // An ingress opens all of the HTTP port to the world.
        if (launch.IsForKubernetes)
            return gateway.WithHttp(DeployedTelemetryPort, "telemetry", "Endpoints__Telemetry");

        // Deployed, game servers have addresses of the inside. The relays' own address is known only when there is a load balancer.
        if (launch.Publishes)
            return gateway.WithEnvironment("Edge__Always", "true").WithEnvironment("Edge__Host", "");

        if (UnderTest.IsActive)
            gateway.AddTestClient();
        if (!HostPlatform.HasTls13)
            gateway.WithEnvironment("Endpoints__TlsVersionMin", "1.2");

        // The passwords of local bots are public, and hashing them at full cost would be most of the start.
        return gateway.WithEnvironment("Accounts__CheapHashPrefix", "bot-");
    }

    public static IResourceBuilder<ProjectResource> WithAccountKeys(
        this IResourceBuilder<ProjectResource> gateway, IResourceBuilder<ParameterResource> keys) => gateway.WithEnvironment("Accounts__Keys", keys);

    private static void Shape(KubernetesResource resource)
    {
        resource.ReadSecret(CertificateSecret, CertificateFolder).Optional = true;
        resource.Set("Gateway__CertificateFile", $"{CertificateFolder}/tls.crt");
        resource.Set("Gateway__KeyFile", $"{CertificateFolder}/tls.key");
        resource.Container.EnvFrom.Add(new() { SecretRef = new() { Name = SignInSecret, Optional = true } });
        resource.Set("Gateway__Domain", Platform.Value("domain"));
        resource.Set("Edge__Always", "true");
        resource.Set("Edge__Host", "{{ .Values.platform.front.edgeHost | default (print `play.` .Values.platform.domain) }}");
        resource.Set("Edge__LingerMax", $"{TimeSpan.FromSeconds(LingerSeconds)}");

        // The addresses of the chart's monitoring are in the shared settings, which a gateway reads only at its start.
        resource.Template.Metadata.Annotations["planetary-survival/monitoring"] =
            $"{Platform.Value("monitoring", "provider")} {Platform.Value("monitoringNamespace")}";

        ((V1Deployment)resource.Workload).Spec.Strategy.RollingUpdate.MaxUnavailable = 0;
        resource.Container.Lifecycle = new() { PreStop = new() { Sleep = new() { Seconds = PreStopSeconds } } };
        resource.Pod.TerminationGracePeriodSeconds = PreStopSeconds + LingerSeconds + ShutdownSeconds;
    }
}
