using System.Text.RegularExpressions;
using k8s.Models;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Publishing;

/// <summary>The chart's database, backup jobs and restore job.</summary>
public sealed partial class DatabaseChartTests : IDisposable
{
    private static readonly ClusterObjects Production = ClusterObjects.Production();

    private readonly string _folder = Directory.CreateTempSubdirectory("database-chart-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    /// <summary>Earlier versions are out of support, or have advisories for incomplete backups and lost data.</summary>
    [Theory]
    [InlineData("deploy/kubernetes/charts/platform/values.yaml")]
    [InlineData("libraries/PlanetarySurvival.Hosting/Database/DatabaseSetup.cs")]
    [InlineData("aspire-manifest.json")]
    public void CockroachDB_is_the_same_everywhere_and_at_least_25_4_14(string file)
    {
        var pinned = Assert.Single(Release().Matches(File.ReadAllText(SourceRoot.Find(file))));

        Assert.True(Version.Parse(pinned.Groups[1].Value) >= new Version(25, 4, 14), pinned.Value);
        Assert.EndsWith($":{pinned.Value}", Production.Pod("cockroachdb").Spec.Containers[0].Image, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task One_node_starts_in_the_mode_that_is_not_throttled()
    {
        var alone = (await ClusterObjects.DevelopmentAsync()).Pod("cockroachdb").Spec.Containers[0].Command;

        Assert.Equal("start-single-node", alone[1]);
        Assert.DoesNotContain(alone, word => word.StartsWith("--join", StringComparison.Ordinal));
        Assert.Equal("start", Production.Pod("cockroachdb").Spec.Containers[0].Command[1]);
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task Five_nodes_get_five_replicas_also_if_they_began_as_one()
    {
        Assert.Equal(
            ["ALTER RANGE default CONFIGURE ZONE USING num_replicas = 5;", "ALTER DATABASE system CONFIGURE ZONE USING num_replicas = 5;"],
            (await InitialiseAsync(Production)).Where(sql => sql.Contains("ZONE", StringComparison.Ordinal)));
        Assert.DoesNotContain(await InitialiseAsync(await ClusterObjects.DevelopmentAsync()), sql => sql.Contains("ZONE", StringComparison.Ordinal));
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task The_init_script_quotes_the_password_and_gives_the_tables_to_the_mesh()
    {
        var statements = await InitialiseAsync(await ClusterObjects.DevelopmentAsync());

        Assert.Contains("ALTER USER mesh WITH PASSWORD 'it''s $HOME & \\';", statements);
        Assert.Contains("ALTER TABLE world.public.\"players\" OWNER TO mesh;", statements);
    }

    /// <summary>The job also runs to list the backups, while the mesh is up.</summary>
    [Fact]
    public async Task The_restore_job_creates_no_empty_world_but_hands_over_a_restored_one()
    {
        var pod = Production.Pod("restore").Spec;

        foreach (var container in (V1Container[])[pod.InitContainers[0], pod.Containers[0]])
            Assert.DoesNotContain(await RunAsync(container), sql => sql.StartsWith("CREATE", StringComparison.Ordinal));
        Assert.Contains("ALTER TABLE world.public.\"players\" OWNER TO mesh;", await RunAsync(pod.Containers[0], database: "world"));
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task A_standby_cluster_runs_its_mesh_backs_up_only_once_it_is_active_and_never_initialises_the_database()
    {
        var chart = await ClusterObjects.RenderAsync("production", "", "--is-upgrade", $"--values={Published.Values("region-standby")}");
        var pod = chart.Pod("restore").Spec;

        Assert.Equal("true", chart.One<V1ConfigMap>("mesh-settings").Data["Mesh__Standby"]);
        Assert.DoesNotContain("Mesh__Standby", Production.One<V1ConfigMap>("mesh-settings").Data);
        Assert.All(
            from cluster in (ClusterObjects[])[chart, Production]
            from job in (string[])["backup-hourly", "backup-daily", "backup-weekly", "restore-drill"]
            select cluster.Pod(job).Spec.Containers[0].Args.Skip(1).Take(2),
            words => Assert.Equal(["--if-active", "--gateway=http://gateway-service:8080"], words));
        Assert.True(chart.Permit("backup-daily", "gateway", 8080));
        Assert.Contains(
            "--if-active",
            chart.Pods.Single(one => one.Name.StartsWith("backup-before", StringComparison.Ordinal)).Spec.Containers[0].Args);
        Assert.True(chart.One<V1CronJob>("restore").Spec.Suspend);
        Assert.Equal(["init", "ops", "owner"], pod.InitContainers.Concat(pod.Containers).Select(container => container.Name));
        Assert.Contains(pod.InitContainers[0].Env, variable => variable is { Name: "INITIALISE", Value: "false" });
        Assert.Contains(pod.InitContainers[0].Env, variable => variable.ValueFrom?.SecretKeyRef is { Key: "database-licence", Optional: true });
        Assert.Contains(pod.Volumes, volume => volume.Secret is { SecretName: "database-licence", Optional: true });
    }

    [Theory]
    [InlineData(0, ";Password=$(DATABASE_PASSWORD)")]
    [InlineData(3, ";Username=root")]
    [Trait("Tier", "2")]
    public async Task Whatever_writes_backups_gets_the_credentials_and_the_login_of_its_database(int replicas, string login)
    {
        var chart = await ClusterObjects.RenderAsync(
            "production", $"platform.database.replicas={replicas},platform.backups.credentials=bucket", "--is-upgrade");
        var containers = chart.Pods.Where(pod => Regex.IsMatch(pod.Name, "^(backup|restore|cockroachdb)"))
            .SelectMany(pod => pod.Spec.Containers.Concat(pod.Spec.InitContainers ?? [])).ToLookup(container => container.Name);

        Assert.Equal(6, containers["ops"].Count());
        Assert.All(containers["ops"], ops => Assert.Contains(login, ops.Env.Single(one => one.Name == "ConnectionStrings__world").Value));
        Assert.All(containers["ops"].Concat(containers["cockroachdb"]), writer => Assert.Equal("bucket", Assert.Single(writer.EnvFrom).SecretRef.Name));
    }

    /// <summary>Argo CD renders every sync as an install, and without a cluster.</summary>
    [Fact]
    [Trait("Tier", "2")]
    public async Task Without_a_cluster_an_undeclared_licence_stops_only_the_creation_of_a_world()
    {
        var init = InitOf(await ClusterObjects.RenderAsync("kind", "platform.database.replicas=3"));

        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => RunAsync(init));

        Assert.Contains("\nNo world was created. Without a licence", refusal.Message, StringComparison.Ordinal);
        Assert.Contains("ALTER DATABASE world OWNER TO mesh;", await RunAsync(init, database: "world"));
        Assert.Contains("CREATE DATABASE IF NOT EXISTS world;", await RunAsync(init, licence: "crl-0"));
    }

    [Fact]
    public async Task A_renewed_licence_is_set_on_a_schedule()
    {
        var job = Production.Pod("database-licence").Spec.Containers[0];

        Assert.NotEqual(true, Production.One<V1CronJob>("database-licence").Spec.Suspend);
        Assert.Equal(["SET CLUSTER SETTING enterprise.license = 'crl-0';"], await RunAsync(job, "world", "crl-0"));
        Assert.Empty(await RunAsync(job, "world"));
    }

    private static V1Container InitOf(ClusterObjects chart) =>
        chart.Pods.Single(pod => pod.Name.StartsWith("cockroachdb-init-", StringComparison.Ordinal)).Spec.Containers[0];

    private Task<string[]> InitialiseAsync(ClusterObjects chart) => RunAsync(InitOf(chart));

    /// <summary>Runs the init script with a stand-in for cockroach, and returns the statements that it was given.</summary>
    private async Task<string[]> RunAsync(V1Container init, string database = "", string licence = "")
    {
        const string StandIn = """
            : > sent
            cockroach() {
              case $* in
                init) echo "ERROR: cluster has already been initialized"; return 1 ;;
                *pg_database*) printf 'datname\n%s' "$DATABASE" ;;
                *"SHOW TABLES"*) printf 'table_name\nplayers\n' ;;
                *"ZONE CONFIGURATIONS"*) printf 'target\tfactor\nRANGE default\t1\nDATABASE system\t1\nRANGE meta\t7\nDATABASE scratch\t1\n' ;;
                sql) cat >> sent ;;
              esac
            }

            """;
        await ChildProcess.RunAsync(
            _folder,
            [
                "env", .. init.Env.Where(one => one.Value is not null).Select(one => $"{one.Name}={one.Value}"), "PASSWORD=it's $HOME & \\",
                $"DATABASE={database}", $"LICENCE={licence}", .. init.Command.SkipLast(1), StandIn + init.Command[^1],
            ]);
        return await File.ReadAllLinesAsync(Path.Combine(_folder, "sent"));
    }

    [GeneratedRegex(@"\bv(2[0-9]\.[0-9]+\.[0-9]+)\b")]
    private static partial Regex Release();
}
