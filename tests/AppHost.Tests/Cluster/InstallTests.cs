using System.IO.Compression;
using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using k8s;
using k8s.Autorest;
using k8s.Models;
using PlanetarySurvival.AppHost.Tests.Launch;
using PlanetarySurvival.AppHost.Tests.Publishing;
using PlanetarySurvival.Hosting.Deployments;
using static PlanetarySurvival.AppHost.Tests.Cluster.ControlPlane;

namespace PlanetarySurvival.AppHost.Tests.Cluster;

/// <summary>What Kubernetes' own API server makes of the chart.</summary>
[Trait("Tier", "2")]
public sealed class InstallTests : IAsyncDisposable
{
    private readonly ControlPlane _plane = new();

    public ValueTask DisposeAsync() => _plane.DisposeAsync();

    [Fact]
    public async Task Each_environment_is_valid_and_services_have_only_their_own_rights()
    {
        await _plane.StartAsync();
        await AssertDeploySaysWhatIsMissingAsync();
        await AssertEachEnvironmentIsTakenWithoutAWarningAsync();
        await AssertInstallationAsync();
        await AssertRolloutWaitsForAllPodsAsync();
    }

    /// <summary>The steps before the images. The cluster drill runs the others.</summary>
    private async Task AssertDeploySaysWhatIsMissingAsync()
    {
        await using var appHost = new AppHostProcess();
        await AssertRefusedAsync("helm is not installed");
        appHost.Install("helm", "kubectl");
        await AssertRefusedAsync("No Kubernetes cluster is selected. Set Deploy:Context");
        File.Copy(_plane.AdminAccess, Path.Combine(appHost.Folder, "kubeconfig"));
        await AssertRefusedAsync(@"(?s)to the cluster 'here' \(https://127.0.0.1:.*Deploy:Values.*Set platform.front.edgeHost");
        await AssertRefusedAsync("Set Deploy:Architecture", "--Deploy:Values=kind");

        async Task AssertRefusedAsync(string pattern, params string[] more)
        {
            var (exitCode, output) = await appHost.RunAsync(
                ["--step=deploy", "--clear-cache=true", "--Deploy:Registry=localhost", .. more]);
            Assert.Matches(pattern, output);
            Assert.Equal(1, exitCode);
        }
    }

    private async Task AssertRolloutWaitsForAllPodsAsync()
    {
        var access = $"--kubeconfig={_plane.AdminAccess}";
        var values = await Published.ToolAsync("helm", "get", "values", "planet", "--all", "--output=json", access);
        var rollout = new Rollout(JsonNode.Parse(values)!["platform"]!, ["gateway"]);
        await _plane.RunAsync("kubectl", "scale", "deployment/gateway", "--replicas=2", "-n", Namespace);

        // Here no controller writes a Deployment's status. In the second case an old pod is left.
        foreach (var (pods, updated, isReady) in new[] { (1, 1, false), (3, 2, false), (2, 2, true) })
        {
            var gateway = await _plane.Client.AppsV1.ReadNamespacedDeploymentAsync("gateway", Namespace);
            gateway.Status = new() { Replicas = pods, UpdatedReplicas = updated, ReadyReplicas = pods, AvailableReplicas = pods };
            gateway.Status.ObservedGeneration = gateway.Generation();
            await _plane.Client.AppsV1.ReplaceNamespacedDeploymentStatusAsync(gateway, "gateway", Namespace);
            Assert.Equal(isReady, rollout.Pending(await Published.ToolAsync("kubectl", [.. rollout.Query, access])) is null);
        }
    }

    /// <summary>A pod that is not restricted would be a warning.</summary>
    private async Task AssertEachEnvironmentIsTakenWithoutAWarningAsync()
    {
        await _plane.DefineOperatorKindsAsync();

        // Rendered for 1.32, the cloud values also have the objects that only older clusters get.
        string[] environments =
        [
            await _plane.RenderAsync("development"), await _plane.RenderAsync("staging"), await _plane.RenderAsync("production"),
            await _plane.RenderAsync("eks", "1.32.0"), await _plane.RenderAsync("gke", "1.32.0"),
        ];
        await _plane.RunAsync(
            "kubectl", "apply", "-f", environments[0], "--validate=false", "--selector=pod-security.kubernetes.io/enforce");

        // A pod is admitted only if its service account exists.
        await _plane.RunAsync("kubectl", "create", "serviceaccount", "ops", "--namespace", Namespace, "--save-config");

        await Task.WhenAll(environments.Select(ValidateAsync));

        File.WriteAllText(environments[0], File.ReadAllText(environments[0]).Replace("readinessProbe:", "readyProbe:"));
        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => ValidateAsync(environments[0]));
        Assert.Contains("unknown field", refusal.Message, StringComparison.Ordinal);
    }

    // As one list, because kubectl parses the server's OpenAPI document again for each YAML document.
    private Task ValidateAsync(string file)
    {
        var items = $"\n{File.ReadAllText(file)}".Split("\n---\n")
            .Where(document => document.Split('\n').Any(line => line.Trim() is [not '#', ..]))
            .Select(document => $"-\n  {document.Replace("\n", "\n  ")}");
        File.WriteAllLines($"{file}.list", ["apiVersion: v1", "kind: List", "items:", .. items]);
        return _plane.RunAsync("kubectl", "apply", "-f", $"{file}.list", "--dry-run=server", "--validate=strict", "--warnings-as-errors");
    }

    private async Task AssertInstallationAsync()
    {
        // The validation has created a service account.
        await _plane.DeployAsync("--take-ownership");
        await _plane.DeployAsync("--set", "platform.front.edgeHost=,platform.domain=example.org,platform.images.cockroachdb=cockroachdb/cockroach:v25.2.2");
        await _plane.DeployAsync("--set", "platform.front.edgeHost=,platform.imageMirror=mirror.test");

        using var coordinator = new Kubernetes(KubernetesClientConfiguration.BuildConfigFromConfigFile(await _plane.AccessOfAsync("mesh-coordinator")));
        await AssertForbiddenAsync(coordinator.CoreV1.ReadNamespacedSecretAsync("mesh-secrets", Namespace));
        await AssertForbiddenAsync(coordinator.AppsV1.ReadNamespacedStatefulSetScaleAsync("cockroachdb", Namespace));
        await AssertForbiddenAsync(coordinator.CoreV1.DeleteNamespacedPodAsync("game-server-0", Namespace));
        await AssertGameServersReadOnlyTheirZoneAsync();
        await AssertNotesAsync();

        // The second deployment has left CockroachDB 25.2.
        Assert.Equal("mirror.test/cockroachdb/cockroach:v25.2.22", await DatabaseImageAsync());
        await _plane.DeployAsync("--set", "platform.database.upgrade=true");
        Assert.Contains(":v25.4.", await DatabaseImageAsync());

        async Task<string> DatabaseImageAsync() =>
            (await _plane.Client.AppsV1.ReadNamespacedStatefulSetAsync("cockroachdb", Namespace)).Spec.Template.Spec.Containers[0].Image;
    }

    private async Task AssertGameServersReadOnlyTheirZoneAsync()
    {
        const string Zone = "topology.kubernetes.io/zone";
        await _plane.Client.CoreV1.CreateNodeAsync(new() { Metadata = new() { Name = "one", Labels = new Dictionary<string, string> { [Zone] = "west-b" } } });
        using var server = new Kubernetes(KubernetesClientConfiguration.BuildConfigFromConfigFile(await _plane.AccessOfAsync("game-server")));

        Assert.Equal("west-b", (await server.CoreV1.ReadNodeAsync("one")).GetLabel(Zone));
        await AssertForbiddenAsync(server.CoreV1.ListNodeAsync());
        await AssertForbiddenAsync(server.CoreV1.ReadNamespacedSecretAsync("mesh-secrets", Namespace));
    }

    /// <summary>Helm keeps each release in a secret, as base64 of gzipped JSON.</summary>
    private async Task AssertNotesAsync()
    {
        var notes = new List<string>();
        foreach (var secret in (await _plane.Client.CoreV1.ListNamespacedSecretAsync("default", labelSelector: "owner=helm")).Items)
        {
            var packed = Convert.FromBase64String(Encoding.ASCII.GetString(secret.Data["release"]));
            await using var json = new GZipStream(new MemoryStream(packed), CompressionMode.Decompress);
            notes.Add((string)JsonNode.Parse(json)!["info"]!["notes"]!);
        }

        Assert.Contains("play on 127.0.0.1,", notes[0], StringComparison.Ordinal);
        Assert.Equal([false, true, false], notes.Select(one => one.Contains("--reset-then-reuse-values", StringComparison.Ordinal)));
        Assert.Equal([false, false, true], notes.Select(one => one.Contains("Set platform.front.edgeHost", StringComparison.Ordinal)));
        Assert.All(
            ["https://example.org and play on play.example.org", "helm test planet", "{.data.grafana-password}", "data-backup-store-0"],
            words => Assert.Contains(words, notes[1], StringComparison.Ordinal));
    }

    private static async Task AssertForbiddenAsync(Task request) =>
        Assert.Equal(HttpStatusCode.Forbidden, (await Assert.ThrowsAsync<HttpOperationException>(() => request)).Response.StatusCode);
}
