using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Extensions.Options;

namespace PlanetarySurvival.GameServer.Mesh;

/// <summary>
/// Reads the zone from the label of this pod's node, which Kubernetes before 1.35 does not pass to pods. The server does not wait for it: every heartbeat
/// carries the zone, and the coordinator moves replicas once it is known.
/// </summary>
internal sealed partial class NodeZone(IOptions<MeshOptions> mesh, IConfiguration configuration, ILogger<NodeZone> logger) : BackgroundService
{
    private static readonly TimeSpan RetryMax = TimeSpan.FromMinutes(1);

    /// <summary>Where Kubernetes mounts the pod's token and the API server's certificate authority.</summary>
    public string AccountFolder { get; init; } = "/var/run/secrets/kubernetes.io/serviceaccount";

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (mesh.Value is not { Zone: "", ZoneFromNode: { Length: > 0 } node })
            return;

        // The first attempt may come before the network policy of a new pod is in effect.
        for (var pause = TimeSpan.FromMilliseconds(250); ; pause = pause < RetryMax / 2 ? 2 * pause : RetryMax)
        {
            try
            {
                mesh.Value.Zone = await ReadAsync(node, stoppingToken);
                Log.Read(logger, node, mesh.Value.Zone);
                return;
            }
            catch (Exception problem) when (!stoppingToken.IsCancellationRequested && problem
                is HttpRequestException or OperationCanceledException or IOException or CryptographicException or JsonException or UriFormatException)
            {
                Log.Failed(logger, node, problem.Message);
            }

            await Task.Delay(pause, stoppingToken);
        }
    }

    private async Task<string> ReadAsync(string node, CancellationToken cancellation)
    {
        var trust = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        trust.CustomTrustStore.ImportFromPemFile(Path.Combine(AccountFolder, "ca.crt"));
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false, SslOptions = { CertificateChainPolicy = trust } });
        http.Timeout = TimeSpan.FromSeconds(10);
        http.DefaultRequestHeaders.Authorization = new("Bearer", (await File.ReadAllTextAsync(Path.Combine(AccountFolder, "token"), cancellation)).Trim());

        var address = new UriBuilder("https", configuration["KUBERNETES_SERVICE_HOST"], configuration.GetValue("KUBERNETES_SERVICE_PORT", 443));
        var answer = JsonNode.Parse(await http.GetStringAsync(new Uri(address.Uri, $"api/v1/nodes/{node}"), cancellation));
        return (string?)answer?["metadata"]?["labels"]?["topology.kubernetes.io/zone"] ?? "";
    }

    private static partial class Log
    {
        [LoggerMessage(2190, LogLevel.Information, "The zone label of node {Node} is '{Zone}'.")]
        public static partial void Read(ILogger logger, string node, string zone);

        [LoggerMessage(2191, LogLevel.Warning, "Reading the zone of node {Node} failed; retrying. Until then, replicas may share this zone: {Problem}")]
        public static partial void Failed(ILogger logger, string node, string problem);
    }
}
