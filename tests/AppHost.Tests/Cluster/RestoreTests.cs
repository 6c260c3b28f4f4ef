using k8s;
using k8s.Models;
using PlanetarySurvival.Testing;
using static PlanetarySurvival.AppHost.Tests.Cluster.ControlPlane;

namespace PlanetarySurvival.AppHost.Tests.Cluster;

/// <summary>The scripts in <c>deploy</c> against a real API server and controllers. The test plays the kubelet, so no container runs.</summary>
[Trait("Tier", "2")]
public sealed class RestoreTests : IAsyncDisposable
{
    private const string Backup = "20261222T020000Z.sql.gpg";
    private const string Paused = "autoscaling.keda.sh/paused-replicas";
    private static readonly string[] Roles = ["game-server", "gateway", "mesh-coordinator"];

    private readonly ControlPlane _plane = new();
    private readonly string _folder = Directory.CreateTempSubdirectory("planetary-restore-").FullName;
    private readonly List<V1Pod> _restores = [];
    private string _script = "restore";
    private bool _hasKeda;

    [Fact]
    public async Task The_mesh_stays_stopped_after_a_failed_restore_and_gets_its_replica_counts_back_after_the_next()
    {
        await InstallAsync("platform.database.replicas=0");

        Assert.Contains("The mesh is stopped", await RunAsync(1, "Failed", "--yes"));
        Assert.Equal((0, 0, 0), await ReplicasAsync());

        Assert.Contains("log of restore-", await RunAsync(0, "Succeeded", "--yes", "--place=2", "--folder", "weekly", Backup));
        Assert.Equal((4, 2, 3), await ReplicasAsync());
        Assert.Equal(["--from=s3://two/weekly?AWS_REGION=far&AUTH=implicit", Backup], _restores[1].Spec.Containers[0].Args.TakeLast(2));

        await RunAsync(0, "Failed", "--yes", "--stop");
        Assert.Equal((0, 0, 0), await ReplicasAsync());
        Assert.Equal(2, _restores.Count);

        _script = "takeover";
        Assert.Contains("log of job/takeover-", await RunAsync(1, "Failed", "--check"));
        await RunAsync(0, "Succeeded", "--force");
        Assert.Equal(["--by=ada_b", "--force"], _restores[3].Spec.Containers[0].Args.TakeLast(2));
    }

    [Fact]
    [Trait("Run", "Soak")]
    public async Task KEDA_is_paused_and_an_interrupted_restore_of_CockroachDB_can_be_run_again()
    {
        _hasKeda = true;
        await InstallAsync("platform.scaling.provider=keda");
        await _plane.RunAsync("kubectl", "annotate", "-n", Namespace, "scaledobject/gateway", $"{Paused}=2");

        Assert.Contains("no backup named other", await RunAsync(1, "Succeeded", "--yes", "other"));
        Assert.Equal((4, 2, 3), await ReplicasAsync());

        await using (var script = Start("--yes"))
        {
            await PlayKubeletAsync("Running", () => _restores.Count > 0 || script.HasExited);
            await script.TerminateAsync(Wait.Limit);
            Assert.Contains("The mesh is stopped", script.Output);
        }

        await RunAsync(0, "Succeeded", "--yes");

        Assert.Equal((4, 2, 3), await ReplicasAsync());
        Assert.Equal([null, "2", null], await PausesAsync());
        Assert.Equal("restore", _restores[^1].Spec.InitContainers[1].Args[0]);
    }

    public async ValueTask DisposeAsync()
    {
        await _plane.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    private async Task InstallAsync(string value)
    {
        await _plane.StartAsync("garbagecollector", "job", "deployment", "replicaset");
        if (_hasKeda)
            await _plane.DefineOperatorKindsAsync();
        await _plane.RunAsync("kubectl", "create", "namespace", Namespace);
        await _plane.RunAsync(
            "kubectl", "create", "secret", "generic", "mesh-secrets", "-n", Namespace,
            "--from-literal=backup-key=a", "--from-literal=account-keys=b");
        await _plane.DeployAsync(
            "--set", value, "--set", "platform.backups.places={s3://one,s3://two?AWS_REGION=far&AUTH=implicit}",
            "--set", "platform.backups.keysCopied=true", "--set", "platform.networks.database={127.0.0.1/32}",
            "--set", "platform.database.connection=Host=database;Database=world");
        foreach (var (workload, count) in ((string, int)[])[("statefulset/game-server", 4), ("deployment/gateway", 2), ("statefulset/mesh-coordinator", 3)])
            await _plane.RunAsync("kubectl", "scale", "-n", Namespace, workload, $"--replicas={count}");

        // Only a kubelet has logs.
        var kubectl = Path.Combine(_folder, "kubectl");
        File.WriteAllText(kubectl, $"#!/bin/sh\n[ $2 = logs ] || exec {SystemPart.Find("kubectl")} \"$@\"\necho log of $4; echo {Backup}\n");
        await ChildProcess.RunAsync(_folder, ["chmod", "+x", kubectl]);
    }

    private ChildProcess Start(params string[] arguments) => ChildProcess.Start(
        _folder, [Path.Combine(Chart, "..", _script), .. arguments],
        [new("KUBECONFIG", _plane.AdminAccess), new("USER", "ada b"), new("PATH", $"{_folder}:{Environment.GetEnvironmentVariable("PATH")}")]);

    private async Task<string> RunAsync(int exitCode, string phase, params string[] arguments)
    {
        await using var script = Start(arguments);
        await PlayKubeletAsync(phase, () => script.HasExited);
        await script.WaitForExitAsync(Wait.Limit);
        Assert.True(script.ExitCode == exitCode, script.Output);
        return script.Output;
    }

    /// <summary>Makes the mesh's pods ready, lets the listing succeed, and puts the restore's pod into the given phase.</summary>
    private Task PlayKubeletAsync(string phase, Func<bool> until) => Wait.UntilAsync(
        async () =>
        {
            await Task.Delay(TimeSpan.FromMilliseconds(200));
            var pods = (await _plane.Client.CoreV1.ListNamespacedPodAsync(Namespace)).Items;
            foreach (var pod in pods.Where(pod => pod.Status.Phase is "Pending" or "Running"))
            {
                var job = pod.GetLabel("job-name");
                var isOfScript = job is "restore" || job?.StartsWith("takeover-", StringComparison.Ordinal) == true;
                if (isOfScript && pod.Status.Phase == "Pending")
                {
                    Assert.DoesNotContain(pods, other => Roles.Contains(other.GetLabel("planetary-survival/role")));
                    Assert.Null((await _plane.Client.BatchV1.ReadNamespacedJobAsync(job, Namespace)).Metadata.OwnerReferences);
                    if (_hasKeda)
                        Assert.Equal(["0", "0", "0"], await PausesAsync());
                    _restores.Add(pod);
                }

                var next = isOfScript ? phase : job is "restore-list" ? "Succeeded" : "Running";
                if (next != pod.Status.Phase)
                    await TellAsync(pod, next);
            }

            return until();
        },
        "deploy/restore has ended");

    private async Task TellAsync(V1Pod pod, string phase)
    {
        var state = phase == "Running"
            ? new V1ContainerState { Running = new() { StartedAt = DateTime.UtcNow } }
            : new V1ContainerState { Terminated = new() { StartedAt = DateTime.UtcNow, ExitCode = phase == "Failed" ? 3 : 0 } };
        var status = new V1PodStatus
        {
            Phase = phase,
            Conditions = [new() { Type = "Ready", Status = $"{phase == "Running"}", LastTransitionTime = DateTime.UtcNow.AddMinutes(-1) }],
            InitContainerStatuses = pod.Spec.InitContainers?.Select(one => new V1ContainerStatus { Name = one.Name, State = state }).ToList(),
            ContainerStatuses = [.. pod.Spec.Containers.Select(one => new V1ContainerStatus { Name = one.Name, State = state })],
        };
        try
        {
            await _plane.Client.CoreV1.PatchNamespacedPodStatusAsync(new V1Patch(new { status }, V1Patch.PatchType.MergePatch), pod.Name(), Namespace);
        }
        catch (k8s.Autorest.HttpOperationException problem) when (problem.Response.StatusCode == System.Net.HttpStatusCode.NotFound)
        {
            // The script has scaled it away since it was listed.
        }
    }

    private async Task<(int?, int?, int?)> ReplicasAsync() => (
        (await _plane.Client.AppsV1.ReadNamespacedStatefulSetAsync("game-server", Namespace)).Spec.Replicas,
        (await _plane.Client.AppsV1.ReadNamespacedDeploymentAsync("gateway", Namespace)).Spec.Replicas,
        (await _plane.Client.AppsV1.ReadNamespacedStatefulSetAsync("mesh-coordinator", Namespace)).Spec.Replicas);

    private async Task<List<string?>> PausesAsync() =>
    [
        .. (await _plane.Client.CustomObjects.ListNamespacedCustomObjectAsync<V1PodList>("keda.sh", "v1alpha1", Namespace, "scaledobjects")).Items
            .Select(scaled => scaled.Metadata.Annotations.TryGetValue(Paused, out var count) ? count : null),
    ];
}
