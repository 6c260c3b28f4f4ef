using System.Text.Json.Nodes;
using k8s.Models;

namespace PlanetarySurvival.AppHost.Tests.Publishing;

/// <summary>The chart's Grafana, which no test can run.</summary>
public sealed class GrafanaTests
{
    private static readonly ClusterObjects Chart = ClusterObjects.Production();
    private static readonly JsonNode[] Dashboards = [.. Chart.One<V1ConfigMap>("grafana-dashboards").Data.Values.Select(json => JsonNode.Parse(json)!)];

    /// <summary>A range query would name every coordinator that led at some time in the range.</summary>
    [Fact]
    public void The_leader_panel_shows_only_the_present_leader()
    {
        var panel = Dashboards.SelectMany(one => one["panels"]!.AsArray()).Single(one => (string?)one!["options"]?["textMode"] == "name")!;

        Assert.True((bool?)panel["targets"]![0]!["instant"]);
    }

    /// <summary>Grafana reads its provisioning files only at start.</summary>
    [Fact]
    public void Grafana_restarts_when_its_provisioning_changes() =>
        Assert.Contains("planetary-survival/settings", Chart.One<V1StatefulSet>("grafana").Spec.Template.Metadata.Annotations.Keys);
}
