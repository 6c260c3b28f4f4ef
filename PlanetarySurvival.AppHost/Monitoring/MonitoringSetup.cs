using System.Globalization;
using System.Text.Json;
using PlanetarySurvival.AppHost.Engines;
using PlanetarySurvival.AppHost.Launch;

namespace PlanetarySurvival.AppHost.Monitoring;

/// <summary>Prometheus and Alertmanager with the alerts of <c>deploy/monitoring</c>, and Grafana with its dashboards.</summary>
internal static class MonitoringSetup
{
    /// <summary>Adds those that the machine has or can run in containers, and shows how to get the others. The Helm chart has its own.</summary>
    public static void AddMonitoring(
        this IDistributedApplicationBuilder builder,
        IEnumerable<IResourceBuilder<ProjectResource>> coordinators,
        IEnumerable<IResourceBuilder<ProjectResource>> gameServers,
        IResourceBuilder<ProjectResource> gateway,
        LocalLaunch launch)
    {
        if (!launch.Monitoring || launch.IsForKubernetes)
            return;

        if (launch.Publishes)
        {
            builder.AddDeployedMonitoring(gateway);
            return;
        }

        // The others are of no use without it.
        var program = Find("prometheus");
        if (MonitoringServer.Prometheus.Plan(builder, launch, program) is not { } port)
        {
            MonitoringServer.Alertmanager.AddMissing(builder, launch);
            MonitoringServer.Grafana.AddMissing(builder, launch);
            return;
        }

        var page = new Uri($"http://{Address(port)}/prometheus");
        string[] arguments = [$"--web.external-url={page}", "--storage.tsdb.path=data", "--storage.tsdb.retention.time=1d"];
        builder.AddServer(MonitoringServer.Prometheus, program, port, launch, arguments, new
        {
            global = new { scrape_interval = GrafanaSetup.ScrapeInterval, evaluation_interval = GrafanaSetup.ScrapeInterval },
            rule_files = new[] { Path.Combine(MonitoringServer.FilesOf(builder), "alerts.yml") },
            alerting = new { alertmanagers = new[] { new { static_configs = new[] { new { targets = builder.AddAlertmanager(gateway, launch) } } } } },
            scrape_configs = new[]
            {
                Job("mesh-coordinator", "http", coordinators), Job("game-server", "telemetry", gameServers), Job("gateway", "http", [gateway]),
                new { job_name = "node-exporter", static_configs = new[] { new { targets = builder.AddNodeExporter(launch) } } },
            },
        });
        gateway.WithEnvironment("Monitoring__Prometheus", page.GetLeftPart(UriPartial.Authority));
        builder.AddGrafana(page, gateway, launch);
    }

    /// <summary>Returns its address, or none.</summary>
    private static string[] AddAlertmanager(this IDistributedApplicationBuilder builder, IResourceBuilder<ProjectResource> gateway, LocalLaunch launch)
    {
        var program = Find("prometheus-alertmanager", "alertmanager");
        if (MonitoringServer.Alertmanager.Plan(builder, launch, program) is not { } port)
            return [];

        builder.AddServer(MonitoringServer.Alertmanager, program, port, launch, ["--storage.path=.", "--cluster.listen-address="], new
        {
            // Its page shows what there is; nobody is told.
            route = new { receiver = "page", group_by = new[] { "alertname" }, group_wait = "1s" },
            receivers = new[] { new { name = "page" } },
        });
        gateway.WithEnvironment("Monitoring__AlertManager", $"http://{Address(port)}");
        return [Address(port)];
    }

    /// <summary>Tells of the machine, and what <c>ops verify --metrics</c> writes into its folder. Gives its address, or none.</summary>
    private static string[] AddNodeExporter(this IDistributedApplicationBuilder builder, LocalLaunch launch)
    {
        var (exporter, program) = (MonitoringServer.NodeExporter, Find("prometheus-node-exporter", "node_exporter"));
        if (exporter.Plan(builder, launch, program) is not { } port)
            return [];

        exporter.AddTo(builder, launch, program, port,
        [
            $"--web.listen-address={Address(port)}", "--collector.disable-defaults", "--collector.cpu", "--collector.meminfo",
            "--collector.textfile", $"--collector.textfile.directory={launch.FolderOf(exporter.Name)}",
        ]);
        return [Address(port)];
    }

    // JSON is YAML, too.
    private static void AddServer(
        this IDistributedApplicationBuilder builder, MonitoringServer server, string? program, int port, LocalLaunch launch, string[] arguments,
        object settings)
    {
        var file = Path.Combine(Directory.CreateDirectory(launch.FolderOf(server.Name)).FullName, "configuration.yml");
        File.WriteAllText(file, JsonSerializer.Serialize(settings));
        server.AddTo(builder, launch, program, port, [$"--web.listen-address={Address(port)}", $"--config.file={file}", .. arguments]);
    }

    // Debian has names of its own.
    private static string? Find(params string[] names) => names.Select(ContainerEngines.FindCommand).FirstOrDefault(path => path is not null);

    private static object Job(string name, string endpoint, IEnumerable<IResourceBuilder<ProjectResource>> programs) => new
    {
        job_name = name,
        static_configs = programs.Select(program => new
        {
            targets = new[] { Address(program.Resource.Annotations.OfType<EndpointAnnotation>().Single(one => one.Name == endpoint).Port!.Value) },
            labels = new { instance = program.Resource.Name },
        }),
    };

    private static string Address(int port) => string.Create(CultureInfo.InvariantCulture, $"127.0.0.1:{port}");
}
