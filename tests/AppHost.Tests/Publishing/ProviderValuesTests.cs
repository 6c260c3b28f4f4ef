using System.Globalization;
using k8s.Models;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Publishing;

/// <summary>The values for k3s, kind, EKS and GKE, with nothing added but what the documentation asks for.</summary>
public sealed class ProviderValuesTests
{
    private const string Cloud = "platform.domain=example.org,platform.registry=images.example.org/planet,platform.tag=1.2.3,platform.backups.places={x://a}";
    private const string Nlb = "service.beta.kubernetes.io/aws-load-balancer-";

    [Fact]
    [Trait("Tier", "2")]
    public async Task On_k3s_Traefik_reaches_the_gateway_and_keeps_its_ports()
    {
        var chart = await ClusterObjects.RenderAsync("k3s", "platform.front.edgeHost=192.0.2.1");
        var http = chart.One<V1NetworkPolicy>("gateway").Spec.Ingress.Where(rule => rule.Ports.Any(port => port.Port.Value == "8080"));

        Assert.Contains(http.SelectMany(rule => rule.FromProperty), peer => peer.NamespaceSelector.MatchLabels.Values.Single() == "kube-system");
        Assert.Equal(8443, chart.One<V1Service>("gateway-lb").Spec.Ports.Single().Port);
        Assert.Single(chart.One<V1Ingress>("gateway").Spec.Rules, rule => rule.Host is null);

        // Claims are immutable, and k3s was first installed with the development values.
        Assert.Equal(Claims(await ClusterObjects.DevelopmentAsync()), Claims(chart));

        static IEnumerable<string> Claims(ClusterObjects chart) =>
            from set in chart.All.OfType<V1StatefulSet>()
            from claim in set.Spec.VolumeClaimTemplates
            select $"{set.Name()} {claim.Spec.StorageClassName} {claim.Spec.Resources.Requests["storage"]}";
    }

    [Theory]
    [InlineData(false, "traefik.io/v1alpha1/Middleware", "router.middlewares=planetary-survival-gateway@kubernetescrd")]
    [InlineData(false, "v1", "router.tls=true")]
    [InlineData(true, "traefik.io/v1alpha1/Middleware", "")]
    [Trait("Tier", "2")]
    public async Task On_k3s_Traefik_serves_plain_HTTP_only_if_asked(bool isAsked, string kind, string annotation)
    {
        var chart = await ClusterObjects.RenderAsync(
            "k3s", $"platform.front.edgeHost=192.0.2.1{(isAsked ? ",platform.front.plainHttp=true" : "")}", $"--api-versions={kind}");

        Assert.Equal(annotation, string.Concat(
            from one in chart.One<V1Ingress>("gateway").Metadata.Annotations
            where one.Key.StartsWith("traefik.", StringComparison.Ordinal)
            select $"{one.Key.Split('/')[1]}={one.Value}"));
        Assert.Equal(
            annotation.Contains('@') ? ["https"] : [],
            chart.Custom("Middleware").Select(one => $"{one["spec"]!["redirectScheme"]!["scheme"]}"));
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task A_new_world_runs_its_game_unless_the_values_say_otherwise()
    {
        const string Setting = "Game__ActivateInNewWorld";
        var without = await ClusterObjects.RenderAsync("kind", $"platform.settings.{Setting}=false");

        Assert.Equal("true", ClusterObjects.Production().One<V1ConfigMap>("mesh-settings").Data[Setting]);
        Assert.Equal("false", without.One<V1ConfigMap>("mesh-settings").Data[Setting]);
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task On_kind_the_cluster_publishes_the_node_ports()
    {
        var chart = await ClusterObjects.RenderAsync("kind");
        var cluster = File.ReadAllText(SourceRoot.Find("deploy", "kind-cluster.yaml"));

        Assert.All(["game-server-lb", "gateway-lb"], name =>
        {
            var service = chart.One<V1Service>(name).Spec;
            var port = service.Ports.Single();
            Assert.Equal("NodePort", service.Type);
            Assert.Contains($"containerPort: {port.NodePort}, hostPort: {port.Port}, protocol: {port.Protocol ?? "TCP"}", cluster, StringComparison.Ordinal);
        });
    }

    [Fact]
    public void A_terminating_gateway_relays_until_its_readiness_probe_has_failed()
    {
        var pod = ClusterObjects.Production().Pod("gateway").Spec;
        var gateway = pod.Containers[0];
        var linger = TimeSpan.Parse(gateway.Env.Single(one => one.Name == "Edge__LingerMax").Value, CultureInfo.InvariantCulture).TotalSeconds;

        Assert.True(linger > gateway.ReadinessProbe.PeriodSeconds * gateway.ReadinessProbe.FailureThreshold);
        Assert.True(pod.TerminationGracePeriodSeconds > gateway.Lifecycle.PreStop.Sleep.Seconds + linger);
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task On_EKS_both_load_balancers_are_public_and_drop_a_gateway_before_it_stops()
    {
        var chart = await ClusterObjects.RenderAsync(
            "eks", $@"{Cloud},platform.secrets.stores.aws.region=eu-west-1,platform.accounts.cockroachdb.eks\.amazonaws\.com/role-arn=arn");

        Assert.All(["game-server-lb", "gateway-lb"], name =>
        {
            var set = chart.One<V1Service>(name).Metadata.Annotations;
            Assert.Equal(("external", "internet-facing", "instance"), (set[$"{Nlb}type"], set[$"{Nlb}scheme"], set[$"{Nlb}nlb-target-type"]));
            Assert.Contains("cross_zone.enabled=true", set[$"{Nlb}attributes"], StringComparison.Ordinal);
            Assert.InRange(Check("timeout"), 2, Check("interval") - 1);
            Assert.True(
                Check("interval") * (Check("unhealthy-threshold") + 1) < chart.Pod("gateway").Spec.Containers[0].Lifecycle.PreStop.Sleep.Seconds);

            int Check(string what) => int.Parse(set[$"{Nlb}healthcheck-{what}"], CultureInfo.InvariantCulture);
        });
        Assert.Equal("eu-west-1", Solver(chart, "route53", "region"));
        Assert.Equal(
            ["game-server", "gateway", "mesh-coordinator", "ops"],
            chart.Pods.SelectMany(pod => pod.Spec.Containers).Select(container => container.Image.Split('/', ':'))
                .Where(image => image is ["images.example.org", "planet", _, "1.2.3"]).Select(image => image[2]).Distinct().Order(StringComparer.Ordinal));
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task On_GKE_nothing_is_left_of_AWS_and_the_nodes_can_be_reached_under_Cilium()
    {
        var chart = await ClusterObjects.RenderAsync(
            "gke", $@"{Cloud},platform.secrets.stores.gcpsm.projectID=mine,platform.accounts.cockroachdb.iam\.gke\.io/gcp-service-account=writer",
            "--set=platform.secrets.omit={slack-url}");

        Assert.Empty(chart.All.OfType<V1StorageClass>());
        Assert.Empty(chart.All.OfType<V1Ingress>());
        Assert.Equal("mine", Solver(chart, "cloudDNS", "project"));
        Assert.Equal(
            ["database-licence", "mesh-secrets", "monitoring-secrets", "pagerduty-key"],
            chart.Custom("ExternalSecret").Select(secret => (string?)secret["metadata"]!["name"]).Order());
        Assert.Equal(
            ["10250", "443", "53"],
            Egress(chart, "prometheus").Where(rule => rule.To is null).Select(rule => rule.Ports[0].Port.Value).Order());
    }

    [Theory]
    [InlineData("1.34.2-eks-1", "$(NODE)")]
    [InlineData("1.35.0-gke.1", "")]
    [Trait("Tier", "2")]
    public async Task Game_servers_may_read_their_node_only_where_Kubernetes_does_not_pass_on_its_zone(string version, string node)
    {
        var chart = await ClusterObjects.RenderAsync("kind", "platform.networks.api-server={192.0.2.1/32}", $"--kube-version={version}");
        var variables = chart.Pod("game-server").Spec.Containers[0].Env.SkipWhile(one => one.ValueFrom?.FieldRef?.FieldPath != "spec.nodeName");
        var peers = Egress(chart, "game-server").SelectMany(rule => rule.To.Select(peer => $"{peer.IpBlock?.Cidr}:{rule.Ports[0].Port.Value}")).ToList();

        Assert.Equal(node, variables.Single(one => one.Name == "Mesh__ZoneFromNode").Value);
        Assert.Equal(node != "", chart.One<V1ServiceAccount>("game-server").AutomountServiceAccountToken);
        Assert.Equal(node != "", chart.All.OfType<V1ClusterRoleBinding>().Any(binding => binding.Subjects.Single().Name == "game-server"));
        Assert.Equal(node != "", peers.Contains("192.0.2.1/32:443"));

        // NodeLocal DNSCache and Cloud DNS.
        Assert.Contains("169.254.0.0/16:53", peers);
    }

    private static IList<V1NetworkPolicyEgressRule> Egress(ClusterObjects chart, string role) => chart.One<V1NetworkPolicy>(role).Spec.Egress;

    private static string? Solver(ClusterObjects chart, string provider, string field)
    {
        var issuer = Assert.Single(chart.Custom("ClusterIssuer"));
        var certificate = Assert.Single(chart.Custom("Certificate"), one => (string?)one["spec"]!["secretName"] == "gateway-tls");
        Assert.Equal((string?)issuer["metadata"]!["name"], (string?)certificate["spec"]!["issuerRef"]!["name"]);
        return (string?)issuer["spec"]!["acme"]!["solvers"]![0]!["dns01"]![provider]![field];
    }
}
