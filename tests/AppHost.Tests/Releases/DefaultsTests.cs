using System.Text.RegularExpressions;
using k8s;
using k8s.Models;
using PlanetarySurvival.AppHost.Tests.Publishing;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Releases;

/// <summary>An install is safe unless its values ask otherwise, and the safe defaults break no earlier installation.</summary>
[Collection<HelmCluster>]
[Trait("Tier", "2")]
public sealed class DefaultsTests(HelmCluster cluster)
{
    private const string Redirect = "nginx.ingress.kubernetes.io/force-ssl-redirect";

    [Theory]
    [MemberData(nameof(HelmCluster.Versions), MemberType = typeof(HelmCluster))]
    public async Task Each_example_installs_as_the_manual_prints_it(int helm)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        var manual = WriteFilesOfManual().Replace("$values", "deploy/kubernetes/values");
        var commands = Regex.Matches(manual, "(?m)^ *helm (install .*)").Select(command => command.Groups[1].Value).ToList();

        await Parallel.ForEachAsync(commands, async (command, _) => Assert.DoesNotContain(
            "values are missing", await release.HelmAsync([.. command.Split(' '), "--dry-run=server", "--disable-openapi-validation"])));

        // The last one only repeats a default.
        Assert.Equal(
            Directory.GetFiles(Path.Combine(Published.Chart, "values")).Select(Path.GetFileName).Order(),
            Regex.Matches(string.Join(' ', commands), @"/values/(\S+)").Select(file => file.Groups[1].Value)
                .Distinct().Append("new-world.yaml").Order());
    }

    [Theory]
    [MemberData(nameof(HelmCluster.Versions), MemberType = typeof(HelmCluster))]
    public async Task An_install_needs_a_licence_and_backups_and_those_leave_the_cluster_only_with_copies_of_the_keys(int helm)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        const string Nodes = "--set=platform.database.replicas=3";
        Assert.Contains("set platform.database.licence to none", await release.RefuseAsync(release.Install(Nodes)));
        Assert.Contains("platform.backups.byDatabase", await release.RefuseAsync(
            release.Install("--set=platform.database.replicas=0,platform.database.connection=Host=elsewhere")));

        // There are no keys yet that could have been copied.
        await release.FollowAsync(await release.RefuseAsync(
            release.Install("--set=platform.backups.places={s3://bucket},platform.backups.keysCopied=true")));
        await release.InstallAsync(Nodes, "--set=platform.database.licence=none");
        Assert.Contains(Redirect, await IngressAnnotationsAsync(release));

        Assert.Contains("declare no licence", await release.UpgradeAsync("platform.database.licence="));
        Assert.Contains("backup-store:8333", string.Concat(release.Backup!.Spec.Template.Spec.Containers[0].Args));
        Assert.Contains(Redirect, await IngressAnnotationsAsync(release));

        var key = Path.Combine(cluster.Folder, "backup-key");
        var created = File.ReadAllText(key);
        File.Delete(key);
        await release.FollowAsync(await release.RefuseAsync(release.Upgrade("platform.backups.places={s3://bucket}")));
        Assert.Equal(created, File.ReadAllText(key));

        // The last backup goes to the store that this upgrade stops.
        WriteFilesOfManual();
        await release.KubectlAsync("create", "secret", "generic", "bucket");
        await release.HelmAsync([.. release.Upgrade(), "--values=buckets.yaml"]);
        Assert.Contains("backup-store:8333", string.Concat(release.Backup!.Spec.Template.Spec.Containers[0].Args));
        Assert.Null((await release.ClaimAsync("data-backup-store-0")).DeletionTimestamp());

        Assert.Contains(
            "delete service game-server-query", await release.RefuseAsync(release.Upgrade("platform.front.nodePorts.query=30078")));
        await release.KubectlAsync("delete", "service", "game-server-query");
        await release.UpgradeAsync("platform.front.nodePorts.query=30078");
        Assert.Equal("30078 30078", await release.KubectlAsync("get", "service/game-server-query", "--output=jsonpath={..nodePort}"));
    }

    [Theory]
    [InlineData(4, "platform.database.replicas=3", "Backups go to the volume")]
    [InlineData(3, "platform.backups.places={s3://bucket}", "set platform.backups.keysCopied to true")]
    public async Task An_installation_that_began_on_1_3_is_upgraded_with_warnings_and_keeps_its_logins(int helm, string set, string note)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        await release.InstallEarlierAsync(HelmCluster.OlderDefaults, $"--set={set},platform.front.anyHost=true");
        await release.StopAsync();
        await release.UpgradeToLastReleaseAsync("--reuse-values");

        var notes = await release.HelmAsync("upgrade", release.Name, release.Chart, "--reuse-values", "--disable-openapi-validation");

        Assert.Contains(note, notes);
        Assert.Contains("sends passwords and tickets unencrypted", notes);
        Assert.DoesNotContain(Redirect, await IngressAnnotationsAsync(release));

        await release.KubectlAsync("create", "secret", "generic", "gateway-tls");
        await release.UpgradeAsync();
        Assert.Contains(Redirect, await IngressAnnotationsAsync(release));
        Assert.NotNull(release.Backup);
    }

    private static async Task<IDictionary<string, string>> IngressAnnotationsAsync(Release release) =>
        (await release.Client.NetworkingV1.ReadNamespacedIngressAsync("gateway", release.Name)).Metadata.Annotations;

    /// <summary>Writes each block of YAML that begins with the name of a file. Returns the manual.</summary>
    private string WriteFilesOfManual()
    {
        var manual = File.ReadAllText(SourceRoot.Find("docs", "deploy.md")) + File.ReadAllText(SourceRoot.Find("docs", "tutorial.md"));
        foreach (var block in Regex.Matches(manual, @"(?s)```yaml\n *# (\S+)\n(.*?)```").AsEnumerable())
            File.WriteAllText(Path.Combine(cluster.Folder, block.Groups[1].Value), block.Groups[2].Value);
        return manual;
    }
}
