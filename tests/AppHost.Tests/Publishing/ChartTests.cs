using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using k8s;
using k8s.Models;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Publishing;

/// <summary>The chart in <c>deploy/kubernetes</c>.</summary>
public sealed partial class ChartTests : IDisposable
{
    private static readonly string Chart = Published.Chart;
    private static readonly ClusterObjects Production = ClusterObjects.Production();

    private readonly string _folder = Directory.CreateTempSubdirectory("chart-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("--publisher", "kubernetes")]
    [InlineData("--step", "publish")]
    [Trait("Tier", "2")]
    public async Task The_chart_in_the_repository_is_what_the_AppHost_writes(string name, string value)
    {
        SystemPart.Require(SystemPart.Find("helm") is not null, "helm");

        // Helm would read a file that is left over from another publication.
        var platform = Directory.CreateDirectory(Path.Combine(_folder, "charts", "platform"));
        File.WriteAllText(Path.Combine(platform.FullName, "values.schema.json"), "{}");
        await Published.RunAsync("--operation", "publish", name, value, "--output-path", _folder);

        Assert.Equal(Files(Chart), Files(_folder));
        Assert.All(Files(_folder), file => Assert.Equal(File.ReadAllText(Path.Combine(Chart, file)), File.ReadAllText(Path.Combine(_folder, file))));
    }

    [Theory]
    [InlineData("game-server-headless", "game-server", "7777/UDP 7778/TCP 7780/UDP 7946/UDP 8080/TCP 8081/TCP 9090/TCP")]
    [InlineData("game-server-lb", "gateway", "7777/UDP")]
    [InlineData("game-server-query", "game-server", "7778/TCP 7778/UDP")]
    [InlineData("mesh-coordinator", "mesh-coordinator", "8080/TCP 9090/TCP")]
    [InlineData("cockroachdb-public", "cockroachdb", "8080/TCP 26257/TCP")]
    [InlineData("redis-master", "redis", "6379/TCP")]
    [InlineData("grafana", "grafana", "3000/TCP")]
    [InlineData("prometheus", "prometheus", "9090/TCP")]
    public void Services_keep_their_released_names_and_ports(string name, string pods, string ports)
    {
        var service = Production.One<V1Service>(name).Spec;

        Assert.Equal(pods, Assert.Single(Production.Pods, pod => pod.Has(service.Selector)).Name);
        Assert.Equal(ports, string.Join(' ', service.Ports.OrderBy(port => port.Port).Select(port => $"{port.Port}/{port.Protocol ?? "TCP"}")));
    }

    [Fact]
    public void The_four_hosts_lead_to_the_gateway()
    {
        var ingress = Production.One<V1Ingress>("gateway").Spec;
        const string Domain = "planetary-survival.example.com";

        Assert.Equal([Domain, $"api.{Domain}", $"coordinator.{Domain}", $"monitoring.{Domain}"], ingress.Rules.Select(rule => rule.Host));
        Assert.Equal(ingress.Rules.Select(rule => rule.Host), Assert.Single(ingress.Tls).Hosts);
        Assert.All(ingress.Rules.Select(rule => Assert.Single(rule.Http.Paths).Backend.Service), service => Assert.Contains(
            Production.One<V1Service>(service.Name).Spec.Ports, port => port.Name == service.Port.Name && port.Port == 8080));
    }

    [Fact]
    public void The_production_ingress_demands_TLS_1_3()
    {
        var annotations = Production.One<V1Ingress>("gateway").Metadata.Annotations;

        Assert.Equal("1.3", annotations["projectcontour.io/tls-minimum-protocol-version"]);
        Assert.Equal("ELBSecurityPolicy-TLS13-1-3-2021-06", annotations["alb.ingress.kubernetes.io/ssl-policy"]);
    }

    [Theory]
    [InlineData("game-server", "mesh-secret ticket-secret")]
    [InlineData("mesh-coordinator", "mesh-secret")]
    [InlineData("gateway", "account-keys mesh-secret ticket-secret")]
    public void Programs_are_probed_go_one_by_one_and_have_their_own_secrets_alone(string name, string secrets)
    {
        var pod = Production.Pod(name);
        var container = Assert.Single(pod.Spec.Containers);

        Assert.Equal(("/health", 30), (container.LivenessProbe.HttpGet.Path, container.LivenessProbe.PeriodSeconds));
        Assert.Equal(
            ("/ready-or-standby", name == "gateway" ? 2 : 10), (container.ReadinessProbe.HttpGet.Path, container.ReadinessProbe.PeriodSeconds));
        Assert.Single(Production.All.OfType<V1PodDisruptionBudget>(), budget => pod.Has(budget.Spec.Selector.MatchLabels));
        Assert.Equal(secrets.Split(' ').Select(key => $"mesh-secrets/{key}"), pod.SecretFiles.Values);
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task No_secret_lies_in_the_repository()
    {
        Assert.Empty((await ClusterObjects.DevelopmentAsync()).All.OfType<V1Secret>());
        Assert.Empty(Production.All.OfType<V1Secret>());
    }

    /// <summary>In development a job makes the secrets, all but the public certificate, which is optional.</summary>
    [Fact]
    [Trait("Tier", "2")]
    public async Task Each_volume_setting_and_secret_that_a_pod_asks_for_is_there()
    {
        var chart = await ClusterObjects.DevelopmentAsync();
        Assert.All(chart.Pods, pod =>
        {
            var volumes = pod.Spec.Volumes ?? [];
            var containers = pod.Spec.Containers.Concat(pod.Spec.InitContainers ?? []).ToList();
            var claims = chart.All.OfType<V1StatefulSet>().Where(set => set.Name() == pod.Name).SelectMany(set => set.Spec.VolumeClaimTemplates ?? []);
            Assert.Equal(
                volumes.Select(volume => volume.Name).Concat(claims.Select(claim => claim.Name())).Order(),
                containers.SelectMany(container => container.VolumeMounts ?? []).Select(mount => mount.Name).Distinct().Order());

            var sources = containers.SelectMany(container => container.EnvFrom ?? []).ToList();
            var variables = containers.SelectMany(container => container.Env ?? []);
            foreach (var name in volumes.Select(volume => volume.ConfigMap?.Name).Concat(sources.Select(source => source.ConfigMapRef?.Name)).OfType<string>())
                Near<V1ConfigMap>(name);
            foreach (var secret in sources.Select(source => source.SecretRef).Where(secret => secret is { Optional: not true }))
                Keys(secret.Name);
            foreach (var secret in volumes.Select(volume => volume.Secret).Where(secret => secret is { Optional: not true }))
                Assert.Subset(Keys(secret.SecretName), (secret.Items ?? []).Select(item => item.Key).ToHashSet());
            foreach (var file in pod.SecretFiles.Values.Select(file => file.Split('/')))
                Assert.Contains(file[1], Keys(file[0]));
            foreach (var secret in variables.Select(variable => variable.ValueFrom?.SecretKeyRef).OfType<V1SecretKeySelector>())
                Assert.True(Keys(secret.Name).Contains(secret.Key) || secret is { Key: "database-licence", Optional: true }, secret.Key);

            HashSet<string> Keys(string name) => chart.GeneratedKeys(pod.Namespace, name);

            T Near<T>(string name) where T : IMetadata<V1ObjectMeta> =>
                Assert.Single(chart.All.OfType<T>(), one => (one.Namespace(), one.Name()) == (pod.Namespace, name));
        });
    }

    /// <summary>Helm would write nothing in the place of one that is missing.</summary>
    [Fact]
    public void Each_value_that_the_programs_templates_use_is_there()
    {
        var values = ValuesIn(Chart);
        values["platform"] = ValuesIn(Path.Combine(Chart, "charts", "platform"));
        var used = Directory.GetFiles(Path.Combine(Chart, "templates"), "*", SearchOption.AllDirectories)
            .SelectMany(file => Value().Matches(File.ReadAllText(file))).Select(value => value.Groups[1].Value).ToList();

        Assert.NotEmpty(used);
        Assert.All(used, path => path.Split('.').Aggregate((object)values, (level, name) => Assert.Contains(name, (IDictionary<object, object>)level)));

        static Dictionary<object, object> ValuesIn(string chart) =>
            KubernetesYaml.Deserialize<Dictionary<object, object>>(File.ReadAllText(Path.Combine(chart, "values.yaml")));
    }

    /// <summary>The profile "restricted" of Kubernetes' pod security standards, and nothing of an image can be changed.</summary>
    [Fact]
    public void Pods_have_no_rights_that_they_do_not_need() => Assert.All(Production.Pods, pod =>
    {
        var rights = pod.Spec.SecurityContext;
        Assert.Equal((true, 1000, "RuntimeDefault"), (rights.RunAsNonRoot, rights.RunAsUser, rights.SeccompProfile.Type));
        Assert.Equal(pod.Name is "node-exporter" or "fluent-bit", (pod.Spec.Volumes ?? []).Any(volume => volume.HostPath is not null));
        Assert.Equal(
            pod.Name is "mesh-coordinator" or "prometheus" or "kube-state-metrics" or "fluent-bit",
            Production.One<V1ServiceAccount>(pod.Spec.ServiceAccountName).AutomountServiceAccountToken);
        Assert.All(pod.Spec.Containers.Select(container => container.SecurityContext), own => Assert.Equal(
            (true, false, "ALL"), (own.ReadOnlyRootFilesystem, own.AllowPrivilegeEscalation, own.Capabilities.Drop.Single())));
    });

    /// <summary>Kubernetes pulls the tag "latest" every time by default, so an image that was loaded into the node would go unused.</summary>
    [Fact]
    public void Images_on_the_node_are_used() =>
        Assert.All(Production.Pods.SelectMany(pod => pod.Spec.Containers), container => Assert.Equal("IfNotPresent", container.ImagePullPolicy));

    /// <summary>The network policy controller of EKS allows a Service's address only if the policy's pod selector matches the Service's selector.</summary>
    [Fact]
    public void Services_select_pods_by_the_label_that_the_policies_use() =>
        Assert.All(Production.All.OfType<V1Service>(), service => Assert.Contains("planetary-survival/role", service.Spec.Selector));

    [Fact]
    public void A_missing_optional_secret_blocks_nothing()
    {
        string[] optional = ["database-licence", "pagerduty-key", "slack-url"];
        var secrets = Production.Custom("ExternalSecret").ToDictionary(
            secret => (string)secret["spec"]!["target"]!["name"]!, secret => secret["spec"]!["data"]!.AsArray().Select(one => (string)one!["secretKey"]!));
        var sources = Production.Pod("alertmanager").Spec.Volumes.Single(volume => volume.Name == "secrets").Projected.Sources;

        Assert.All(optional, key => Assert.Equal(key, Assert.Single(secrets, secret => secret.Value.Contains(key)).Key));
        Assert.All(optional, key => Assert.Single(secrets[key]));
        Assert.Equal(
            [("pagerduty-key", "pagerduty-key", true), ("slack-url", "slack-url", true)],
            sources.Select(source => (source.Secret.Name, source.Secret.Items.Single().Path, source.Secret.Optional is true)).Order());
    }

    [Theory]
    [InlineData("game-server")]
    [InlineData("mesh-coordinator")]
    [InlineData("gateway")]
    [InlineData("grafana")]
    [InlineData("backup-daily")]
    public void Each_address_that_a_pod_is_told_is_a_service_that_it_may_reach(string name)
    {
        var pod = Production.Pod(name);
        var monitoring = Production.One<V1ConfigMap>("mesh-settings").Data
            .Where(setting => name == "gateway" && setting.Key.StartsWith("Monitoring__", StringComparison.Ordinal));
        var addresses = pod.Spec.Containers[0].Env.Select(one => one.Value ?? "").Concat(monitoring.Select(setting => setting.Value))
            .SelectMany(value => Address().Matches(value.Replace("$(Mesh__Name)", $"{name}-0"))).ToList();

        Assert.NotEmpty(addresses);
        Assert.All(addresses, address =>
        {
            var service = Production.One<V1Service>(address.Groups["service"].Value);
            var port = service.Spec.Ports.First(port => $"{port.Port}" == address.Groups["port"].Value);
            Assert.Equal(address.Groups["namespace"] is { Success: true } other ? other.Value : pod.Namespace, service.Namespace());
            Assert.True(Production.Permit(name, Production.Pods.Single(target => target.Has(service.Spec.Selector)).Name, TargetOf(port)));
        });
    }

    [Theory]
    [InlineData("prometheus", "game-server", 8081, "TCP", true)]
    [InlineData("redis", "redis", 26379, "TCP", true)]
    [InlineData("gateway", "game-server", 7777, "UDP", true)]
    [InlineData("mesh-coordinator", "game-server", 7946, "UDP", true)]
    [InlineData("game-server", "mesh-coordinator", 7946, "UDP", true)]
    [InlineData("game-server", "mesh-coordinator", 7946, "TCP", false)]
    [InlineData("game-server", "gateway", 8080, "TCP", false)]
    [InlineData("grafana", "cockroachdb", 26257, "TCP", false)]
    public void Policies_permit_what_is_needed_and_no_more(string from, string to, int port, string protocol, bool isPermitted) =>
        Assert.Equal(isPermitted, Production.Permit(from, to, port, protocol));

    [Fact]
    public void Policies_select_only_the_chart_s_pods() => Assert.All(
        Production.All.OfType<V1NetworkPolicy>(),
        policy => Assert.Contains("planetary-survival/role", policy.Spec.PodSelector.MatchLabels));

    [Theory]
    [InlineData]
    [InlineData("development", "elasticsearch")]
    [InlineData("staging")]
    [InlineData("k3s")]
    [InlineData("kind")]
    [InlineData("eks")]
    [InlineData("gke")]
    [InlineData("eks", "prometheus-operator", "elasticsearch")]
    [InlineData("production", "region-primary")]
    [InlineData("production", "region-standby")]
    [Trait("Tier", "2")]
    public async Task With_any_values_Helm_finds_no_fault_and_whatever_points_somewhere_finds_it(params string[] values)
    {
        string[] chart = [Chart, "--kube-version=1.32.0", .. values.Select(name => $"--values={Path.Combine(Chart, "values", name)}.yaml")];

        await Published.ToolAsync("helm", ["lint", "--strict", .. chart]);
        var objects = new ClusterObjects(await Published.ToolAsync("helm", ["template", "--is-upgrade", .. chart]));

        Assert.Distinct(objects.All.Select(one => (one.Kind, one.Namespace(), one.Name())));
        Assert.All(objects.All.OfType<V1StatefulSet>(), set => Assert.Equal("None", objects.One<V1Service>(set.Spec.ServiceName).Spec.ClusterIP));
        Assert.All(objects.Pods, pod => Assert.Equal(pod.Namespace, objects.One<V1ServiceAccount>(pod.Spec.ServiceAccountName).Namespace()));
        Assert.All(objects.All.OfType<V1Service>(), service => Assert.Subset(
            objects.Pods.Single(pod => pod.Namespace == service.Namespace() && pod.Has(service.Spec.Selector)).Spec.Containers
                .SelectMany(container => container.Ports).Select(port => (port.ContainerPort, port.Protocol ?? "TCP")).ToHashSet(),
            (service.Spec.Ports ?? []).Select(port => (TargetOf(port), port.Protocol ?? "TCP")).ToHashSet()));
    }

    [Theory]
    [InlineData("http", true)]
    [InlineData("loki", false)]
    [Trait("Tier", "2")]
    public async Task Fluent_Bit_reads_from_the_first_line_and_gets_a_format_only_for_outputs_that_have_one(string output, bool hasFormat)
    {
        var chart = await ClusterObjects.RenderAsync("kind", $"platform.monitoring.logs.name={output}");
        var settings = chart.One<V1ConfigMap>("fluent-bit").Data["fluent-bit.yaml"];

        Assert.Contains("read_from_head: true", settings, StringComparison.Ordinal);
        Assert.Contains($"\"name\":\"{output}\"", settings, StringComparison.Ordinal);
        Assert.Equal(hasFormat, settings.Contains("json_lines", StringComparison.Ordinal));
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task Elasticsearch_is_told_to_delete_the_indices_of_Fluent_Bit()
    {
        var chart = await ClusterObjects.RenderAsync("kind", "platform.monitoring.elasticsearch=true,platform.monitoring.logDays=3");
        var container = chart.Pod("elasticsearch").Spec.Containers[0];
        var script = $"curl() {{ echo \"$@\" >> sent; }}\n{container.StartupProbe.Exec.Command[^1]}";

        await ChildProcess.RunAsync(_folder, ["env", .. container.Env.Select(one => $"{one.Name}={one.Value}"), "bash", "-c", script]);

        var bodies = File.ReadAllLines(Path.Combine(_folder, "sent")).Select(line => JsonNode.Parse(line.Split(" -d ")[1])!).ToList();
        Assert.Equal("3d", (string?)bodies[0]["policy"]!["phases"]!["delete"]!["min_age"]);
        var prefix = ((string)bodies[1]["index_patterns"]![0]!)[..^2];
        Assert.Matches($"logstash_prefix\\W+{prefix}\\W", chart.One<V1ConfigMap>("fluent-bit").Data["fluent-bit.yaml"]);
    }

    [Fact]
    public async Task Prometheus_takes_its_settings()
    {
        // Debian's is built without the discovery of pods and nodes. Only a pod has the token.
        foreach (var (name, text) in Production.One<V1ConfigMap>("prometheus").Data)
            File.WriteAllText(Path.Combine(_folder, name), Discovery().Replace(text, ""));

        Assert.Contains("2 rule files found", await Published.ToolAsync("promtool", "check", "config", Path.Combine(_folder, "prometheus.yml")));
    }

    private static int TargetOf(V1ServicePort port) => port.TargetPort is { } target ? int.Parse(target.Value, CultureInfo.InvariantCulture) : port.Port;

    private static List<string> Files(string folder) =>
        [.. Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(folder, file)).Order(StringComparer.Ordinal)];

    [GeneratedRegex(@"\b(?<service>[a-z][a-z0-9-]+)(?:\.(?<namespace>[a-z-]+))?(?::|;Port=)(?<port>\d+)")]
    private static partial Regex Address();

    [GeneratedRegex(@"\.Values\.([\w.]+)")]
    private static partial Regex Value();

    [GeneratedRegex("(?s)(authorization|kubernetes_sd_configs):.*?(?=(metric_)?relabel_configs:)")]
    private static partial Regex Discovery();
}
