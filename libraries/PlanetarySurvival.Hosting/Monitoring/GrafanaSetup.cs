using PlanetarySurvival.Hosting.Engines;
using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.Hosting.Monitoring;

/// <summary>Grafana with the dashboards of <c>deploy/monitoring</c>, which anybody on this machine may look at. The gateway serves it, too.</summary>
internal static class GrafanaSetup
{
    /// <summary>How often Prometheus asks the programs.</summary>
    public const string ScrapeInterval = "5s";

    // First, since what packages put on the search path overrides our settings with those of the machine's own Grafana.
    private const string PackageFolder = "/usr/share/grafana/bin";

    /// <summary>Adds it if the machine has it or a container engine, and otherwise shows how to get it.</summary>
    public static void AddGrafana(
        this IDistributedApplicationBuilder builder, LocalMonitor prometheus, IResourceBuilder<ProjectResource> gateway, LocalLaunch launch)
    {
        var found = FindProgram();
        var home = found is null ? null : FindHome(found);
        var program = home is null ? null : found;
        if (MonitoringServer.Grafana.AddTo(builder, launch, program) is not { } grafana)
            return;

        var settings = new Dictionary<string, string>(Settings($"{grafana.Files}/grafana"))
        {
            ["PROMETHEUS_INTERVAL"] = ScrapeInterval,
            ["GF_SERVER_HTTP_ADDR"] = $"{grafana.Listens.Address}",
            ["GF_SERVER_HTTP_PORT"] = $"{grafana.Listens.Port}",
            ["GF_SERVER_ROOT_URL"] = $"http://localhost:{grafana.Endpoint.EndpointAnnotation.Port}/grafana/",
        };
        if (home is not null)
        {
            // The image says all this itself.
            grafana.AddArguments(Path.GetFileNameWithoutExtension(program) == "grafana" ? ["server", "--homepath", home] : ["--homepath", home]);
            var folder = launch.FolderOf("grafana");
            settings["GF_PATHS_DATA"] = folder;
            settings["GF_PATHS_LOGS"] = Path.Combine(folder, "logs");
            settings["GF_PATHS_PLUGINS"] = Path.Combine(folder, "plugins");
        }

        foreach (var (name, value) in settings)
            grafana.Set(name, value);
        grafana.Set("PROMETHEUS_URL", home is null ? ReferenceExpression.Create($"{prometheus.Endpoint}/prometheus") : $"{prometheus.Url}/prometheus");
        gateway.WithEnvironment("Monitoring__Grafana", grafana.Url);
    }

    /// <summary>The settings that hold wherever it runs, given where it sees <c>deploy/monitoring/grafana</c>.</summary>
    public static Dictionary<string, string> Settings(string files) => new()
    {
        ["DASHBOARDS"] = $"{files}/dashboards",
        ["GF_PATHS_PROVISIONING"] = $"{files}/provisioning",
        ["GF_LOG_MODE"] = "console",
        ["GF_SERVER_SERVE_FROM_SUB_PATH"] = "true",
        ["GF_AUTH_ANONYMOUS_ENABLED"] = "true",
        ["GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH"] = $"{files}/dashboards/cluster.json",
        ["GF_ANALYTICS_REPORTING_ENABLED"] = "false",
        ["GF_ANALYTICS_CHECK_FOR_UPDATES"] = "false",
    };

    private static string? FindProgram() =>
        new[] { Path.Combine(PackageFolder, "grafana"), Path.Combine(PackageFolder, "grafana-server") }.FirstOrDefault(File.Exists) ??
        SearchPath.FindCommand("grafana") ?? SearchPath.FindCommand("grafana-server");

    /// <summary>Where its pages and defaults are: beside its programs, or in the share folder there.</summary>
    private static string? FindHome(string program)
    {
        var above = Path.GetFullPath(Path.Combine(Path.GetDirectoryName(program)!, ".."));
        return new[] { above, Path.Combine(above, "share", "grafana") }.FirstOrDefault(home => File.Exists(Path.Combine(home, "conf", "defaults.ini")));
    }
}
