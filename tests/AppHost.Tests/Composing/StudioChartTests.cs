using k8s.Models;
using PlanetarySurvival.AppHost.Tests.Publishing;
using PlanetarySurvival.Hosting;

namespace PlanetarySurvival.AppHost.Tests.Composing;

/// <summary>The chart of an application with parts and services of its own.</summary>
[Trait("Tier", "2")]
public sealed class StudioChartTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("apphost-tests-").FullName;
    private readonly IDistributedApplicationBuilder _builder;

    public StudioChartTests() => _builder = StudioHost.Create("--operation=publish", $"--output-path={_folder}");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task A_service_is_published_with_its_address_its_key_and_its_text_unchanged()
    {
        const string Text = "\"a\" `b` {{ c }} {d.e} \\ é\n";
        var sql = _builder.AddPostgres("sql");
        var mesh = _builder.AddMesh(sql.AddDatabase("planet"), _builder.AddRedis("memory")).WithSetting("Planet:RadiusMetres", "9000");
        _builder.AddDotnetProject("my-shop", StudioHost.Play).WithHttpsEndpoint(7001).WithHttpEndpoint(5001).WithReplicas(2)
            .WithReference(mesh).WithReference(sql.AddDatabase("orders")).WithArgs(Text).WithEnvironment("Motto", Text)
            .WithEnvironment("Token", _builder.AddParameter("token", "hunter2", secret: true));
        mesh.Resource.Gateway.WithEnvironment("Steam__ApiKey", _builder.AddParameter("steam", "hunter2", secret: true));
        _builder.AddProjectResource("local").WithReference(mesh).ExcludeFromManifest();

        var chart = await RenderAsync();

        var (settings, shop) = (chart.One<V1ConfigMap>("my-shop-config").Data, chart.Pod("my-shop").Spec.Containers.Single());
        Assert.Equal(("http://gateway-service:8080", "8080"), (settings["MESH_URI"], settings["HTTP_PORTS"]));
        Assert.Equal((Text, Text, 2), (settings["Motto"], shop.Args.Single(), chart.One<V1Deployment>("my-shop").Spec.Replicas));
        Assert.Equal(
            ["supplied-settings/my-shop.ConnectionStrings__orders", "mesh-secrets/my-shop-api-key", "supplied-settings/my-shop.Token"],
            SecretsOf(chart, "my-shop"));
        var files = chart.Pod("gateway").SecretFiles;
        Assert.Equal("mesh-secrets/my-shop-api-key", files["ServiceKeys__Service__my-shop"]);
        Assert.Equal("supplied-settings/steam", files["Steam__ApiKey"]);
        Assert.Contains("my-shop-api-key", chart.GeneratedKeys("planetary-survival", "mesh-secrets"));
        Assert.Equal("planetary-survival", chart.One<V1ServiceAccount>("my-shop").Namespace());
        Assert.Equal((true, false), (chart.Permit("my-shop", "gateway", 8080), chart.Permit("my-shop", "cockroachdb", 26257)));
        Assert.Equal("9000", chart.One<V1ConfigMap>("game-server-config").Data["Planet__RadiusMetres"]);
        Assert.DoesNotContain(Directory.GetFiles(_folder, "*", SearchOption.AllDirectories), f => File.ReadAllText(f).Contains("hunter2"));
    }

    [Fact]
    public async Task Connection_strings_replace_the_servers_of_the_chart_also_for_backups()
    {
        _builder.AddMesh(_builder.AddConnectionString("sql"), _builder.AddConnectionString("memory"));

        var chart = await RenderAsync();

        Assert.DoesNotContain(chart.Pods, pod => pod.Name is "cockroachdb" or "redis");
        Assert.Equal(["supplied-settings/cache", "supplied-settings/world"], SecretsOf(chart, "game-server"));
        Assert.Equal(["supplied-settings/world"], SecretsOf(chart, "backup-daily"));
        Assert.Contains(chart.One<V1NetworkPolicy>("external-stores").Spec.Egress.Single().To, peer => peer.IpBlock is not null);
    }

    [Fact]
    public async Task An_address_that_exists_only_locally_is_refused()
    {
        var other = _builder.AddProjectResource("other").WithHttpEndpoint();
        _builder.AddProjectResource("shop").WithReference(_builder.AddMesh()).WithReference(other);

        var refusal = await Assert.ThrowsAsync<DistributedApplicationException>(RenderAsync);

        Assert.Contains("cannot express {other.bindings.http.url}", refusal.Message);
    }

    private static IEnumerable<string> SecretsOf(ClusterObjects chart, string pod) => chart.Pod(pod).Spec.Containers.Single().Env
        .Select(variable => variable.ValueFrom?.SecretKeyRef).OfType<V1SecretKeySelector>().Select(one => $"{one.Name}/{one.Key}");

    private async Task<ClusterObjects> RenderAsync()
    {
        await MeshCommandLine.RunAsync(_builder);
        return new(await Published.ToolAsync(
            "helm", "template", "planet", Path.Combine(_folder, "mesh"), "--kube-version=1.34.0",
            "--set=platform.front.edgeHost=127.0.0.1,platform.backups.places={s3://bucket},platform.backups.keysCopied=true"));
    }
}
