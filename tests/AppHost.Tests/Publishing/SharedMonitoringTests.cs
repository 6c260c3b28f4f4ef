using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using k8s.Models;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Publishing;

/// <summary>What a cluster's own Prometheus Operator and Grafana get.</summary>
[Trait("Tier", "2")]
public sealed partial class SharedMonitoringTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("monitoring-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task Their_Prometheus_may_reach_each_port_that_a_monitor_names_and_no_monitoring_pod_is_ours()
    {
        var chart = await RenderAsync();

        Assert.All(chart.Pods, pod => Assert.Equal("planetary-survival", pod.Namespace));
        Assert.DoesNotContain("Monitoring__Grafana", chart.One<V1ConfigMap>("mesh-settings").Data);
        Assert.Equal(4, chart.Custom("PodMonitor").Count());
        Assert.All(chart.Custom("PodMonitor"), monitor =>
        {
            var (role, name) = ((string)monitor["metadata"]!["name"]!, (string)monitor["spec"]!["podMetricsEndpoints"]![0]!["port"]!);
            var port = chart.Pod(role).Spec.Containers[0].Ports.Single(one => one.Name == name).ContainerPort;
            var peers = chart.One<V1NetworkPolicy>(role).Spec.Ingress.Where(rule => rule.Ports[0].Port.Value == $"{port}")
                .SelectMany(rule => rule.FromProperty);
            Assert.Contains(peers, peer => peer.PodSelector is null && peer.NamespaceSelector.MatchLabels.Values.Single() == "monitoring");
        });
        Assert.Contains("http://prometheus-operated.monitoring:9090", chart.Custom("ScaledObject").First().ToJsonString());
    }

    [Fact]
    public async Task Rules_see_only_the_mesh_s_namespace()
    {
        var rules = (await RenderAsync()).Custom("PrometheusRule").Single()["spec"]!;
        File.WriteAllText(Path.Combine(_folder, "rules.yml"), rules.ToJsonString());
        File.WriteAllText(Path.Combine(_folder, "test.yml"), """
            rule_files: [rules.yml]
            tests:
              - interval: 1m
                input_series:
                  - { series: 'up{namespace="shop", job="gateway", instance="theirs"}', values: 0+0x20 }
                  - { series: 'up{namespace="planetary-survival", job="gateway", instance="ours"}', values: 0+0x20 }
                  - { series: 'kube_statefulset_replicas{namespace="shop", statefulset="redis"}', values: 3x20 }
                  - { series: 'kube_statefulset_status_replicas_ready{namespace="shop", statefulset="redis"}', values: 0+0x20 }
                  - series: 'kube_cronjob_status_last_successful_time{namespace="planetary-survival", cronjob="backup-daily"}'
                    values: 1x20
                  - series: 'kube_cronjob_status_last_successful_time{namespace="planetary-survival", cronjob="restore-drill"}'
                    values: 1x20
                promql_expr_test:
                  - expr: count by (alertname, instance, namespace) (ALERTS{alertname=~"ServerDown|PodsMissing|BackupMissing"})
                    eval_time: 20m
                    exp_samples: [{ labels: '{alertname="ServerDown", instance="ours", namespace="planetary-survival"}', value: 1 }]
            """);

        Assert.Contains("SUCCESS", await Published.ToolAsync("promtool", "test", "rules", Path.Combine(_folder, "test.yml")));
    }

    [Fact]
    public async Task Each_query_of_rules_and_dashboards_is_valid_and_names_the_namespace_with_each_metric()
    {
        var chart = await RenderAsync();
        var dashboards = chart.All.OfType<V1ConfigMap>().Where(map => map.GetLabel("grafana_dashboard") == "1")
            .Select(map => JsonNode.Parse(map.Data.Single().Value)!).ToList();
        var queries = dashboards.SelectMany(one => one["panels"]!.AsArray()).SelectMany(panel => panel!["targets"]?.AsArray() ?? [])
            .Concat(chart.Custom("PrometheusRule").Single()["spec"]!["groups"]!.AsArray().SelectMany(group => group!["rules"]!.AsArray()))
            .Select(one => Variable().Replace(((string)one!["expr"]!).Replace("$__rate_interval", "1m").Replace("$__range", "1h"), "1"))
            .ToList();
        var records = queries.Select((expr, i) => new { record = $"query{i}", expr });
        var rules = new { groups = new[] { new { name = "all", rules = records } } };
        File.WriteAllText(Path.Combine(_folder, "rules.yml"), JsonSerializer.Serialize(rules));
        var metrics = MetricRow().Matches(File.ReadAllText(SourceRoot.Find("docs", "metrics.md"))).Select(row => row.Groups[1].Value);
        var names = string.Join('|', [.. metrics, "up", "ALERTS", @"(kube|dotnet|capacity)\w*"]);
        var unscoped = new Regex($@"\b({names})(_bucket|_count|_sum)?\b(?!\{{namespace=)");

        Assert.Equal(Directory.GetFiles(SourceRoot.Find("deploy", "monitoring", "grafana", "dashboards")).Length, dashboards.Count);
        Assert.Contains("SUCCESS", await Published.ToolAsync("promtool", "check", "rules", Path.Combine(_folder, "rules.yml")));
        Assert.All(queries, query => Assert.DoesNotMatch(unscoped, query));
        Assert.Matches(unscoped, "sum(active_players)");
    }

    private static Task<ClusterObjects> RenderAsync() =>
        ClusterObjects.RenderAsync("production", "", "--is-upgrade", $"--values={Published.Values("prometheus-operator")}");

    [GeneratedRegex(@"\$[a-z_]+")]
    private static partial Regex Variable();

    [GeneratedRegex(@"(?m)^\| `(\w+)` \| (?:gauge|counter|histogram) ")]
    private static partial Regex MetricRow();
}
