using System.Text.RegularExpressions;
using k8s;
using k8s.Models;
using Npgsql;
using PlanetarySurvival.AppHost.Tests.Launch;
using PlanetarySurvival.AppHost.Tests.Publishing;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Releases;

/// <summary>The upgrade of a running mesh of release 2.0 is refused, and the commands that the refusal prints do it.</summary>
[Collection<HelmCluster>]
[Trait("Tier", "2")]
public sealed class EarlierReleaseTests(HelmCluster cluster)
{
    private const string Mesh = "--selector=app.kubernetes.io/component in (gateway,game-server,mesh-coordinator)";

    private static readonly string[] AllExamples =
    [
        "development elasticsearch new-world", "development prometheus-operator", "k3s", "kind", "staging", "production",
        "production region-primary", "production region-standby", "eks", "gke",
    ];

    /// <summary>The short form has those with backups in a bucket.</summary>
    public static TheoryData<int, string> Examples { get; } =
    [
        .. Soak.Or<IEnumerable<(int, string)>>(
            [(3, "eks"), (4, "production"), (3, "production region-standby")],
            AllExamples.SelectMany(values => new[] { (3, values), (4, values) })),
    ];

    [Theory]
    [MemberData(nameof(Examples))]
    public async Task Each_example_is_stopped_backed_up_and_upgraded_by_the_printed_commands(int helm, string values)
    {
        await using var release = await cluster.NewReleaseAsync(helm);

        // A node port that Kubernetes draws could be one of those that kind.yaml fixes.
        await InstallAsync(
            release, "platform.allowPlaceholders=true,platform.front.queryService=ClusterIP,platform.registry=images.test",
            release.Files(values.Split(' ')));
        var keys = await release.KeysAsync();
        var before = await VersionsAsync(release);

        var refusal = await release.RefuseAsync(release.Upgrade("platform.tag=next"));

        Assert.Equal(before, await VersionsAsync(release));
        Assert.Null(release.Backup);
        await release.FollowAsync(refusal);

        Assert.Equal("images.test/gateway:next images.test/game-server:next images.test/mesh-coordinator:next", await ImagesAsync(release));
        Assert.Equal("1 1 1", await ReplicasAsync(release));
        Assert.Equal(3, (await release.KubectlAsync("get", "hpa,scaledobjects", "--output=name")).Split('\n').Length);
        await release.AssertKeptAsync(keys);
        if (values.EndsWith("standby", StringComparison.Ordinal))
        {
            Assert.DoesNotContain("backup-before-3", await release.KubectlAsync("get", "jobs"));
            return;
        }

        var backup = await BackupAsync(release);
        Assert.Equal("images.test/ops:2.0.0", backup.Image);
        Assert.Matches("^--to=(s3|gs)://.*/weekly", backup.Args[^1]);
    }

    [Fact]
    public void The_examples_are_all_values_files() => Assert.Equal(
        Directory.GetFiles(Path.Combine(Published.Chart, "values")).Select(Path.GetFileNameWithoutExtension).Order(),
        AllExamples.SelectMany(values => values.Split(' ')).Distinct().Order());

    [Theory]
    [MemberData(nameof(HelmCluster.Versions), MemberType = typeof(HelmCluster))]
    [Trait("Run", "Soak")]
    public async Task A_mesh_without_backups_is_upgraded_on_a_bad_day_and_goes_back_only_after_another_stop(int helm)
    {
        await using var release = await cluster.NewReleaseAsync(helm);
        await InstallAsync(
            release, "parameters.gateway.gateway_image=studio.test:5000/door:7,platform.backups.byDatabase=true,platform.database.join={elsewhere}");
        await release.MakeKeysAsync();
        await release.KubectlAsync("scale", "statefulset/game-server", "--replicas=5");
        var journal = (await release.ClaimAsync("data-game-server-4")).Uid();
        await release.KubectlAsync("wait", "pod/game-server-4", "--for=create");
        await release.KubectlAsync("patch", "pod/game-server-4", """--patch={"metadata":{"finalizers":["tests.example/saving"]}}""");

        // The operator has named no new images, and one game server takes long to save.
        var refusal = await release.RefuseAsync(["upgrade", release.Name, release.Chart, "--reuse-values"]);
        var stop = release.FollowAsync(refusal[..refusal.IndexOf("Back up", StringComparison.Ordinal)]);
        await release.KubectlAsync("wait", "pod/game-server-4", "--for=jsonpath={.metadata.deletionTimestamp}");
        Assert.Contains("Stop the mesh", await release.RefuseAsync(release.Upgrade("platform.tag=3.0.0")));
        Assert.Null((await release.Client.AppsV1.ReadNamespacedStatefulSetAsync("mesh-coordinator", release.Name)).DeletionTimestamp());
        await release.KubectlAsync("patch", "pod/game-server-4", """--patch={"metadata":{"finalizers":null}}""");
        await stop;

        // The images are remembered. No pod becomes ready here, so the second upgrade fails after it has applied everything.
        Assert.Contains(
            "These images are of the earlier release: studio.test:5000/door:7.",
            await release.RefuseAsync(release.Upgrade("platform.tag=3.0.0")));
        await release.FailAsync(
            [.. release.Upgrade("platform.tag=3.0.0,parameters.gateway.gateway_image=door:8"), "--wait", "--timeout=1s"]);
        await release.FollowAsync(refusal);

        Assert.Equal("studio.test:5000/door:3.0.0 game-server:3.0.0 mesh-coordinator:3.0.0", await ImagesAsync(release));
        var backup = await BackupAsync(release);
        Assert.Equal(("ops:2.0.0", "--to=nodelocal://1/before-3/weekly"), (backup.Image, backup.Args[^1]));
        await using (cluster.Plane.StartAutoscaler())
            await Wait.UntilAsync(async () => await ReplicasAsync(release) == "2 5 3", "the mesh has its former size");

        await release.UpgradeAsync("platform.tag=3.0.1");
        Assert.Equal("2 5 3", await ReplicasAsync(release));
        Assert.Matches("immutable|Forbidden", await release.FailAsync("rollback", release.Name, "1"));
        Assert.Equal("studio.test:5000/door:3.0.0 game-server:3.0.1 mesh-coordinator:3.0.1", await ImagesAsync(release));

        await release.StopAsync();
        await release.HelmAsync("rollback", release.Name, "1");
        Assert.Equal("studio.test:5000/door:7 game-server:2.0.0 mesh-coordinator:2.0.0", await ImagesAsync(release));
        Assert.Equal(journal, (await release.ClaimAsync("data-game-server-4")).Uid());
    }

    [Theory]
    [MemberData(nameof(HelmCluster.Versions), MemberType = typeof(HelmCluster))]
    public async Task An_external_database_without_backups_is_saved_to_an_encrypted_file(int helm)
    {
        SystemPart.Require(SystemPart.Find("gpg") is not null && SystemPart.Find("pg_dump") is not null, "gpg and pg_dump");
        await using var postgres = await PostgresServer.StartAsync(isWatched: false, isDurable: false);
        var world = await postgres.CreateDatabaseAsync("world");
        await using (var database = NpgsqlDataSource.Create(world))
        await using (var fill = database.CreateCommand("CREATE TABLE players AS SELECT 'ada lovelace' AS name"))
            await fill.ExecuteNonQueryAsync();
        await using var release = await cluster.NewReleaseAsync(helm);
        await InstallAsync(release, $"platform.backups.byDatabase=true,platform.database.replicas=0,platform.database.connection={world}");
        await release.MakeKeysAsync();

        await release.FollowAsync(await release.RefuseAsync(release.Upgrade("platform.tag=next")));

        Assert.Equal("gateway:next game-server:next mesh-coordinator:next", await ImagesAsync(release));
        var script = await Published.ToolAsync(
            "gpg", $"--homedir={cluster.Folder}", "--batch", "--no-autostart", "--pinentry-mode=loopback",
            $"--passphrase-file={Path.Combine(cluster.Folder, "backup-key")}", "--decrypt",
            Directory.GetFiles(cluster.Folder, "*.sql.gpg").Max()!);
        Assert.Contains("ada lovelace", script);
    }

    /// <summary>The step after the check of the values fails, because this cluster has no nodes.</summary>
    [Fact]
    public async Task Aspire_deploy_prints_the_whole_refusal_and_then_drops_the_image_of_a_service_that_was_removed()
    {
        await using var release = await cluster.NewReleaseAsync(3);

        // The revision has the image of a service, as if its chart had been published with one.
        await release.InstallEarlierAsync(HelmCluster.LastRelease, "--skip-schema-validation", "--set=parameters.shop.shop_image=shop:latest");
        await using var appHost = new AppHostProcess();
        appHost.Install("helm", "kubectl");
        File.Copy(cluster.Plane.AdminAccess, Path.Combine(appHost.Folder, "kubeconfig"));
        string[] deploy = ["--step=deploy", "--clear-cache=true", "--Deploy:Registry=localhost", $"--Deploy:Release={release.Name}"];

        var (_, refusal) = await appHost.RunAsync(deploy);

        // The logger indents a message by six blanks.
        var steps = Regex.Match(refusal, "(?s)cannot run beside 3.0.*(Stop the mesh.*Back up the world.*)Upgrade, which starts the mesh");
        Assert.True(steps.Success, refusal);
        await release.FollowAsync(steps.Groups[1].Value.Replace("\n      ", "\n", StringComparison.Ordinal));
        Assert.Contains("'/parameters': additional properties 'shop' not allowed", await release.RefuseAsync(release.Upgrade()));
        Assert.Contains("Set Deploy:Architecture", (await appHost.RunAsync(deploy)).Output);
    }

    private static Task InstallAsync(Release release, string set, params string[] files) =>
        release.InstallEarlierAsync(HelmCluster.LastRelease, [.. files, $"--set=platform.tag=2.0.0,platform.database.licence=none,{set}"]);

    private static Task<string> ImagesAsync(Release release) =>
        release.KubectlAsync("get", "deployments,statefulsets", Mesh, "--output=jsonpath={..image}");

    private static Task<string> ReplicasAsync(Release release) =>
        release.KubectlAsync("get", "deployments,statefulsets", Mesh, "--output=jsonpath={.items[*].spec.replicas}");

    private static Task<string> VersionsAsync(Release release) => release.KubectlAsync(
        "get", "deployments,statefulsets,cronjobs,jobs", "--output=jsonpath={range .items[*]}{.metadata.uid} {.metadata.generation} {end}");

    private static async Task<V1Container> BackupAsync(Release release) =>
        (await release.Client.BatchV1.ReadNamespacedJobAsync("backup-before-3", release.Name)).Spec.Template.Spec.Containers.Single();
}
