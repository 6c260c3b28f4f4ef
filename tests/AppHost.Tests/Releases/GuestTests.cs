using k8s;
using PlanetarySurvival.AppHost.Tests.Publishing;

namespace PlanetarySurvival.AppHost.Tests.Releases;

/// <summary>The chart in a cluster that others use too.</summary>
[Collection<HelmCluster>]
[Trait("Tier", "2")]
public sealed class GuestTests(HelmCluster cluster)
{
    [Theory]
    [InlineData(3)]
    [InlineData(4)]
    public async Task What_the_cluster_has_is_used_and_left_as_it_is(int helm)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        var theirs = Path.Combine(cluster.Folder, "theirs.yaml");
        File.WriteAllText(theirs, $$"""
            apiVersion: v1
            kind: List
            items:
              - { apiVersion: v1, kind: Namespace, metadata: { name: {{release.Name}} } }
              - { apiVersion: v1, kind: Namespace, metadata: { name: {{release.Monitoring}} } }
              - { apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: { name: {{release.Name}} }, provisioner: theirs }
              - apiVersion: networking.k8s.io/v1
                kind: NetworkPolicy
                metadata: { name: deny-by-default, namespace: {{release.Name}} }
                spec: { podSelector: {} }
              - apiVersion: v1
                kind: Service
                metadata: { name: grafana, namespace: {{release.Monitoring}} }
                spec: { ports: [{ port: 3000 }] }
              - apiVersion: monitoring.coreos.com/v1
                kind: Prometheus
                metadata: { name: k8s, namespace: {{release.Monitoring}} }
                spec: { podMonitorSelector: { matchLabels: { release: theirs } }, ruleSelector: {} }
            """);
        await cluster.Plane.RunAsync("kubectl", "create", $"--filename={theirs}");
        var before = await VersionsAsync();
        string[] install = release.Install($"--set=platform.storage.class={release.Name}");

        Assert.Contains("has its own grafana", await release.RefuseAsync(install));
        var notes = await release.HelmAsync([.. install, "--set=platform.monitoring.provider=prometheus-operator"]);

        Assert.Contains("""Set platform.monitoring.prometheus.labels to {"release":"theirs"}""", notes);
        notes = await release.UpgradeAsync("platform.monitoring.prometheus.labels.release=theirs");
        Assert.DoesNotContain("Your Prometheus ignores", notes);
        Assert.Equal(
            "cockroachdb game-server gateway mesh-coordinator planetary-survival",
            await release.KubectlAsync("get", "podmonitors,prometheusrules", "-lrelease=theirs", "-ojsonpath={.items[*].metadata.name}"));
        Assert.Empty(await release.KubectlAsync("get", "statefulsets,deployments,daemonsets", "-n", release.Monitoring, "-o", "name"));
        await release.HelmAsync("uninstall", release.Name);
        Assert.Equal(before, await VersionsAsync());

        Task<string> VersionsAsync() => Published.ToolAsync(
            "kubectl", "get", $"--filename={theirs}", "--output=jsonpath={.items[*].metadata.resourceVersion}",
            $"--kubeconfig={cluster.Plane.AdminAccess}");
    }

    [Theory]
    [InlineData(3)]
    [InlineData(4)]
    public async Task Helm_may_create_the_mesh_s_namespace_for_the_release(int helm)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        var space = $"--namespace={release.Name}";

        await release.InstallAsync(space, "--create-namespace");
        await release.HelmAsync([.. release.Upgrade(), space]);

        Assert.Contains("mesh-secrets/account-keys", await release.KeysAsync());
        var monitoring = await release.Client.CoreV1.ReadNamespaceAsync(release.Monitoring);
        Assert.Equal("privileged", monitoring.Metadata.Labels["pod-security.kubernetes.io/enforce"]);
        await release.HelmAsync("uninstall", release.Name, space);
    }

    [Fact]
    public async Task A_node_port_that_is_taken_is_refused_and_a_strict_namespace_is_reported()
    {
        await using var release = await cluster.NewReleaseAsync(3);
        await release.KubectlAsync("create", "namespace", release.Monitoring);
        await release.KubectlAsync("label", "namespace", release.Monitoring, "pod-security.kubernetes.io/enforce=baseline");
        await release.KubectlAsync("create", "service", "nodeport", "theirs", "--tcp=80", "--node-port=30001", "-n", release.Monitoring);

        var refusal = await release.RefuseAsync(release.Install("--set=platform.front.nodePorts.edge=30001"));

        Assert.Contains("/theirs has the node port 30001", refusal);
        Assert.Contains("node-exporter cannot start", await release.InstallAsync());
        Assert.DoesNotContain("cannot start", await release.UpgradeAsync("platform.monitoring.omit={node-exporter,fluent-bit}"));
    }
}
