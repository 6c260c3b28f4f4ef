using k8s;
using k8s.Models;

namespace PlanetarySurvival.AppHost.Tests.Releases;

/// <summary>Changes within a release that are refused before anything is applied.</summary>
[Collection<HelmCluster>]
[Trait("Tier", "2")]
public sealed class UpgradeTests(HelmCluster cluster)
{
    [Theory]
    [MemberData(nameof(HelmCluster.Versions), MemberType = typeof(HelmCluster))]
    [Trait("Run", "Soak")]
    public async Task A_volume_is_grown_by_the_printed_steps_and_the_release_can_still_be_rolled_back(int helm)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        await release.InstallAsync("--set=platform.database.replicas=3,platform.database.licence=none");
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
        await release.InstallAsync("--set=platform.coordinators=5,platform.database.replicas=5,platform.database.licence=none");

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

    // Only a claim that is bound can grow.
    private static async Task BindAsync(Release release, string name)
    {
        var claim = await release.ClaimAsync(name);
        claim.Status = new() { Phase = "Bound", Capacity = claim.Spec.Resources.Requests };
        await release.Client.CoreV1.ReplaceNamespacedPersistentVolumeClaimStatusAsync(claim, name, claim.Namespace());
    }
}
