using k8s;
using k8s.Models;
using PlanetarySurvival.AppHost.Tests.Cluster;
using PlanetarySurvival.AppHost.Tests.Publishing;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Releases;

/// <summary>A Helm release, and what an operator does with it. Its name is also that of its namespace.</summary>
internal sealed class Release(HelmCluster cluster, string helm, int version, string name) : IAsyncDisposable
{
    // It would take half of Helm's time. InstallTests validates the objects, and so does the server under Helm 4.
    private const string NoValidation = "--disable-openapi-validation";

    // For printed commands. It chooses the version of Helm, and does what a kubelet would: it reports success to "wait", and runs the
    // script of an "exec" here, with the pod's connection string and key.
    private const string StandIns = $$$"""
        helm() { "$0" "$@" {{{NoValidation}}}; }
        sleep() { :; }
        kubectl() {
          local k=(command kubectl "$1" "$2") now=$(date -u +%FT%TZ)
          case "$3 $4" in
            "wait job/"*) "${k[@]}" patch "$4" --subresource=status -p "status: { startTime: $now, completionTime: $now, succeeded: 1,
              conditions: [{ type: SuccessCriteriaMet, status: 'True' }, { type: Complete, status: 'True' }] }" ;;
            "wait pod/"*) "${k[@]}" patch "$4" --subresource=status -p "status: { conditions: [{ type: Ready, status: 'True' }] }" ;;
            "exec cockroachdb-0") "${k[@]}" get pod "$4"; return ;;
            "exec "*)
              "${k[@]}" get secret mesh-secrets -o 'jsonpath={.data.backup-key}' | base64 -d > mounted-backup-key
              ConnectionStrings__world=$("${k[@]}" get pod "$4" -o "jsonpath={..env[?(@.name=='ConnectionStrings__world')].value}") \
                "$6" "$7" "${8//\/key\//mounted-}"
              return ;;
          esac
          command kubectl "$@"
        }
        """;

    public string Name => name;

    public string Monitoring => $"{name}-monitoring";

    public Kubernetes Client => cluster.Plane.Client;

    /// <summary>The chart that the next install or upgrade uses.</summary>
    public string Chart { get; set; } = Published.Chart;

    /// <summary>The job that the last command waited for before it applied anything.</summary>
    public V1Job? Backup { get; private set; }

    /// <summary>What Helm 4 needs to write a field that kubectl has written since.</summary>
    public string[] Force => version == 4 ? ["--force-conflicts"] : [];

    public Task<string> InstallAsync(params string[] more) => HelmAsync(Install(more));

    /// <summary>Renders the chart without a cluster, as Argo CD does, and applies that with kubectl.</summary>
    public async Task<string> ApplyRenderedAsync(int exitCode, params string[] more)
    {
        // As one list, because kubectl is slow with many documents.
        var rendered = await ReadAsync(["template", .. Install(more).Skip(1), "--skip-tests", "--kube-version=1.34.0"]);
        Assert.DoesNotContain("kind: Secret\n", rendered);
        var items = $"\n{rendered}".Split("\n---\n").Where(document => document.Split('\n').Any(line => line.Trim() is [not '#', ..]))
            .Select(document => $"-\n  {document.Replace("\n", "\n  ")}");
        File.WriteAllLines(Path.Combine(cluster.Folder, $"{name}.yaml"), ["apiVersion: v1", "kind: List", "items:", .. items]);
        return await RunAsync(exitCode, ["kubectl", "apply", $"--filename={name}.yaml", "--validate=false", "--openapi-patch=false"]);
    }

    /// <summary>Runs the jobs for keys that have not run yet. Whatever looks at the keys here does that first.</summary>
    public Task<string> MakeKeysAsync(int exitCode = 0) => cluster.Plane.RunKeyJobsAsync(name, exitCode);

    /// <summary>The arguments of an install with the development values, unless other files are named.</summary>
    public string[] Install(params string[] more) =>
    [
        "install", name, Chart, NoValidation,
        .. more.Any(one => one.StartsWith("--values", StringComparison.Ordinal)) ? [] : Files("development"),
        $"--set=platform.namespace={name},platform.monitoringNamespace={Monitoring},platform.front.edgeHost=127.0.0.1", .. more,
    ];

    /// <summary>Installs the chart of an earlier commit.</summary>
    public async Task InstallEarlierAsync(string commit, params string[] more)
    {
        Chart = cluster.ChartOf(commit);
        await InstallAsync(more);
        await WaitForPodsAsync();
        Chart = Published.Chart;
    }

    /// <summary>Upgrades a stopped mesh of 1.3 or earlier to 2.0, and stops that.</summary>
    public async Task UpgradeToLastReleaseAsync(string values = "--reset-then-reuse-values")
    {
        await HelmAsync("upgrade", name, cluster.ChartOf(HelmCluster.LastRelease), NoValidation, values);
        await WaitForPodsAsync();
        await StopAsync();
    }

    /// <summary>Installs the chart of release 1.2, stops its mesh, and protects its certificates as the chart of 2.0 demands.</summary>
    public async Task InstallWithKeysInRevisionsAsync()
    {
        await InstallEarlierAsync(HelmCluster.KeysInRevisions);
        await StopAsync();
        await KubectlAsync("annotate", "secrets", "--all", "--overwrite", "helm.sh/resource-policy=keep");
    }

    public Task StopAsync() =>
        KubectlAsync("delete", "--cascade=foreground", "deployment/gateway", "statefulset/game-server", "statefulset/mesh-coordinator");

    public Task<string> UpgradeAsync(string set = "") => HelmAsync(Upgrade(set));

    public string[] Upgrade(string set = "") => ["upgrade", name, Chart, NoValidation, "--reset-then-reuse-values", $"--set={set}"];

    public string[] Files(params string[] values) => [.. values.Select(one => $"--values={Path.Combine(Chart, "values", one)}.yaml")];

    public Task<string> HelmAsync(params string[] arguments) => RunAsync(0, [helm, .. arguments]);

    /// <summary>Runs Helm, and returns all of its output, however long.</summary>
    public Task<string> ReadAsync(params string[] arguments) =>
        Published.ToolAsync(helm, [.. arguments, $"--kubeconfig={cluster.Plane.AdminAccess}"]);

    /// <summary>Runs Helm, which must fail.</summary>
    public Task<string> FailAsync(params string[] arguments) => RunAsync(1, [helm, .. arguments]);

    /// <summary>Runs Helm, which must fail before it has stored a revision, and so before it has applied anything.</summary>
    public async Task<string> RefuseAsync(string[] arguments)
    {
        var before = await CountRevisionsAsync();
        var refusal = await FailAsync(arguments);
        Assert.Equal(before, await CountRevisionsAsync());
        return refusal;
    }

    /// <summary>Runs the commands that a message prints.</summary>
    public async Task FollowAsync(string message)
    {
        var commands = message.Split('\n').Where(line => line.StartsWith("  ", StringComparison.Ordinal)).ToList();
        Assert.True(commands.Count > 0, message);
        await RunAsync(0, ["bash", "-eo", "pipefail", "-c", string.Join('\n', commands.Prepend(StandIns)), helm]);
    }

    public Task<string> KubectlAsync(params string[] arguments) => RunAsync(0, ["kubectl", $"--namespace={name}", .. arguments]);

    /// <summary>Runs kubectl, which must fail.</summary>
    public Task<string> FailKubectlAsync(params string[] arguments) => RunAsync(1, ["kubectl", $"--namespace={name}", .. arguments]);

    public async Task SetKeyAsync(string key, byte[] value, string secret = "mesh-secrets")
    {
        await MakeKeysAsync();
        await Client.CoreV1.PatchNamespacedSecretAsync(
            new V1Patch(new { data = new Dictionary<string, byte[]> { [key] = value } }, V1Patch.PatchType.MergePatch),
            secret, secret == "monitoring-secrets" ? Monitoring : name, fieldManager: "kubectl-patch");
    }

    /// <summary>All keys of all secrets, as SECRET/KEY and base64.</summary>
    public async Task<Dictionary<string, string>> KeysAsync()
    {
        await MakeKeysAsync();
        return (await Client.CoreV1.ListSecretForAllNamespacesAsync(labelSelector: "owner!=helm")).Items
            .Where(secret => secret.Namespace() == name || secret.Namespace() == Monitoring)
            .SelectMany(secret => (secret.Data ?? new Dictionary<string, byte[]>())
                .Select(one => ($"{secret.Name()}/{one.Key}", Convert.ToBase64String(one.Value ?? []))))
            .ToDictionary();
    }

    /// <summary>Asserts that an earlier release's keys are unchanged, and that only that of the chart's backup store may be new.</summary>
    public async Task AssertKeptAsync(Dictionary<string, string> keys) => Assert.Equal(
        keys, (await KeysAsync()).Where(key => keys.ContainsKey(key.Key) || key.Key != "backup-store/password").ToDictionary());

    public async Task<V1PersistentVolumeClaim> ClaimAsync(string claim)
    {
        await Wait.UntilAsync(async () => (await ClaimsAsync()).Any(one => one.Name() == claim), $"there is the claim {claim}");
        return (await ClaimsAsync()).Single(one => one.Name() == claim);

        async Task<IList<V1PersistentVolumeClaim>> ClaimsAsync() =>
            (await Client.CoreV1.ListNamespacedPersistentVolumeClaimAsync(name)).Items;
    }

    /// <summary>The API server loads a new admission policy within about a second.</summary>
    public Task WaitForGuardAsync() => Wait.UntilAsync(
        async () =>
        {
            await MakeKeysAsync();
            await using var change = Start(
            [
                "kubectl", "-n", name, "patch", "secret", "mesh-secrets", "--patch={\"data\":null}", "--field-manager=helm",
                "--dry-run=server",
            ]);
            await change.WaitForExitAsync(Wait.Limit);
            return change.Output.Contains("Helm may not replace keys", StringComparison.Ordinal);
        },
        "the keys are guarded");

    /// <summary>Frees the storage class and the node ports for the next release.</summary>
    public async ValueTask DisposeAsync() => await HelmAsync("uninstall", name, "--ignore-not-found");

    // A pod that is created while its StatefulSet is deleted outlasts it for a moment, and the chart counts it as a running mesh.
    private Task WaitForPodsAsync() => Wait.UntilAsync(
        async () => (await Client.AppsV1.ListNamespacedStatefulSetAsync(name)).Items
            .All(set => set.Name() is not ("game-server" or "mesh-coordinator") || set.Status.Replicas == set.Spec.Replicas),
        "the mesh has its pods");

    private async Task<int> CountRevisionsAsync() =>
        (await Client.CoreV1.ListSecretForAllNamespacesAsync(labelSelector: $"owner=helm,name={name}")).Items.Count;

    private ChildProcess Start(string[] command) =>
        ChildProcess.Start(cluster.Folder, command, [new("KUBECONFIG", cluster.Plane.AdminAccess)]);

    private async Task<string> RunAsync(int exitCode, string[] command)
    {
        await using var process = Start(command);
        var exit = process.WaitForExitAsync(Wait.Limit);
        Backup = null;
        while (await Task.WhenAny(exit, Task.Delay(TimeSpan.FromMilliseconds(200))) != exit)
            Backup ??= await cluster.CompleteBackupAsync(name);

        await exit;
        Assert.True(process.ExitCode == exitCode, $"{string.Join(' ', command)} exited with {process.ExitCode}:\n{process.Output}");
        return process.Output;
    }
}
