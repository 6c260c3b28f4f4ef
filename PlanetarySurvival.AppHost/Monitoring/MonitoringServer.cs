using PlanetarySurvival.AppHost.Engines;
using PlanetarySurvival.AppHost.Launch;

namespace PlanetarySurvival.AppHost.Monitoring;

/// <summary>One of the servers that watch the mesh. It also marks its resource.</summary>
/// <param name="Name">Of its resource and its folder.</param>
/// <param name="Image">What runs where it is not installed: the same as in the chart.</param>
/// <param name="Port">Its usual port.</param>
/// <param name="Page">The path of its web page.</param>
/// <param name="ReadyPath">Answers when it is ready.</param>
/// <param name="Install">The command that installs it.</param>
internal sealed record MonitoringServer(string Name, string Image, int Port, string Page, string ReadyPath, string Install) : IResourceAnnotation
{
    public const string MissingState = "Not installed";

    public static readonly MonitoringServer Prometheus =
        new("prometheus", "prom/prometheus:v3.5.0", 9090, "/prometheus/", "/prometheus/-/ready", "sudo apt-get install prometheus");

    public static readonly MonitoringServer Alertmanager =
        new("alertmanager", "prom/alertmanager:v0.28.1", 9093, "/", "/-/ready", "sudo apt-get install prometheus-alertmanager");

    public static readonly MonitoringServer NodeExporter =
        new("node-exporter", "prom/node-exporter:v1.9.1", 9100, "/metrics", "/", "sudo apt-get install prometheus-node-exporter");

    // Debian and Ubuntu have no package of it.
    public static readonly MonitoringServer Grafana =
        new("grafana", "grafana/grafana:12.1.0", 3000, "/grafana/", "/grafana/api/health", "sudo apt-get install podman # to run it in a container");

    /// <summary>The folder <c>deploy/monitoring</c>.</summary>
    public static string FilesOf(IDistributedApplicationBuilder builder) =>
        Path.GetFullPath(Path.Combine(builder.AppHostDirectory, "..", "deploy", "monitoring"));

    /// <summary>
    /// Takes a port if the server can run here, as the installed program or in a container. Otherwise it adds a resource that shows the command to install
    /// it, and returns null.
    /// </summary>
    public int? Plan(IDistributedApplicationBuilder builder, LocalLaunch launch, string? program)
    {
        if (program is not null || ContainerEngines.Answers)
            return launch.Ports.TakeOrMove(Name, "http", Port);

        AddMissing(builder, launch);
        return null;
    }

    public void AddMissing(IDistributedApplicationBuilder builder, LocalLaunch launch)
    {
        launch.Remarks.Add($"{Name} is not installed. To add it: {Install}");
        builder.AddResource(new MissingServer(Name)).WithInitialState(new CustomResourceSnapshot
        {
            ResourceType = "Monitoring",
            State = new(MissingState, KnownResourceStateStyles.Info),
            Properties = [new(CustomResourceKnownProperties.Source, Install)],
        });
    }

    /// <summary>
    /// Adds the installed program, or else a container, which keeps nothing and sees our folders under the same paths. That has to be in the machine's own
    /// network, since all programs listen on loopback. Aspire gives its containers another one, so the engine's command is what is run.
    /// </summary>
    public void AddTo(
        IDistributedApplicationBuilder builder, LocalLaunch launch, string? program, int port, string[] arguments, Dictionary<string, string>? settings = null)
    {
        settings ??= [];
        var (folder, files) = (Directory.CreateDirectory(launch.FolderOf(Name)).FullName, FilesOf(builder));
        string[] container = program is not null ? [] :
        [
            "run", "--rm", "--network=host", $"--volume={folder}:{folder}:ro", $"--volume={files}:{files}:ro",
            .. settings.Keys.Select(name => $"--env={name}"), $"docker.io/{Image}",
        ];
        var server = builder.AddExecutable(Name, program ?? ContainerEngines.Command!, folder, [.. container, .. arguments])
            .WithAnnotation(this)
            .WithHttpEndpoint(port, port, "http", isProxied: false)
            .WithHttpReadiness(ReadyPath)
            .WithNamedLinksOnly()
            .WithLink(char.ToUpperInvariant(Name[0]) + Name[1..].Replace('-', ' '), Page);
        foreach (var (name, value) in settings)
            server.WithEnvironment(name, value);
    }

    private sealed class MissingServer(string name) : Resource(name);
}
