using System.Text;
using System.Text.Json.Nodes;
using k8s;
using k8s.Models;
using Npgsql;
using PlanetarySurvival.AppHost.Tests.Cluster;
using PlanetarySurvival.Testing;
using StackExchange.Redis;

namespace PlanetarySurvival.AppHost.Tests.Publishing;

/// <summary>The overlay in <c>deploy/aspirate</c>, over the recorded output of aspirate 9.1.</summary>
[Trait("Tier", "2")]
public sealed class AspirateTests : IDisposable
{
    private static readonly string Recorded = SourceRoot.Find("tests", "Fixtures", "aspirate");

    private readonly string _folder = Directory.CreateTempSubdirectory("aspirate-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task What_aspirate_loses_is_put_back()
    {
        var objects = await ApplyAsync();

        var servers = objects.OfType<V1Deployment>().Single(d => d.Name() == "game-server");
        var container = servers.Spec.Template.Spec.Containers.Single();
        Assert.Equal(3, servers.Spec.Replicas);
        Assert.Equal(["game", "gossip"], container.Ports.Where(port => port.Protocol == "UDP").Select(port => port.Name));
        Assert.Equal(6, container.Ports.Count);
        Assert.Equal(
            ["metadata.name", "status.podIP", "status.podIP"],
            container.Env.Select(variable => variable.ValueFrom?.FieldRef?.FieldPath).OfType<string>());
        Assert.True(container.Env.Single(setting => setting.Name == "Journal__Folder") is { Value: null or "", ValueFrom: null });
        var service = objects.OfType<V1Service>().Single(s => s.Name() == "game-server");
        Assert.Equal([7777, 7946], service.Spec.Ports.Where(port => port.Protocol == "UDP").Select(port => port.Port));
        Assert.Equal("UDP", objects.OfType<V1Service>().Single(s => s.Name() == "gateway-edge").Spec.Ports.Single().Protocol);

        foreach (var voter in objects.OfType<V1Deployment>().Where(d => d.Name().StartsWith("mesh-coordinator-", StringComparison.Ordinal)))
        {
            var claim = voter.Spec.Template.Spec.Volumes.Single().PersistentVolumeClaim.ClaimName;
            Assert.Contains(objects.OfType<V1PersistentVolumeClaim>(), one => one.Name() == claim);
            Assert.Equal(1000, voter.Spec.Template.Spec.SecurityContext.FsGroup);
            Assert.Equal("/data", voter.Spec.Template.Spec.Containers.Single().VolumeMounts.Single().MountPath);
            Assert.Equal("gossip", voter.Spec.Template.Spec.Containers.Single().Ports.Single(port => port.Protocol == "UDP").Name);
            var known = objects.OfType<V1Service>().Single(s => s.Name() == voter.Name()).Spec;
            Assert.True(known.PublishNotReadyAddresses);
            Assert.Equal("gossip", known.Ports.Single(port => port.Protocol == "UDP").Name);
        }

        Assert.Equal(
            ["cockroachdb 100Gi", "redis 20Gi"],
            objects.OfType<V1StatefulSet>().Select(s => $"{s.Name()} {s.Spec.VolumeClaimTemplates.Single().Spec.Resources.Requests["storage"]}").Order());
    }

    [Fact]
    public async Task No_generated_secret_is_applied_and_an_update_replaces_one_pod_at_a_time()
    {
        var objects = await ApplyAsync();

        var secrets = (
            from resource in Resources()
            from variable in resource.Value!["env"]?.AsObject() ?? []
            let parameter = Resources().SingleOrDefault(one => $"{variable.Value}" == $"{{{one.Key}.value}}").Key
            where parameter is not null
            select (Program: resource.Key, Variable: variable.Key, Key: parameter)).ToList();
        Assert.Equal(8, secrets.Count);
        foreach (var (program, variable, key) in secrets)
        {
            var container = Deployment(program).Template.Spec.Containers.Single();
            Assert.DoesNotContain(variable, objects.OfType<V1ConfigMap>().Single(one => one.Name() == $"{program}-env").Data);
            Assert.Equal(key, container.Env.Single(one => one.Name == variable).ValueFrom.SecretKeyRef.Key);
            Assert.Equal("/ready", container.ReadinessProbe.HttpGet.Path);
            Assert.Equal("3", Deployment(program).Selector.MatchLabels["planetary-survival/release"]);
        }

        Assert.All(["game-server", "gateway"], name => Assert.Equal("0", Deployment(name).Strategy.RollingUpdate.MaxUnavailable.Value));
        var database = objects.OfType<V1StatefulSet>().Single(one => one.Name() == "cockroachdb").Spec.Template.Spec.Containers.Single();
        Assert.Contains("CREATE DATABASE", database.StartupProbe.Exec.Command[^1]);

        V1DeploymentSpec Deployment(string name) => objects.OfType<V1Deployment>().Single(one => one.Name() == name).Spec;
    }

    /// <summary>The script runs against an API server, and the two servers as processes, with what their pods would get.</summary>
    [Fact]
    public async Task The_database_and_Redis_demand_passwords_that_a_second_apply_keeps()
    {
        RedisServer.Require();
        SystemPart.Require(SystemPart.Find("cockroach") is not null, "CockroachDB");
        var objects = await ApplyAsync();
        var keys = await RunScriptTwiceAsync();
        var (sqlPort, redisPort) = (FreePorts.Next(), FreePorts.Next());
        var (database, redis) = (Server("cockroachdb"), Server("redis"));
        var gateway = Variables(objects.OfType<V1Deployment>().Single(one => one.Name() == "gateway").Spec.Template.Spec.Containers[0]);
        var world = gateway["ConnectionStrings__world"] + $";Host=127.0.0.1;Port={sqlPort}";
        var variables = Variables(database).ToDictionary(one => one.Key, one => one.Value.Replace("/tmp", _folder));
        variables["COCKROACH_HOST"] = $"127.0.0.1:{sqlPort}";
        variables["COCKROACH_SKIP_ENABLING_DIAGNOSTIC_REPORTING"] = variables["COCKROACH_SKIP_UPDATE_CHECK"] = "true";

        await using var sqlProcess = ChildProcess.Start(
            _folder,
            [
                .. database.Command,
                .. database.Args.Select(word => word.Replace("=/tmp", $"={_folder}").Replace("=/cockroach", $"={_folder}")),
                $"--listen-addr=127.0.0.1:{sqlPort}", "--http-addr=127.0.0.1:0",
            ],
            variables);
        var words = redis.Args.Select(word => Expand(word, Variables(redis)));
        await using var redisProcess = ChildProcess.Start(
            _folder, ["redis-server", .. words, "--bind", "127.0.0.1", "--port", $"{redisPort}"]);
        await Wait.UntilAsync(() => SucceedsAsync(database.StartupProbe.Exec.Command), "the database has started");

        // As in a world of release 1.3.
        Assert.True(await SucceedsAsync(["cockroach", "sql", "--execute=CREATE TABLE world.earlier (id INT PRIMARY KEY)"]));
        Assert.True(await SucceedsAsync(database.StartupProbe.Exec.Command));
        await using var connection = new NpgsqlConnection(world);
        await connection.OpenAsync();
        await using var change = new NpgsqlCommand("ALTER TABLE earlier ADD name TEXT; CREATE TABLE later (id INT)", connection);
        await change.ExecuteNonQueryAsync();
        await using var stranger = new NpgsqlConnection($"{world};Password=other");
        Assert.Contains("password authentication failed", (await Assert.ThrowsAsync<PostgresException>(stranger.OpenAsync)).Message);
        await using var cache = await ConnectionMultiplexer.ConnectAsync(
            gateway["ConnectionStrings__cache"].Replace("redis:6379", $"127.0.0.1:{redisPort}"));
        await cache.GetDatabase().PingAsync();
        Assert.Contains("NOAUTH", await Published.ToolAsync("redis-cli", "-p", $"{redisPort}", "ping"));
        await sqlProcess.KillAsync();

        async Task<bool> SucceedsAsync(IEnumerable<string> command)
        {
            await using var client = ChildProcess.Start(_folder, command, variables);
            await client.WaitForExitAsync(Wait.Limit);
            Assert.False(sqlProcess.HasExited, sqlProcess.Output);
            return client.ExitCode == 0;
        }

        V1Container Server(string name) =>
            objects.OfType<V1StatefulSet>().Single(one => one.Name() == name).Spec.Template.Spec.Containers[0];

        Dictionary<string, string> Variables(V1Container container)
        {
            var set = new Dictionary<string, string>();
            foreach (var one in container.Env)
                set[one.Name] = one.ValueFrom?.SecretKeyRef is { } secret ? keys[secret.Key] : Expand(one.Value ?? "", set);
            return set;
        }

        static string Expand(string text, Dictionary<string, string> set) =>
            set.Aggregate(text, (expanded, one) => expanded.Replace($"$({one.Key})", one.Value));
    }

    /// <summary>If this fails, generate it again as <c>tests/Fixtures/README.md</c> says.</summary>
    [Fact]
    public async Task The_recorded_output_has_the_resources_and_ports_of_the_manifest() => Assert.Equal(
        Resources().Where(one => one.Value!["bindings"] is not null)
            .Select(one => $"{one.Key}: {string.Join(' ', one.Value!["bindings"]!.AsObject().Select(port => port.Key))}").Order(),
        new ClusterObjects(await Published.ToolAsync("kubectl", "kustomize", Recorded)).All.OfType<V1Service>()
            .Select(one => $"{one.Name()}: {string.Join(' ', one.Spec.Ports.Select(port => port.Name))}").Order());

    private static JsonObject Resources() =>
        JsonNode.Parse(File.ReadAllText(SourceRoot.Find("aspire-manifest.json")))!["resources"]!.AsObject();

    private async Task<List<IKubernetesObject<V1ObjectMeta>>> ApplyAsync()
    {
        Copy(SourceRoot.Find("deploy", "aspirate"), Path.Combine(_folder, "deploy", "aspirate"));
        Copy(Recorded, Path.Combine(_folder, "PlanetarySurvival.AppHost", "aspirate-output"));
        return new ClusterObjects(await Published.ToolAsync(
            "kubectl", "kustomize", "--load-restrictor", "LoadRestrictionsNone", Path.Combine(_folder, "deploy", "aspirate"))).All;
    }

    /// <summary>Begins with the secret of release 1.3, which has no passwords, and a gateway of an earlier release. Returns its keys.</summary>
    private async Task<Dictionary<string, string>> RunScriptTwiceAsync()
    {
        await using var plane = new ControlPlane();
        await plane.StartAsync();
        await plane.RunAsync(
            "kubectl", "create", "secret", "generic", "mesh-secrets", "--from-literal=mesh-secret=old", "--from-literal=ticket-secret=old",
            "--from-literal=account-keys=old");

        // No pod becomes ready here, and validation would take most of the time.
        var kubectl = Path.Combine(_folder, "kubectl");
        File.WriteAllText(kubectl, $"""
            #!/bin/sh
            case $2 in rollout) exit ;; apply) set -- "$@" --validate=false --openapi-patch=false ;; esac
            exec {SystemPart.Find("kubectl")} "$@"
            """);
        await ChildProcess.RunAsync(_folder, ["chmod", "+x", kubectl]);

        string[] script =
            ["env", $"KUBECONFIG={plane.AdminAccess}", $"PATH={_folder}:{Environment.GetEnvironmentVariable("PATH")}", "deploy/aspirate/apply"];
        await plane.RunAsync("kubectl", "create", "deployment", "gateway", "--image=gateway", "--replicas=0");
        await AssertRefusedAsync("of release 1.3 or earlier. Upgrade it to 2.0 first");
        await plane.RunAsync("kubectl", "label", "deployment", "gateway", "planetary-survival/release=2");
        await AssertRefusedAsync("of release 2.0, which cannot run beside 3.0");
        await plane.RunAsync("kubectl", "delete", "deployment", "gateway");

        var (keys, claims) = await RunAsync();
        var again = await RunAsync();
        Assert.Equal(keys, again.Keys);
        Assert.Superset(claims, again.Claims);
        Assert.Equal(("old", 48, 48), (keys["account-keys"], keys["database-password"].Length, keys["cache-password"].Length));
        return keys;

        async Task AssertRefusedAsync(string reason)
        {
            await using var refused = ChildProcess.Start(_folder, script);
            await refused.WaitForExitAsync(Wait.Limit);
            Assert.Equal(1, refused.ExitCode);
            Assert.Contains($"Nothing was changed. This mesh is {reason}", refused.Output, StringComparison.Ordinal);
        }

        async Task<(Dictionary<string, string> Keys, HashSet<string> Claims)> RunAsync()
        {
            await ChildProcess.RunAsync(_folder, script);
            var secret = await plane.Client.CoreV1.ReadNamespacedSecretAsync("mesh-secrets", "default");
            var volumes = await plane.Client.CoreV1.ListNamespacedPersistentVolumeClaimAsync("default");
            var texts = secret.Data.ToDictionary(key => key.Key, key => Encoding.ASCII.GetString(key.Value));
            return (texts, [.. volumes.Items.Select(one => one.Uid())]);
        }
    }

    private static void Copy(string from, string to)
    {
        Directory.CreateDirectory(to);

        foreach (var file in Directory.EnumerateFiles(from))
            File.Copy(file, Path.Combine(to, Path.GetFileName(file)));
        foreach (var folder in Directory.EnumerateDirectories(from))
            Copy(folder, Path.Combine(to, Path.GetFileName(folder)));
    }
}
