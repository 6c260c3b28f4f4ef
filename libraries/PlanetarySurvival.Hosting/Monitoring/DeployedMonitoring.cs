using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.Hosting.Monitoring;

/// <summary>Prometheus, Alertmanager and Grafana in the manifest: containers that read <c>deploy/monitoring</c> and are reached through the gateway.</summary>
internal static class DeployedMonitoring
{
    private const string GrafanaFiles = "/etc/planetary-survival";

    public static void AddDeployedMonitoring(
        this IDistributedApplicationBuilder builder, IResourceBuilder<ProjectResource> gateway, LocalLaunch launch)
    {
        // Mounted over the images' own settings, so that they still start with a tool that drops bind mounts.
        var files = MonitoringServer.FilesOf(builder);
        var alertmanager = Add(MonitoringServer.Alertmanager).WithBindMount(files, "/etc/alertmanager", isReadOnly: true);
        var prometheus = Add(MonitoringServer.Prometheus)
            .WithBindMount(files, "/etc/prometheus", isReadOnly: true)
            .WithArgs("--config.file=/etc/prometheus/prometheus.yml", "--storage.tsdb.path=/prometheus", "--web.external-url=/prometheus");
        var grafana = Add(MonitoringServer.Grafana)
            .WithBindMount(Path.Combine(files, "grafana"), GrafanaFiles, isReadOnly: true)
            .WithEnvironment("PROMETHEUS_URL", ReferenceExpression.Create($"{prometheus.GetEndpoint("http")}/prometheus"))
            .WithEnvironment("PROMETHEUS_INTERVAL", "15s")
            .WithEnvironment("GF_SERVER_ROOT_URL", "%(protocol)s://%(domain)s/grafana/")
            .WithEnvironment("GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION", "true");
        foreach (var (name, value) in GrafanaSetup.Settings(GrafanaFiles))
            grafana.WithEnvironment(name, value);

        gateway
            .WithEnvironment("Monitoring__Prometheus", prometheus.GetEndpoint("http"))
            .WithEnvironment("Monitoring__AlertManager", alertmanager.GetEndpoint("http"))
            .WithEnvironment("Monitoring__Grafana", grafana.GetEndpoint("http"));

        IResourceBuilder<ContainerResource> Add(MonitoringServer server) =>
            builder.AddMeshContainer(launch.NamePart(builder, server.Name), server.Image, launch)
                .WithHttpEndpoint(server.Port, server.Port, "http");
    }
}
