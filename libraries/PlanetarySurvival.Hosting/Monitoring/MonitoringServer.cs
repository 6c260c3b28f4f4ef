using PlanetarySurvival.Hosting.Launch;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Hosting.Monitoring;

/// <summary>One of the servers that watch the mesh. It also marks its resource.</summary>
/// <param name="Name">Of its resource and its folder.</param>
/// <param name="Image">What runs where it is not installed, without its registry: the same as in the chart.</param>
/// <param name="Port">Its usual port.</param>
/// <param name="Page">The path of its web page.</param>
/// <param name="ReadyPath">Answers when it is ready.</param>
/// <param name="Install">The command that installs it on Debian.</param>
internal sealed record MonitoringServer(string Name, string Image, int Port, string Page, string ReadyPath, string Install) : IResourceAnnotation
{
    public const string MissingState = "Not installed";

    public static readonly MonitoringServer Prometheus =
        new("prometheus", "prom/prometheus:v3.13.2", 9090, "/prometheus/", "/prometheus/-/ready", "sudo apt-get install prometheus");

    public static readonly MonitoringServer Alertmanager =
        new("alertmanager", "prom/alertmanager:v0.34.1", 9093, "/", "/-/ready", "sudo apt-get install prometheus-alertmanager");

    public static readonly MonitoringServer NodeExporter =
        new("node-exporter", "prom/node-exporter:v1.12.1", 9100, "/metrics", "/", "sudo apt-get install prometheus-node-exporter");

    // Debian and Ubuntu have no package of it.
    public static readonly MonitoringServer Grafana =
        new("grafana", "grafana/grafana:12.4.9", 3000, "/grafana/", "/grafana/api/health",
            "sudo apt-get install podman # to run it in a container");

    /// <summary>The folder <c>deploy/monitoring</c>.</summary>
    public static string FilesOf(IDistributedApplicationBuilder builder) => Path.Combine(BuiltPrograms.DeployFolder(builder.AppHostAssembly), "monitoring");

    /// <summary>Adds the installed program, or else a container. If neither can run, it adds a resource that says so, and returns null.</summary>
    public LocalMonitor? AddTo(IDistributedApplicationBuilder builder, LocalLaunch launch, string? program)
    {
        if (program is not null || launch.Engine is not null)
            return new LocalMonitor(builder, this, launch, program);

        AddMissing(builder, launch);
        return null;
    }

    public void AddMissing(IDistributedApplicationBuilder builder, LocalLaunch launch)
    {
        var remedy = HostPlatform.IsLinux ? Install : "start Docker or Podman";
        launch.Remarks.Add($"{Name} is not installed. To add it: {remedy}");
        builder.AddResource(new MissingServer(launch.NamePart(builder, Name))).WithInitialState(new CustomResourceSnapshot
        {
            ResourceType = "Monitoring",
            State = new(MissingState, KnownResourceStateStyles.Info),
            Properties = [new(CustomResourceKnownProperties.Source, remedy)],
        });
    }

    private sealed class MissingServer(string name) : Resource(name);
}
