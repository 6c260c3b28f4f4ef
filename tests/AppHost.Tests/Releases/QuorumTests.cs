using k8s;
using k8s.Models;
using PlanetarySurvival.AppHost.Tests.Cluster;

namespace PlanetarySurvival.AppHost.Tests.Releases;

/// <summary>No update or rollback costs the coordinators or the database their quorum.</summary>
[Collection<HelmCluster>]
[Trait("Tier", "2")]
public sealed class QuorumTests(HelmCluster cluster)
{
    private const string Database = "cockroachdb";
    private const string Coordinators = "mesh-coordinator";
    private const string ThreeNodes = "--set=platform.database.replicas=3,platform.database.licence=none";
    private const string Change = "platform.tag=next,platform.database.locality=region=next";

    [Theory]
    [MemberData(nameof(HelmCluster.Versions), MemberType = typeof(HelmCluster))]
    public async Task While_a_member_is_down_only_the_update_that_mends_it_is_applied(int helm)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        await release.InstallAsync(ThreeNodes);
        await release.KubectlAsync("scale", $"statefulset/{Coordinators}", "--replicas=3");
        await release.WaitForGuardAsync();
        await cluster.Plane.SetReadyAsync(release.Name, Database, 0);
        await cluster.Plane.SetReadyAsync(release.Name, Coordinators, 0);
        var pods = await PodsAsync(release);

        var refusal = await release.RefuseAsync(release.Upgrade(Change));
        Assert.Contains("Not ready: cockroachdb-0.", refusal);
        Assert.Contains("--set 'platform.mend={mesh-coordinator-0}'", refusal);
        refusal = await release.ApplyRenderedAsync(1, ThreeNodes, $"--set={Change}");
        Assert.All([Database, Coordinators], name => Assert.Contains($"A pod of {name} is not ready", refusal));
        Assert.Equal(pods, await PodsAsync(release));

        // The update is now stuck at its first pod, so it may be undone.
        await cluster.Plane.SetReadyAsync(release.Name, Coordinators);
        await release.HelmAsync([.. release.Upgrade($"{Change},platform.mend={{cockroachdb-0}}"), .. release.Force]);
        await release.KubectlAsync(
            "wait", $"statefulset/{Database}", $"statefulset/{Coordinators}", "--for=jsonpath={..updatedReplicas}=1");
        await cluster.Plane.SetReadyAsync(release.Name, Coordinators, 2);
        refusal = await release.FailAsync(["rollback", release.Name, .. release.Force]);
        Assert.Contains("A pod of cockroachdb is not ready", refusal);
        Assert.DoesNotContain("A pod of mesh-coordinator", refusal);

        // deploy/restore stops the mesh like this.
        await release.KubectlAsync("scale", $"statefulset/{Coordinators}", "--replicas=0");
        await release.KubectlAsync("set", "env", $"statefulset/{Coordinators}", "Changed=true");
        await release.KubectlAsync("scale", $"statefulset/{Coordinators}", "--replicas=3");
    }

    [Theory]
    [MemberData(nameof(HelmCluster.Versions), MemberType = typeof(HelmCluster))]
    [Trait("Run", "Soak")]
    public async Task The_upgrade_from_2_0_waits_for_a_database_node(int helm)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        await release.InstallEarlierAsync(HelmCluster.LastRelease, "--set=platform.database.replicas=3,platform.database.licence=none");
        await release.StopAsync();
        await cluster.Plane.SetReadyAsync(release.Name, Database, 1);

        Assert.Contains("Not ready: cockroachdb-1.", await release.RefuseAsync(release.Upgrade(Change)));

        await cluster.Plane.SetReadyAsync(release.Name, Database);
        Assert.Contains("Take it out of platform.mend", await release.UpgradeAsync($"{Change},platform.mend={{cockroachdb-1}}"));
    }

    [Theory]
    [InlineData(3, "hpa")]
    [InlineData(4, "keda")]
    public async Task A_rollback_removes_no_database_node_and_no_coordinator(int helm, string scaling)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        await release.InstallAsync($"--set=platform.scaling.provider={scaling}");
        await release.UpgradeAsync("platform.database.replicas=3,platform.coordinators=5");
        await release.WaitForGuardAsync();

        var refusal = await release.FailAsync("rollback", release.Name);

        Assert.Contains("may not remove database nodes", refusal);
        Assert.Contains("may not remove coordinators", refusal);
        Assert.Equal(3, (await release.Client.AppsV1.ReadNamespacedStatefulSetAsync(Database, release.Name)).Spec.Replicas);
        Assert.Contains("Raft__Members__4", (await release.Client.CoreV1.ReadNamespacedConfigMapAsync("mesh-settings", release.Name)).Data);
        Assert.Equal("5", await release.KubectlAsync(
            "get", scaling == "hpa" ? "hpa" : "scaledobject", Coordinators,
            "--output=jsonpath={.spec.maxReplicas}{.spec.maxReplicaCount}"));
        var address = await release.Client.CoreV1.ReadNamespacedServiceAsync("mesh-coordinator-4-service", release.Name);
        Assert.Equal("Prune=false", address.GetAnnotation("argocd.argoproj.io/sync-options"));
    }

    private static Task<string> PodsAsync(Release release) => release.KubectlAsync(
        "get", "pods", $"--selector=planetary-survival/role in ({Database},{Coordinators})", "--output=jsonpath={.items[*].metadata.uid}");
}
