using k8s.Models;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Publishing;

/// <summary>A value of the chart has the effect that was meant, or is refused.</summary>
[Trait("Tier", "2")]
public sealed class CheckedValuesTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Theory]
    [InlineData("tag=1.2.1", "at '': additional properties 'tag' not allowed")]
    [InlineData("platform.domian=example.org", "'domian' not allowed")]
    [InlineData("platform.edgeHost=a", "at '': additional properties 'edgeHost' not allowed")]
    [InlineData("platform.front.edgehost=a", "at '/front': additional properties 'edgehost' not allowed")]
    [InlineData("platform.database.replica=5", "at '/database': additional properties 'replica' not allowed")]
    [InlineData("platform.scaling.gameserver.max=5", "at '/scaling': additional properties 'gameserver' not allowed")]
    [InlineData("platform.sizes.redis.memroy=1Gi", "at '/sizes/redis': additional properties 'memroy' not allowed")]
    [InlineData("platform.secrets.stores.aws.regoin=a", "Did you mean platform.secrets.stores.aws.region?")]
    [InlineData("platform.settings.Planet__Sead=1", "Did you mean Planet__Seed?")]
    [InlineData("platform.settings.Planet__Speed=1", "set it in the AppHost")]
    [InlineData("parameters.gateway.image=a", "at '/parameters/gateway': additional properties 'image' not allowed")]
    [InlineData("config.gateway.Planet__Seed=1", "at '/config/gateway': additional properties 'Planet__Seed' not allowed")]
    [InlineData("platform.settings.Planet.Seed=1", "at '/settings/Planet': got object")]
    [InlineData("platform.settings.a b=1", "not the name of an environment variable")]
    [InlineData("platform.coordinators=11", "at '/coordinators': maximum: got 11, want 10")]
    [InlineData("platform.scaling.provider=kedda", "one of hpa, keda")]
    [InlineData("platform.scaling.gateway.min=3", "more than its max of 2")]
    [InlineData("platform.sizes.gateway.memory=3000Mi", "more than its memoryMax of 2Gi")]
    [InlineData("platform.sizes.gateway.memory=1GB", "must be a quantity")]
    [InlineData("platform.networks.database={10.0.0.1}", "must be an address range")]
    [InlineData("platform.domain=https://example.org", "must be a host name")]
    [InlineData("platform.imageMirror=mirror/hub", "must be a host with a dot or a port")]
    [InlineData("platform.standby=maybe", "must be true or false")]
    [InlineData("platform.tag=110", "at '/tag': got number, want null or string")]
    [InlineData("platform.secrets.provider=safe", "one of platform.secrets.stores")]
    public async Task A_wrong_value_is_refused_with_its_cause(string set, string cause) =>
        Assert.Contains(cause, await RefusalAsync($"--set={set}"), StringComparison.Ordinal);

    [Fact]
    public async Task Values_arrive_as_they_were_typed()
    {
        File.WriteAllText(_file, """
            x-size: &size { storage: 20000000000 }
            platform:
              domain: Example.ORG
              standby: "false"
              coordinators: "5"
              settings: { Planet__Seed: 20270104, "Planet:RadiusMetres": 16000, Mine__Small: -0.00001, Mine__On: true }
              front: { edgeAnnotations: { interval: 5 }, ingress: true }
              backups: { places: s3://one, keysCopied: "True" }
              sizes: { alertmanager: *size }
              secrets: { stores: { azurekv: { vaultUrl: a }, aws: { role: b } } }
            config: { gateway: { HTTP_PORTS: 12345678, Mesh__Name: 'a "b" \c' } }
            """);

        var chart = await ClusterObjects.RenderAsync("kind", "", $"--values={_file}");

        var (settings, gateway) = (chart.One<V1ConfigMap>("mesh-settings").Data, chart.One<V1ConfigMap>("gateway-config").Data);
        Assert.Equal(("20270104", "16000"), (settings["Planet__Seed"], settings["Planet__RadiusMetres"]));
        Assert.Equal(("-0.00001", "true"), (settings["Mine__Small"], settings["Mine__On"]));
        Assert.Equal(("12345678", """a "b" \c"""), (gateway["HTTP_PORTS"], gateway["Mesh__Name"]));
        Assert.Contains("Raft__Members__4", settings);
        Assert.Equal("example.org", chart.One<V1Ingress>("gateway").Spec.Rules[0].Host);
        Assert.StartsWith("--to=s3://one/", chart.Pod("backup-daily").Spec.Containers[0].Args[^1]);
        var claim = chart.One<V1StatefulSet>("alertmanager").Spec.VolumeClaimTemplates.Single();
        Assert.Equal(20e9, claim.Spec.Resources.Requests["storage"].ToDouble());
    }

    [Theory]
    [InlineData("2")]
    [InlineData("11")]
    [InlineData("3.5")]
    public async Task A_quoted_number_has_the_same_bounds(string count) => Assert.Contains(
        "must be a whole number from 3 to 10", await RefusalAsync($"--set-string=platform.coordinators={count}"), StringComparison.Ordinal);

    [Fact]
    public async Task Backups_that_leave_the_cluster_need_copies_of_the_keys() => Assert.Contains(
        "set platform.backups.keysCopied to true", await RefusalAsync("--set=platform.backups.places={s3://a}"), StringComparison.Ordinal);

    [Fact]
    public async Task A_number_that_Helm_has_rounded_is_refused()
    {
        File.WriteAllText(_file, "platform: { settings: { Planet__Seed: 9007199254740993 } }");

        Assert.Contains("Planet__Seed would not arrive as typed", await RefusalAsync($"--values={_file}"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("platform.registry=ours.test", "^(ours.test|docker.io/[a-z]+|registry.k8s.io)/")]
    [InlineData("platform.imageMirror=https://mirror.test/hub/", "^mirror.test/hub/[a-z]")]
    public async Task Each_image_has_a_registry_also_with_the_short_names_of_1_2(string set, string pattern)
    {
        var chart = await ClusterObjects.RenderAsync(
            "kind", $"{set},platform.monitoring.elasticsearch=true,platform.images.redis=redis:8.2");

        Assert.All(
            chart.Pods.SelectMany(pod => pod.Spec.Containers.Concat(pod.Spec.InitContainers ?? [])),
            container => Assert.Matches(pattern, container.Image));
        Assert.EndsWith("/library/redis:8.2", chart.Pod("redis").Spec.Containers[0].Image);
    }

    [Fact]
    public async Task The_port_of_a_backup_store_is_opened_for_whatever_writes_backups()
    {
        var chart = await ClusterObjects.RenderAsync("kind", "platform.backups.port=9000");

        Assert.Equal(
            ["cockroachdb", "ops"],
            chart.All.OfType<V1NetworkPolicy>().Where(policy => policy.Spec.Egress.Any(rule => rule.Ports[0].Port.Value == "9000"))
                .Select(policy => policy.Name()).Order());
    }

    private static async Task<string> RefusalAsync(string argument)
    {
        SystemPart.Require(SystemPart.Find("helm") is not null, "helm");

        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => ChildProcess.RunAsync(
            Published.Chart, ["helm", "template", ".", "--kube-version=1.35.0", "--values=values/kind.yaml", argument]));
        return refusal.Message.Split('\n', 2)[1];
    }
}
