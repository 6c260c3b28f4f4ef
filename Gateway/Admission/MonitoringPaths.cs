namespace PlanetarySurvival.Gateway.Admission;

/// <summary>The paths that the gateway forwards to Grafana and Prometheus.</summary>
internal static class MonitoringPaths
{
    public const string Grafana = "/grafana";
    public const string Prometheus = "/prometheus";

    public static bool Has(PathString path) => path.StartsWithSegments(Grafana) || path.StartsWithSegments(Prometheus);
}
