using System.Security.Cryptography;
using k8s;
using k8s.Models;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Cluster;

/// <summary>Kubernetes without nodes, on loopback: its own API server with RBAC and admission, and its controllers of StatefulSets and budgets.</summary>
internal sealed class ControlPlane : IAsyncDisposable
{
    public const string Namespace = "planetary-survival";

    private static readonly string[] Programs = ["etcd", "kube-apiserver", "kube-controller-manager", "kubectl", "helm"];

    private static readonly string[] KindsOfOperators =
    [
        "cert-manager.io/v1/Certificate", "cert-manager.io/v1/Issuer", "cert-manager.io/v1/ClusterIssuer", "keda.sh/v1alpha1/ScaledObject",
        "external-secrets.io/v1/ClusterSecretStore", "external-secrets.io/v1/ExternalSecret",
        "monitoring.coreos.com/v1/PodMonitor", "monitoring.coreos.com/v1/PrometheusRule", "monitoring.coreos.com/v1/Prometheus",
    ];

    private readonly string _folder = Directory.CreateTempSubdirectory("planetary-kubernetes-").FullName;
    private readonly List<ChildProcess> _processes = [];
    private readonly int _port = FreePorts.Next();
    private bool _isInstalled;

    /// <summary>The folder of the chart.</summary>
    public static string Chart { get; } = SourceRoot.Find("deploy", "kubernetes");

    /// <summary>As somebody who may do everything.</summary>
    public Kubernetes Client { get; private set; } = null!;

    /// <summary>The administrator's kubeconfig.</summary>
    public string AdminAccess => Path.Combine(_folder, "admin");

    /// <summary>Skips the test where the programs are missing.</summary>
    /// <param name="controllers">Further controllers to run. One with "-" before its name does not run.</param>
    public async Task StartAsync(params string[] controllers)
    {
        SystemPart.Require(Programs.All(program => SystemPart.Find(program) is not null), $"One of {string.Join(", ", Programs)}");
        var (token, etcd) = (Guid.NewGuid().ToString(), $"http://127.0.0.1:{FreePorts.Next()}");
        using var key = RSA.Create();
        File.WriteAllText(Path.Combine(_folder, "accounts.key"), key.ExportRSAPrivateKeyPem());
        File.WriteAllText(Path.Combine(_folder, "tokens.csv"), $"{token},admin,admin,system:masters");
        Client = new Kubernetes(KubernetesClientConfiguration.BuildConfigFromConfigFile(WriteAccess("admin", token)));

        Start("etcd", $"--listen-client-urls={etcd}", $"--advertise-client-urls={etcd}", $"--listen-peer-urls=http://127.0.0.1:{FreePorts.Next()}");
        Start(
            "kube-apiserver", $"--etcd-servers={etcd}", "--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", $"--secure-port={_port}", "--cert-dir=.",
            "--endpoint-reconciler-type=none", "--authorization-mode=RBAC", "--token-auth-file=tokens.csv", "--service-account-issuer=tests",
            "--service-account-key-file=accounts.key", "--service-account-signing-key-file=accounts.key");
        await Wait.UntilAsync(IsReadyAsync, "the API server is ready");
        Start(
            "kube-controller-manager", "--kubeconfig=admin", "--leader-elect=false", "--secure-port=0",
            $"--controllers={string.Join(',', [.. controllers, "statefulset", "disruption", "horizontalpodautoscaling"])}");
    }

    /// <summary>Runs only the controller of HorizontalPodAutoscalers, every second, until the process is disposed.</summary>
    public ChildProcess StartAutoscaler() => ChildProcess.Start(
        _folder,
        [
            "kube-controller-manager", "--kubeconfig=admin", "--leader-elect=false", "--secure-port=0",
            "--controllers=horizontalpodautoscaling", "--horizontal-pod-autoscaler-sync-period=1s",
        ]);

    /// <summary>Runs kubectl or helm against it; throws if that fails.</summary>
    public Task RunAsync(params string[] command) => ChildProcess.RunAsync(_folder, [.. command, "--kubeconfig=admin"]);

    /// <summary>Installs the chart for development, or upgrades it without a backup, with these further arguments.</summary>
    public async Task DeployAsync(params string[] more)
    {
        await RunAsync(
        [
            "helm", "upgrade", "--install", "planet", Chart, "--values", Path.Combine(Chart, "values", "development.yaml"),
            "--set", "platform.front.edgeHost=127.0.0.1", $"--no-hooks={_isInstalled}", .. more,
        ]);
        _isInstalled = true;
        await this.RunKeyJobsAsync(Namespace);
    }

    /// <summary>Makes the kinds of the operators known, but not their fields: <c>.ci/validate</c> checks those.</summary>
    public async Task DefineOperatorKindsAsync()
    {
        foreach (var kind in KindsOfOperators.Select(one => one.Split('/')))
        {
            var plural = kind[2].ToLowerInvariant() + (kind[2].EndsWith('s') ? "es" : "s");
            var anything = new V1JSONSchemaProps { Type = "object", XKubernetesPreserveUnknownFields = true };
            await Client.ApiextensionsV1.CreateCustomResourceDefinitionAsync(new V1CustomResourceDefinition
            {
                Metadata = new() { Name = $"{plural}.{kind[0]}" },
                Spec = new()
                {
                    Group = kind[0],
                    Names = new() { Kind = kind[2], Plural = plural },
                    Scope = plural.StartsWith("cluster", StringComparison.Ordinal) ? "Cluster" : "Namespaced",
                    Versions = [new() { Name = kind[1], Served = true, Storage = true, Schema = new() { OpenAPIV3Schema = anything } }],
                },
            });
        }

        await RunAsync("kubectl", "wait", "crd", "--all", "--for=condition=Established");
    }

    /// <summary>Renders the chart with an environment's values into one file, and returns its path.</summary>
    public async Task<string> RenderAsync(string environment, string kubernetes = "1.35.0")
    {
        var file = Path.Combine(_folder, $"{environment}.yaml");
        await ChildProcess.RunAsync(
            Chart, ["sh", "-c", "helm template planet . --is-upgrade --kube-version $2 --values values/$0.yaml > \"$1\"",
                environment, file, kubernetes]);
        return file;
    }

    /// <summary>A kubeconfig with the rights that the chart gives a role.</summary>
    public async Task<string> AccessOfAsync(string role, string space = Namespace)
    {
        var request = new Authenticationv1TokenRequest { Spec = new V1TokenRequestSpec { Audiences = [] } };
        return WriteAccess(role, (await Client.CoreV1.CreateNamespacedServiceAccountTokenAsync(request, role, space)).Status.Token);
    }

    public async ValueTask DisposeAsync()
    {
        Client?.Dispose();
        foreach (var process in _processes)
        {
            await process.KillAsync();
            await process.DisposeAsync();
        }

        Directory.Delete(_folder, recursive: true);
    }

    private void Start(params string[] command) => _processes.Add(ChildProcess.Start(_folder, command));

    private async Task<bool> IsReadyAsync()
    {
        Assert.All(_processes, process => Assert.False(process.HasExited, process.Output));
        await Task.Delay(TimeSpan.FromSeconds(0.5));
        await using var question = ChildProcess.Start(_folder, ["kubectl", "get", "--raw=/readyz", "--kubeconfig=admin"]);
        await question.WaitForExitAsync(Wait.Limit);
        return question.ExitCode == 0;
    }

    private string WriteAccess(string user, string token)
    {
        var file = Path.Combine(_folder, user);
        File.WriteAllText(file, $$"""
            clusters: [{ name: here, cluster: { server: "https://127.0.0.1:{{_port}}", insecure-skip-tls-verify: true } }]
            users: [{ name: me, user: { token: {{token}} } }]
            contexts: [{ name: here, context: { cluster: here, user: me } }]
            current-context: here
            """);
        return file;
    }
}
