using k8s;
using k8s.Models;
using PlanetarySurvival.AppHost.Tests.Launch;
using PlanetarySurvival.AppHost.Tests.Publishing;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Releases;

/// <summary>Upgrades from release 1.2, and the changes that are refused before anything is applied.</summary>
[Collection<HelmCluster>]
[Trait("Tier", "2")]
public sealed class UpgradeTests(HelmCluster cluster)
{
    private static readonly string[] ValuesOfRelease =
    [
        "development elasticsearch new-world", "k3s", "kind", "staging", "production", "production region-primary",
        "production region-standby", "eks", "gke",
    ];

    /// <summary>In the short form, the versions of Helm take turns.</summary>
    public static TheoryData<int, string> Examples { get; } =
        [.. ValuesOfRelease.SelectMany((values, i) => Soak.Or<int[]>([3 + i % 2], [3, 4]).Select(helm => (helm, values)))];

    [Theory]
    [MemberData(nameof(Examples))]
    public async Task Each_example_of_1_2_is_upgraded_and_rolled_back(int helm, string values)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        release.Chart = cluster.ReleasedChart;

        // A node port that Kubernetes draws could be one of those that kind.yaml fixes.
        await release.InstallReleasedAsync(
            [.. release.Files(values.Split(' ')), "--set=platform.allowPlaceholders=true,platform.front.queryService=ClusterIP"]);
        var keys = await release.KeysAsync();
        var hasBackups = (await release.KubectlAsync("get", "cronjobs")).Contains("backup-daily", StringComparison.Ordinal);

        await release.HelmAsync("upgrade", release.Name, release.Chart, helm == 3 ? "--reuse-values" : "--reset-then-reuse-values");

        Assert.Equal(hasBackups, release.Backup is not null);
        Assert.Equal(keys, await release.KeysAsync());
        Assert.StartsWith("docker.io/cockroachdb/", await DatabaseImageAsync(release));

        await release.HelmAsync("rollback", release.Name);

        Assert.Equal(keys, await release.KeysAsync());
        Assert.StartsWith("cockroachdb/", await DatabaseImageAsync(release));
    }

    [Fact]
    public void The_examples_are_all_values_files_that_1_2_had() => Assert.Equal(
        Directory.GetFiles(Path.Combine(Published.Chart, "values")).Select(Path.GetFileNameWithoutExtension)
            .Except(["prometheus-operator"]).Order(),
        ValuesOfRelease.SelectMany(values => values.Split(' ')).Distinct().Order());

    [Theory]
    [MemberData(nameof(HelmCluster.Versions), MemberType = typeof(HelmCluster))]
    public async Task A_volume_is_grown_by_the_printed_steps_and_the_release_can_still_be_rolled_back(int helm)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        await release.InstallAsync("--set=platform.database.replicas=3");
        string[] claims = ["data-cockroachdb-0", "data-cockroachdb-1", "data-cockroachdb-2", "data-game-server-0"];
        foreach (var claim in claims)
            await BindAsync(release, claim);
        const string Larger = "platform.sizes.cockroachdb.storage=20Gi,platform.sizes.game-server.storage=20480Mi,platform.tag=next";

        await release.FollowAsync(await release.RefuseAsync(release.Upgrade(Larger)));
        await release.UpgradeAsync(Larger);
        await release.HelmAsync("rollback", release.Name);

        foreach (var claim in claims)
            Assert.Equal("20Gi", $"{(await release.ClaimAsync(claim)).Spec.Resources.Requests["storage"]}");

        // A pod that is added later starts with the first size.
        await release.KubectlAsync("scale", "statefulset/game-server", "--replicas=2");
        await release.ClaimAsync("data-game-server-1");
        Assert.Contains("patch pvc data-game-server-1 -p", await release.UpgradeAsync(Larger));
    }

    [Theory]
    [MemberData(nameof(HelmCluster.Versions), MemberType = typeof(HelmCluster))]
    public async Task What_cannot_work_is_refused_and_the_printed_steps_work(int helm)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        await release.InstallAsync("--set=platform.coordinators=5,platform.database.replicas=5");

        foreach (var (change, remedy) in ((string, string)[])
        [
            ("sizes.redis.storage=500Mi", "Set platform.sizes.redis.storage to 1Gi again"),
            ("storage.class=slow", "Set platform.storage.class to that again"),
            ("namespace=elsewhere", $"Set platform.namespace to {release.Name} again"),
            ("database.replicas=0", "Set platform.database.connection"),
            ("coordinators=4", "platform.coordinators cannot be lowered"),
        ])
        {
            Assert.Contains(remedy, await release.RefuseAsync(release.Upgrade($"platform.{change}")));
        }

        const string Changes = "platform.storage.parameters.iops=6000,platform.database.replicas=3,platform.scaling.provider=keda";
        await release.FollowAsync(await release.RefuseAsync(release.Upgrade(Changes)));
        await release.UpgradeAsync(Changes);

        Assert.Equal("6000", (await release.Client.StorageV1.ReadStorageClassAsync("fast-ssd")).Parameters["iops"]);
    }

    [Theory]
    [MemberData(nameof(HelmCluster.Versions), MemberType = typeof(HelmCluster))]
    public async Task A_rollback_removes_no_database_node(int helm)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        await release.InstallAsync();
        await release.UpgradeAsync("platform.database.replicas=3");
        await release.WaitForGuardAsync();

        Assert.Contains("Helm may not remove database nodes", await release.FailAsync("rollback", release.Name));

        Assert.Equal(3, (await release.Client.AppsV1.ReadNamespacedStatefulSetAsync("cockroachdb", release.Name)).Spec.Replicas);
    }

    /// <summary>The step after the check of the values fails, because this cluster has no nodes.</summary>
    [Fact]
    public async Task Aspire_deploy_drops_the_image_of_a_service_that_was_removed()
    {
        await using var release = await cluster.NewReleaseAsync(3);
        await release.InstallReleasedAsync("--set=parameters.shop.shop_image=shop:latest");
        await using var appHost = new AppHostProcess();
        appHost.Install("helm", "kubectl");
        File.Copy(cluster.Plane.AdminAccess, Path.Combine(appHost.Folder, "kubeconfig"));

        var (_, output) = await appHost.RunAsync(
            ["--step=deploy", "--clear-cache=true", "--Deploy:Registry=localhost", $"--Deploy:Release={release.Name}"]);

        Assert.Contains("parameters.shop is unknown", await release.RefuseAsync(release.Upgrade()));
        Assert.Contains("Set Deploy:Architecture", output);
    }

    private static Task<string> DatabaseImageAsync(Release release) =>
        release.KubectlAsync("get", "statefulset/cockroachdb", "--output=jsonpath={..image}");

    // Only a claim that is bound can grow.
    private static async Task BindAsync(Release release, string name)
    {
        var claim = await release.ClaimAsync(name);
        claim.Status = new() { Phase = "Bound", Capacity = claim.Spec.Resources.Requests };
        await release.Client.CoreV1.ReplaceNamespacedPersistentVolumeClaimStatusAsync(claim, name, claim.Namespace());
    }
}
