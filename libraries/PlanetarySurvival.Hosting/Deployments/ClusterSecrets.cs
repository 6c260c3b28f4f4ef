namespace PlanetarySurvival.Hosting.Deployments;

/// <summary>No secret passes through a chart's values: each program reads those that the graph gives it, and no others, from the cluster's secret.</summary>
internal static class ClusterSecrets
{
    private const string Folder = "/secrets";
    private const string TrustFolder = "/trust";

    // The key of each one's password, and all that stands before that.
    private static readonly Dictionary<string, (string Key, string Before)> Connections = new()
    {
        ["ConnectionStrings__world"] = ("database-password", $"{Platform.Value("database", "connection")};Password="),
        ["ConnectionStrings__cache"] = ("cache-password", "redis-master:6379,ssl=true,checkCertificateRevocation=false,password="),
    };

    public static bool IsSecret(string name, object value) => value is ParameterResource { Secret: true } || Connections.ContainsKey(name);

    /// <summary>Gives a program the settings for which <see cref="IsSecret"/> holds.</summary>
    public static void GiveSecrets(this KubernetesResource resource, IEnumerable<(string Name, object Value)> settings)
    {
        resource.ReadSecret(Platform.Certificate, TrustFolder);
        resource.Set("SSL_CERT_FILE", $"{TrustFolder}/ca.crt");
        var files = resource.ReadSecret(Platform.Secrets, Folder).Items = [];
        resource.Set("Secrets__Folder", Folder);

        // Kubernetes changes these files by turning a link, which only polling notices.
        resource.Set("DOTNET_USE_POLLING_FILE_WATCHER", "true");
        foreach (var (name, value) in settings.OrderBy(setting => setting.Name, StringComparer.Ordinal))
        {
            if (Connections.TryGetValue(name, out var connection))
            {
                var password = connection.Key.Replace('-', '_').ToUpperInvariant();
                resource.Container.Env.Add(
                    new() { Name = password, ValueFrom = new() { SecretKeyRef = new() { Name = Platform.Secrets, Key = connection.Key } } });
                resource.Set(name, $"{connection.Before}$({password})");
            }
            else
            {
                files.Add(new() { Key = ((ParameterResource)value).Name, Path = name });
            }
        }
    }
}
