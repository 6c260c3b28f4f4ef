using System.Security.Cryptography.X509Certificates;
using System.Text;
using k8s;
using k8s.Models;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Releases;

/// <summary>No way of applying the chart changes a key.</summary>
[Collection<HelmCluster>]
[Trait("Tier", "2")]
public sealed class KeyTests(HelmCluster cluster)
{
    // No uninstall would free the class for the next test.
    private const string NoClass = "--set=platform.storage.provisioner=";

    [Theory]
    [InlineData(3)]
    [InlineData(4)]
    public async Task Keys_are_generated_once_and_outlast_upgrade_rollback_and_uninstall(int helm)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        await release.InstallAsync();
        var volume = (await release.ClaimAsync("data-cockroachdb-0")).Uid();
        var generated = await release.KeysAsync();
        Assert.All(generated.Values, value => Assert.True(value.Length >= 64));
        var record = await release.ReadAsync("get", "all", release.Name);
        Assert.DoesNotContain("kind: Secret\n", record);
        Assert.All(generated.Values, value => Assert.DoesNotContain(value, record));
        AssertCertificates(generated);
        await release.KubectlAsync("create", "secret", "generic", "theirs");
        foreach (var request in (string[])["get secret theirs", "create secret generic other", "delete secret mesh-secrets"])
        {
            var refusal = await release.FailKubectlAsync([.. request.Split(' '), $"--as=system:serviceaccount:{release.Name}:ops-keys"]);
            Assert.Contains("forbidden", refusal);
        }

        await release.SetKeyAsync("tls.key", "renewed"u8.ToArray(), "redis-tls");
        var keys = await ReplaceKeysAsync(release);

        string[][] commands = [release.Upgrade(), ["rollback", release.Name], ["uninstall", release.Name], release.Install()];
        foreach (var command in commands)
        {
            await release.HelmAsync(command);
            Assert.Equal(keys, await release.KeysAsync());
        }

        var claim = await release.ClaimAsync("data-cockroachdb-0");
        Assert.Equal((volume, null), (claim.Uid(), claim.DeletionTimestamp()));
    }

    [Theory]
    [MemberData(nameof(HelmCluster.Versions), MemberType = typeof(HelmCluster))]
    public async Task Rendered_manifests_get_their_keys_in_the_cluster_and_no_writer_can_empty_one(int helm)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        await release.ApplyRenderedAsync(0, NoClass);
        await release.ClaimAsync("data-cockroachdb-0");
        var keys = await release.KeysAsync();
        Assert.Contains("mesh-secrets/account-keys", keys);

        await release.ApplyRenderedAsync(0, NoClass);
        await release.ApplyRenderedAsync(0, NoClass, "--set=platform.tag=next");
        Assert.Equal("The secrets are complete.", (await release.MakeKeysAsync()).Trim());

        await release.WaitForGuardAsync();
        foreach (var (secret, data) in ((string, string)[])
            [("mesh-secrets", "account-keys: ''"), ("mesh-secrets", "backup-key: null"), ("root-tls", "tls.key: ''")])
        {
            Assert.Contains("may not be emptied", await release.FailKubectlAsync("patch", "secret", secret, $"--patch=data: {{ {data} }}"));
        }

        Assert.Equal(keys, await release.KeysAsync());
        await release.SetKeyAsync("database-licence", "optional"u8.ToArray());
        await release.SetKeyAsync("database-licence", []);

        // Argo CD prunes what has left the rendering, as these namespaces do with createNamespaces: false.
        Assert.Equal("Prune=false Prune=false Prune=false Prune=false,Delete=false", await release.KubectlAsync(
            "get", $"namespace/{release.Name}", $"namespace/{release.Monitoring}", "secret/mesh-secrets", "pvc/data-game-server-0",
            @"--output=jsonpath={.items[*].metadata.annotations.argocd\.argoproj\.io/sync-options}"));

        // Here no check of Helm's comes before the job.
        await release.KubectlAsync("delete", "secret", "mesh-secrets");
        await release.ApplyRenderedAsync(0, NoClass);
        await release.KubectlAsync("annotate", "jobs", "--all", "tests/ran-");
        Assert.Contains("has a world's volumes", await release.MakeKeysAsync(3));
        Assert.DoesNotContain("mesh-secrets/mesh-secret", await release.KeysAsync());
    }

    [Theory]
    [InlineData(3, HelmCluster.LastRelease, true)]
    [InlineData(4, HelmCluster.OlderDefaults, false)]
    public async Task Rendered_manifests_take_over_from_Helm_and_make_no_new_keys_for_its_world(int helm, string first, bool hasKeys)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        await release.InstallEarlierAsync(first, NoClass);
        var created = (await release.ClaimAsync("data-cockroachdb-0")).CreationTimestamp();
        await release.StopAsync();
        var keys = await release.KeysAsync();
        if (!hasKeys)
            await release.KubectlAsync("delete", "secret", "mesh-secrets", "redis-tls");
        await Wait.UntilAsync(() => DateTime.UtcNow > created!.Value.AddSeconds(1), "the volume is older than what is applied next");

        await release.ApplyRenderedAsync(0, NoClass);

        if (hasKeys)
        {
            await release.AssertKeptAsync(keys);
            return;
        }

        // An installation that began on 1.3 lacks the key of its certificates' authority.
        WriteCopies();
        foreach (var problem in (string[])["lacks account-keys and backup-key", "certificate is missing"])
        {
            var refusal = await release.MakeKeysAsync(3);
            Assert.Contains(problem, refusal);
            await release.FollowAsync(refusal);
            await release.KubectlAsync("annotate", "jobs", "--all", "tests/ran-");
        }

        keys = await release.KeysAsync();
        Assert.Equal(Convert.ToBase64String("copy"u8), keys["mesh-secrets/account-keys"]);
        AssertCertificates(keys);
    }

    [Theory]
    [MemberData(nameof(HelmCluster.Versions), MemberType = typeof(HelmCluster))]
    [Trait("Run", "Soak")]
    public async Task An_installation_that_began_on_1_2_keeps_its_keys_although_its_revisions_have_older_ones(int helm)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        await release.InstallWithKeysInRevisionsAsync();
        await release.UpgradeToLastReleaseAsync();
        var keys = await ReplaceKeysAsync(release);

        // No pod becomes ready here, so this fails after it has applied everything. The next upgrade compares with 2.0 again.
        await release.FailAsync([.. release.Upgrade(), "--wait", "--timeout=1s"]);
        await release.UpgradeAsync();
        await release.UpgradeAsync();
        await release.AssertKeptAsync(keys);

        keys = await ReplaceKeysAsync(release);
        await release.UpgradeAsync();
        await release.HelmAsync("rollback", release.Name);
        await release.WaitForGuardAsync();
        await release.FailAsync("rollback", release.Name, "1");
        await release.UpgradeAsync();

        // This revision has no keys that it could bring back.
        await release.HelmAsync("rollback", release.Name, "4");
        await release.HelmAsync("uninstall", release.Name);
        await release.InstallAsync();
        await release.UpgradeAsync();
        await release.AssertKeptAsync(keys);
    }

    [Theory]
    [MemberData(nameof(HelmCluster.Versions), MemberType = typeof(HelmCluster))]
    public async Task An_installation_of_1_2_is_sent_through_2_0_and_keeps_its_keys_and_namespaces(int helm)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        await release.InstallWithKeysInRevisionsAsync();
        await release.SetKeyAsync("backup-key", [0xFF, 0xFE, .. Encoding.Unicode.GetBytes("a key in UTF-16\r\n")]);
        var keys = await release.KeysAsync();
        string[] namespaces = [$"namespace/{release.Name}", $"namespace/{release.Monitoring}"];
        string[] listLives = ["get", .. namespaces, "--output=jsonpath={range .items[*]}{.metadata.uid} {.status.phase} {end}"];
        var lives = await release.KubectlAsync(listLives);

        Assert.Contains("Upgrade it to 2.0 first", await release.RefuseAsync(release.Upgrade()));
        await release.UpgradeToLastReleaseAsync();

        // As after "kubectl replace", or where Terraform manages the namespaces. Without its annotations, Helm would delete what it has listed.
        for (var upgrade = 0; upgrade < 2; upgrade++)
        {
            await release.KubectlAsync(["patch", .. namespaces, "secret/mesh-secrets", "--type=merge", """--patch={"metadata":{"annotations":null}}"""]);
            await release.UpgradeAsync();

            await release.AssertKeptAsync(keys);
            Assert.Equal(lives, await release.KubectlAsync(listLives));
        }
    }

    [Theory]
    [MemberData(nameof(HelmCluster.Versions), MemberType = typeof(HelmCluster))]
    public async Task A_world_whose_secret_is_gone_gets_its_old_keys_and_not_new_ones(int helm)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        await release.InstallAsync();
        await release.ClaimAsync("data-cockroachdb-0");

        // The first job has not run, as with a wrong image. These volumes are empty.
        await release.UpgradeAsync();
        var before = await release.KeysAsync();
        await release.KubectlAsync("delete", "secret", "mesh-secrets", "redis-tls");
        WriteCopies();

        var refusal = await release.RefuseAsync(release.Upgrade());
        Assert.Contains("not its secret mesh-secrets", refusal);
        await release.FollowAsync(refusal);
        await release.UpgradeAsync();

        var keys = await release.KeysAsync();
        Assert.Equal(Convert.ToBase64String("copy"u8), keys["mesh-secrets/account-keys"]);
        Assert.Equal(before["root-tls/tls.key"], keys["root-tls/tls.key"]);
        AssertCertificates(keys);
        var secret = await release.Client.CoreV1.ReadNamespacedSecretAsync("mesh-secrets", release.Name);
        Assert.Equal("cache-password,database-password,mesh-secret,ticket-secret", secret.GetAnnotation("planetary-survival/generated"));
    }

    [Fact]
    [Trait("Run", "Soak")]
    public async Task CockroachDB_accepts_the_generated_certificates()
    {
        SystemPart.Require(SystemPart.Find("cockroach") is not null, "CockroachDB");
        await using var release = await cluster.NewReleaseAsync(3);
        await release.InstallAsync();
        var keys = await release.KeysAsync();
        var folder = Directory.CreateDirectory(Path.Combine(cluster.Folder, release.Name)).FullName;
        foreach (var (file, key) in ((string, string)[])
        [
            ("ca.crt", "root-tls/ca.crt"), ("node.crt", "cockroachdb-tls/tls.crt"), ("node.key", "cockroachdb-tls/tls.key"),
            ("client.root.crt", "root-tls/tls.crt"), ("client.root.key", "root-tls/tls.key"),
        ])
        {
            File.WriteAllBytes(Path.Combine(folder, file), Convert.FromBase64String(keys[key]));
        }

        await ChildProcess.RunAsync(folder, ["chmod", "600", "node.key", "client.root.key"]);
        var address = $"localhost:{FreePorts.Next()}";
        KeyValuePair<string, string>[] quiet =
            [new("COCKROACH_SKIP_ENABLING_DIAGNOSTIC_REPORTING", "true"), new("COCKROACH_SKIP_UPDATE_CHECK", "true")];
        await using var node = ChildProcess.Start(
            folder, ["cockroach", "start-single-node", "--certs-dir=.", $"--listen-addr={address}", "--http-addr=127.0.0.1:0"], quiet);

        await Wait.UntilAsync(
            async () =>
            {
                await using var sql = ChildProcess.Start(
                    folder, ["cockroach", "sql", "--certs-dir=.", $"--host={address}", "-e", "SELECT 1"]);
                await sql.WaitForExitAsync(Wait.Limit);
                Assert.False(node.HasExited, node.Output);
                return sql.ExitCode == 0;
            },
            "root has logged in", Wait.Limit);
        await node.KillAsync();
    }

    private static void AssertCertificates(Dictionary<string, string> keys)
    {
        foreach (var (secret, user, host) in ((string, string, string?)[])
        [
            ("cockroachdb-tls", "node", "cockroachdb-0.cockroachdb-headless"), ("redis-tls", "redis-master", "redis-master"),
            ("mesh-tls", "mesh", null), ("root-tls", "root", null),
        ])
        {
            using var certificate = X509Certificate2.CreateFromPem(Text($"{secret}/tls.crt"), Text($"{secret}/tls.key"));
            using var chain = new X509Chain();
            chain.ChainPolicy = new() { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
            chain.ChainPolicy.CustomTrustStore.ImportFromPem(Text("root-tls/ca.crt"));
            Assert.True(chain.Build(certificate), secret);
            Assert.Equal(($"CN={user}", keys["root-tls/ca.crt"]), (certificate.Subject, keys[$"{secret}/ca.crt"]));
            Assert.True(host is null || certificate.MatchesHostname(host, allowCommonName: false), secret);
        }

        string Text(string key) => Encoding.ASCII.GetString(Convert.FromBase64String(keys[key]));
    }

    private void WriteCopies()
    {
        File.WriteAllText(Path.Combine(cluster.Folder, "account-keys"), "copy");
        File.WriteAllText(Path.Combine(cluster.Folder, "backup-key"), "copy");
    }

    private static async Task<Dictionary<string, string>> ReplaceKeysAsync(Release release)
    {
        foreach (var key in (string[])["account-keys", "backup-key", "database-licence"])
            await release.SetKeyAsync(key, Encoding.ASCII.GetBytes($"\"{Guid.NewGuid()}\"\n"));
        await release.SetKeyAsync("slack-url", Encoding.ASCII.GetBytes($"{Guid.NewGuid()}"), "monitoring-secrets");
        return await release.KeysAsync();
    }
}
