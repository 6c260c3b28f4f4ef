namespace PlanetarySurvival.Hosting.Deployments;

/// <summary>Programs read only their own secrets, from the cluster. No secret passes through the chart's values.</summary>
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

    /// <summary>Gives a program of the mesh its certificates, and a folder for <see cref="AddSecretFile"/>.</summary>
    public static void MountSecrets(this KubernetesResource resource)
    {
        resource.ReadSecret(Platform.Certificate, TrustFolder);
        resource.Set("SSL_CERT_FILE", $"{TrustFolder}/ca.crt");
        resource.Pod.Volumes.Add(new() { Name = Platform.Secrets, Projected = new() { Sources = [] } });
        resource.Container.VolumeMounts.Add(new() { Name = Platform.Secrets, MountPath = Folder, ReadOnlyProperty = true });
        resource.Set("Secrets__Folder", Folder);

        // Kubernetes changes these files by turning a link, which only polling notices.
        resource.Set("DOTNET_USE_POLLING_FILE_WATCHER", "true");
    }

    public static void AddSecretFile(this KubernetesResource resource, string setting, string secret, string key) =>
        resource.Pod.Volumes.Single(volume => volume.Name == Platform.Secrets).Projected.Sources.Add(
            new() { Secret = new() { Name = secret, Items = [new() { Key = key, Path = setting }] } });

    public static void SetFromSecret(this KubernetesResource resource, string variable, string secret, string key) =>
        resource.Container.Env.Add(new() { Name = variable, ValueFrom = new() { SecretKeyRef = new() { Name = secret, Key = key } } });

    /// <summary>Sets the connection string of the chart's own database or cache.</summary>
    public static void ConnectToPlatform(this KubernetesResource resource, string variable)
    {
        var (key, before) = Connections[variable];
        var password = key.Replace('-', '_').ToUpperInvariant();
        resource.SetFromSecret(password, Platform.Secrets, key);
        resource.Set(variable, $"{before}$({password})");
    }
}
