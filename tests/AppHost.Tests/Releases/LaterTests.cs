using k8s;
using k8s.Autorest;
using k8s.Models;
using PlanetarySurvival.AppHost.Tests.Composing;
using PlanetarySurvival.AppHost.Tests.Publishing;
using PlanetarySurvival.Hosting;

namespace PlanetarySurvival.AppHost.Tests.Releases;

/// <summary>Each optional part is turned on after the install, by one upgrade.</summary>
[Collection<HelmCluster>]
[Trait("Tier", "2")]
public sealed class LaterTests(HelmCluster cluster)
{
    [Theory]
    [MemberData(nameof(HelmCluster.Versions), MemberType = typeof(HelmCluster))]
    [Trait("Run", "Soak")]
    public async Task An_upgrade_waits_only_for_a_backup_that_can_work_before_it(int helm)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        await release.InstallAsync();
        await release.MakeKeysAsync();
        const string Backups = "backups.places={s3://bucket},platform.backups.credentials=bucket,platform.backups.keysCopied=true";
        File.WriteAllText(Path.Combine(cluster.Folder, "FILE"), "AWS_ACCESS_KEY_ID=key");
        await release.FollowAsync(await release.RefuseAsync(release.Upgrade($"platform.{Backups}")));

        // The last backup goes to the chart's own store.
        await release.UpgradeAsync($"platform.{Backups}");
        Assert.Contains("backup-store", release.Backup!.Spec.Template.Spec.Containers[0].Args[^1]);

        foreach (var change in (string[])["accounts.cockroachdb.role=writer", "backups.port=9000", "backups.credentials="])
        {
            Assert.Contains("No backup was made", await release.UpgradeAsync($"platform.{change}"));
            Assert.Null(release.Backup);
        }

        await release.UpgradeAsync("platform.pullSecrets={login}");
        Assert.Equal("login", release.Backup!.Spec.Template.Spec.ImagePullSecrets.Single().Name);

        // The last backup is of the database that is left.
        var notes = await release.UpgradeAsync("platform.database.replicas=0,platform.database.connection=Host=elsewhere");
        Assert.StartsWith("Host=cockroachdb-public;", release.Backup!.Spec.Template.Spec.Containers[0].Env.Single().Value);
        Assert.Contains("no data has moved", notes);
        Assert.Null((await release.ClaimAsync("data-cockroachdb-0")).DeletionTimestamp());
        Assert.Contains("Set platform.networks.database", notes);
        await release.UpgradeAsync();
        Assert.StartsWith("Host=elsewhere;", release.Backup!.Spec.Template.Spec.Containers[0].Env[^1].Value);
    }

    [Theory]
    [MemberData(nameof(HelmCluster.Versions), MemberType = typeof(HelmCluster))]
    [Trait("Run", "Soak")]
    public async Task External_Secrets_takes_over_only_the_same_keys_and_can_be_left_again(int helm)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        await release.InstallAsync();
        var keys = await release.KeysAsync();
        await release.WaitForGuardAsync();

        Assert.DoesNotContain("Alerts reach nobody", await release.UpgradeAsync("platform.secrets.provider=aws"));

        // Nothing has come from the store since.
        Assert.Contains("Alerts reach nobody", await release.UpgradeAsync());
        Assert.Equal("Orphan", await release.KubectlAsync("get", "externalsecret/mesh-secrets", "-o", "jsonpath={..creationPolicy}"));
        var refusal = await Assert.ThrowsAsync<HttpOperationException>(() => SynchroniseAsync(release, "another"u8.ToArray()));
        Assert.Contains("Copy these into the store: account-keys", refusal.Response.Content);
        await SynchroniseAsync(release, Convert.FromBase64String(keys["mesh-secrets/account-keys"]));
        await release.HelmAsync("rollback", release.Name, "1");
        Assert.Equal(keys, await release.KeysAsync());

        // From now on the store may rotate them.
        await SynchroniseAsync(release, "another"u8.ToArray());
    }

    [Theory]
    [MemberData(nameof(HelmCluster.Versions), MemberType = typeof(HelmCluster))]
    public async Task A_service_and_a_secret_parameter_are_added_without_a_change_to_the_other_keys(int helm)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        await release.InstallAsync();

        // An installation that began on 1.2 has the parameter here.
        await release.SetKeyAsync("steam", "key"u8.ToArray());
        var keys = await release.KeysAsync();
        release.Chart = await PublishWithShopAsync(Path.Combine(cluster.Folder, release.Name));

        await release.UpgradeAsync();
        Assert.Superset(new HashSet<string> { "mesh-secrets/steam", "mesh-secrets/shop-api-key" }, await SecretsOfGatewayAsync(release));
        Assert.Superset(keys.ToHashSet(), (await release.KeysAsync()).ToHashSet());
        Assert.Contains("mesh-secrets/shop-api-key", await release.KeysAsync());
        Assert.Contains("would erase steam", await release.RefuseAsync(release.Upgrade("platform.secrets.provider=aws")));

        await release.KubectlAsync("create", "secret", "generic", "supplied-settings", "--from-literal=steam=key");
        keys = await release.KeysAsync();
        await release.UpgradeAsync();
        Assert.Contains("supplied-settings/steam", await SecretsOfGatewayAsync(release));
        Assert.Equal(keys, await release.KeysAsync());
    }

    [Theory]
    [MemberData(nameof(HelmCluster.Versions), MemberType = typeof(HelmCluster))]
    public async Task Helm_says_if_no_receiver_is_set_and_PagerDuty_gets_warnings_only_without_Slack(int helm)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        Assert.Contains("Alerts reach nobody", await release.InstallAsync());

        foreach (var (key, receiverOfWarnings) in ((string, string)[])[("pagerduty-key", "both"), ("slack-url", "slack")])
        {
            await release.SetKeyAsync(key, "set"u8.ToArray(), "monitoring-secrets");
            Assert.DoesNotContain("Alerts reach nobody", await release.UpgradeAsync());
            var routes = (await release.Client.CoreV1.ReadNamespacedConfigMapAsync("alertmanager", release.Monitoring)).Data;
            Assert.Contains($"route:\n  receiver: {receiverOfWarnings}\n", routes["alertmanager.yml"]);
        }
    }

    private static async Task<string> PublishWithShopAsync(string folder)
    {
        var builder = StudioHost.Create("--operation=publish", $"--output-path={folder}");
        var mesh = builder.AddMesh();
        mesh.Resource.Gateway.WithEnvironment("Steam__ApiKey", builder.AddParameter("steam", secret: true));
        builder.AddProjectResource("shop").WithReference(mesh);
        await MeshCommandLine.RunAsync(builder);
        return Path.Combine(folder, "mesh");
    }

    /// <summary>The keys that the gateway mounts, all of which must exist.</summary>
    private static async Task<HashSet<string>> SecretsOfGatewayAsync(Release release)
    {
        var pod = (await release.Client.AppsV1.ReadNamespacedDeploymentAsync("gateway", release.Name)).Spec.Template;
        var mounted = new PlannedPod("gateway", release.Name, pod.Metadata.Labels, pod.Spec).SecretFiles.Values.ToHashSet();
        Assert.Subset((await release.KeysAsync()).Keys.ToHashSet(), mounted);
        return mounted;
    }

    /// <summary>The write by which External Secrets takes a secret over: the store's data, and the hash of that in an annotation.</summary>
    private static async Task SynchroniseAsync(Release release, byte[] accountKeys)
    {
        var secret = await release.Client.CoreV1.ReadNamespacedSecretAsync("mesh-secrets", release.Name);
        secret.Data["account-keys"] = accountKeys;
        secret.SetAnnotation("reconcile.external-secrets.io/data-hash", Convert.ToHexString(accountKeys));
        await release.Client.CoreV1.ReplaceNamespacedSecretAsync(secret, secret.Name(), release.Name, fieldManager: "external-secrets");
    }
}
