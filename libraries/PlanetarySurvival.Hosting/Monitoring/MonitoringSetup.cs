using PlanetarySurvival.Hosting.Engines;
using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.Hosting.Monitoring;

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
            builder.AddDeployedMonitoring(gateway, launch);
            return;
        }

        // The others are of no use without it.
        if (builder.AddServer(MonitoringServer.Prometheus, launch, "prometheus") is not { } prometheus)
        {
            MonitoringServer.Alertmanager.AddMissing(builder, launch);
            MonitoringServer.Grafana.AddMissing(builder, launch);
            return;
        }

        var alertmanagers = builder.AddAlertmanager(gateway, launch);
        var jobs = new Dictionary<string, EndpointReference[]>
        {
            ["mesh-coordinator"] = [.. coordinators.Select(coordinator => coordinator.GetEndpoint("http"))],
            ["game-server"] = [.. gameServers.Select(server => server.GetEndpoint("telemetry"))],
            ["gateway"] = [gateway.GetEndpoint("http")],
            ["node-exporter"] = builder.AddNodeExporter(launch),
        };
        prometheus.AddArguments($"--web.external-url={prometheus.Url}/prometheus", "--storage.tsdb.path=data", "--storage.tsdb.retention.time=1d");
        prometheus.Configure([.. alertmanagers, .. jobs.Values.SelectMany(targets => targets)], addressOf => new
        {
            global = new { scrape_interval = GrafanaSetup.ScrapeInterval, evaluation_interval = GrafanaSetup.ScrapeInterval },
            rule_files = new[] { $"{prometheus.Files}/alerts.yml" },
            alerting = new { alertmanagers = new[] { new { static_configs = new[] { new { targets = alertmanagers.Select(addressOf) } } } } },
            scrape_configs = jobs.Select(job => new
            {
                job_name = job.Key,
                static_configs = job.Value.Select(target => new { targets = new[] { addressOf(target) }, labels = new { instance = target.Resource.Name } }),
            }),
        });
        gateway.WithEnvironment("Monitoring__Prometheus", prometheus.Url);
        builder.AddGrafana(prometheus, gateway, launch);
    }

    /// <summary>Returns its endpoint, or none.</summary>
    private static EndpointReference[] AddAlertmanager(
        this IDistributedApplicationBuilder builder, IResourceBuilder<ProjectResource> gateway, LocalLaunch launch)
    {
        if (builder.AddServer(MonitoringServer.Alertmanager, launch, "prometheus-alertmanager", "alertmanager") is not { } alertmanager)
            return [];

        alertmanager.AddArguments("--storage.path=.", "--cluster.listen-address=");
        alertmanager.Configure([], _ => new
        {
            // Its page shows what there is; nobody is told.
            route = new { receiver = "page", group_by = new[] { "alertname" }, group_wait = "1s" },
            receivers = new[] { new { name = "page" } },
        });
        gateway.WithEnvironment("Monitoring__AlertManager", alertmanager.Url);
        return [alertmanager.Endpoint];
    }

    /// <summary>Reports the machine's load, and what <c>ops verify --metrics</c> writes into its folder. Returns its endpoint, or none.</summary>
    private static EndpointReference[] AddNodeExporter(this IDistributedApplicationBuilder builder, LocalLaunch launch)
    {
        if (builder.AddServer(MonitoringServer.NodeExporter, launch, "prometheus-node-exporter", "node_exporter") is not { } exporter)
            return [];

        exporter.AddArguments("--collector.disable-defaults", "--collector.cpu", "--collector.meminfo");
        exporter.AddArguments("--collector.textfile", $"--collector.textfile.directory={exporter.ShareFolder()}");
        return [exporter.Endpoint];
    }

    // Debian has its own names for the programs.
    private static LocalMonitor? AddServer(this IDistributedApplicationBuilder builder, MonitoringServer server, LocalLaunch launch, params string[] programs)
    {
        var added = server.AddTo(builder, launch, programs.Select(SearchPath.FindCommand).FirstOrDefault(path => path is not null));
        added?.AddArguments($"--web.listen-address={added.Listens}");
        return added;
    }
}
