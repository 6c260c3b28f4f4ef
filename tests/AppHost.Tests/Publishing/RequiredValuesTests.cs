using System.Text.RegularExpressions;
using k8s.Models;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Publishing;

/// <summary>Which values an install needs, and which it does without.</summary>
[Trait("Tier", "2")]
public sealed class RequiredValuesTests
{
    [Theory]
    [InlineData("k3s", "", "front.edgeHost")]
    [InlineData("development", "", "front.edgeHost")]
    [InlineData("elasticsearch", "", "front.edgeHost")]
    [InlineData("kind", "platform.front.edgeHost=,platform.domain=", "front.edgeHost")]
    [InlineData("kind", "platform.database.replicas=0,platform.registry=registry.example.com", "database.connection registry")]
    [InlineData(
        "eks", "", "accounts.cockroachdb.eks.amazonaws.com/role-arn backups.places[0] backups.places[1] domain registry secrets.stores.aws.region tag")]
    [InlineData(
        "gke", "platform.domain=,platform.backups.places={gs://a}",
        "accounts.cockroachdb.iam.gke.io/gcp-service-account domain registry secrets.stores.gcpsm.projectID tag")]
    [InlineData("staging", "platform.front.edgeHost=192.0.2.1", "backups.places[0] domain secrets.stores.vault.server")]
    public async Task An_install_names_each_value_that_is_missing_or_a_placeholder(string values, string set, string missing)
    {
        SystemPart.Require(SystemPart.Find("helm") is not null, "helm");

        var refusal = await Assert.ThrowsAsync<InvalidOperationException>(() => ChildProcess.RunAsync(
            Published.Chart, ["helm", "template", ".", "--kube-version=1.35.0", $"--values={Published.Values(values)}", $"--set={set}"]));

        Assert.Equal(missing.Split(' '), Regex.Matches(refusal.Message, @"Set platform\.([^: ]+)").Select(match => match.Groups[1].Value).Order());
    }

    [Fact]
    public async Task An_install_accepts_placeholders_when_they_are_allowed()
    {
        var chart = await ClusterObjects.RenderAsync("development", "platform.allowPlaceholders=true");

        Assert.Equal("play.planetary-survival.example.com", chart.Pod("gateway").Spec.Containers[0].Env.Single(one => one.Name == "Edge__Host").Value);
    }

    /// <summary>Null removes a key, as <c>--reuse-values</c> does with those that an earlier release did not have.</summary>
    [Fact]
    public async Task Values_without_the_newer_keys_give_the_same_installation()
    {
        string[] newer =
        [
            "registry", "tag", "allowPlaceholders", "front.httpsPort", "front.nodePorts", "front.ingress", "front.anyHost", "secrets.omit",
            "certificates.acmeSolver", "networks.dns",
        ];
        var set = string.Join(',', newer.Select(key => $"platform.{key}=null"));

        var chart = await ClusterObjects.RenderAsync("production", $"{set},config.gateway.Endpoints__LiteNetLibOffset=null", "--is-upgrade");

        Assert.Equal("3", chart.One<V1ConfigMap>("gateway-config").Data["Endpoints__LiteNetLibOffset"]);
        Assert.Equal(("LoadBalancer", 443), (chart.One<V1Service>("gateway-lb").Spec.Type, chart.One<V1Service>("gateway-lb").Spec.Ports.Single().Port));
        Assert.Equal(4, chart.One<V1Ingress>("gateway").Spec.Rules.Count);
        Assert.Equal("gateway:latest", chart.Pod("gateway").Spec.Containers[0].Image);
    }

    [Fact]
    public async Task An_image_that_is_set_by_name_takes_precedence()
    {
        var chart = await ClusterObjects.RenderAsync("kind", "platform.registry=mine/,parameters.gateway.gateway_image=other/gateway:7");

        Assert.Equal("other/gateway:7", chart.Pod("gateway").Spec.Containers[0].Image);
        Assert.Equal("mine/game-server:latest", chart.Pod("game-server").Spec.Containers[0].Image);
    }
}
