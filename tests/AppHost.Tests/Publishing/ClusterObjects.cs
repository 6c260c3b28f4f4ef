using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using k8s;
using k8s.Models;
using PlanetarySurvival.Testing;
using YamlDotNet.Serialization;

namespace PlanetarySurvival.AppHost.Tests.Publishing;

/// <summary>What a chart becomes, without the kinds that operators bring. Strict: a field that the API does not know is an error.</summary>
internal sealed partial class ClusterObjects(string yaml)
{
    private readonly string _yaml = yaml;

    public List<IKubernetesObject<V1ObjectMeta>> All { get; } =
    [
        .. yaml.Split("\n---\n").Where(one => OfKubernetes().IsMatch(one))
            .SelectMany(one => KubernetesYaml.LoadAllFromString(one, strict: true)).Cast<IKubernetesObject<V1ObjectMeta>>(),
    ];

    /// <summary>The pods of whatever makes some.</summary>
    public IEnumerable<PlannedPod> Pods =>
        from one in All
        let template = one switch
        {
            V1Deployment deployment => deployment.Spec.Template,
            V1StatefulSet set => set.Spec.Template,
            V1DaemonSet set => set.Spec.Template,
            V1Job job => job.Spec.Template,
            V1CronJob job => job.Spec.JobTemplate.Spec.Template,
            _ => null,
        }
        where template is not null
        select new PlannedPod(one.Name(), one.Namespace(), template.Metadata.Labels, template.Spec);

    /// <summary>The keys that the chart's job generates in a secret. There must be some.</summary>
    public HashSet<string> GeneratedKeys(string space, string secret)
    {
        var job = Pods.Single(pod => pod.Spec.ServiceAccountName == "ops-keys");
        var wanted = job.Spec.Containers.Single().Args.Select(argument => argument.Split('='))
            .Single(parts => parts.Length == 3 && (parts[1] == $"{space}/{secret}" || (parts[1] == secret && space == job.Namespace)));
        return wanted[0] == "--keys" ? [.. wanted[2].Split(',')] : ["ca.crt", "tls.crt", "tls.key"];
    }

    /// <summary>The production objects that the repository keeps for review.</summary>
    public static ClusterObjects Production() => new(File.ReadAllText(SourceRoot.Find("deploy", "kubernetes", "rendered", "production", "objects.yaml")));

    /// <summary>The objects of an operator's kind. All their scalars are strings.</summary>
    public IEnumerable<JsonNode> Custom(string kind) =>
        from one in _yaml.Split("\n---\n")
        where one.Contains($"\nkind: {kind}\n", StringComparison.Ordinal)
        select JsonNode.Parse(new SerializerBuilder().JsonCompatible().Build().Serialize(new Deserializer().Deserialize<object>(one)))!;

    public T One<T>(string name) where T : IKubernetesObject<V1ObjectMeta> => Assert.Single(All.OfType<T>(), one => one.Metadata.Name == name);

    public PlannedPod Pod(string name) => Assert.Single(Pods, pod => pod.Name == name);

    /// <summary>Whether the network policies of both sides let one pod speak to another. Ranges of addresses count as outside of the cluster.</summary>
    public bool Permit(string from, string to, int port, string protocol = "TCP")
    {
        var (source, target) = (Pod(from), Pod(to));
        return PoliciesOf(source).SelectMany(policy => policy.Egress ?? []).Any(rule => Fits(rule.To, target, rule.Ports)) &&
            PoliciesOf(target).SelectMany(policy => policy.Ingress ?? []).Any(rule => Fits(rule.FromProperty, source, rule.Ports));

        bool Fits(IList<V1NetworkPolicyPeer>? peers, PlannedPod pod, IList<V1NetworkPolicyPort>? ports) =>
            (ports?.Any(open => open.Port.Value == $"{port}" && open.Protocol == protocol) ?? true) && (peers is null || peers.Any(peer =>
                peer.NamespaceSelector?.MatchLabels["kubernetes.io/metadata.name"] == pod.Namespace && pod.Has(peer.PodSelector?.MatchLabels)));
    }

    private IEnumerable<V1NetworkPolicySpec> PoliciesOf(PlannedPod pod) =>
        from policy in All.OfType<V1NetworkPolicy>()
        where policy.Namespace() == pod.Namespace && policy.Spec.PodSelector.MatchExpressions is null && pod.Has(policy.Spec.PodSelector.MatchLabels)
        select policy.Spec;

    [GeneratedRegex("(?m)^apiVersion: (?!cert-manager.io|external-secrets.io|keda.sh|monitoring.coreos.com|traefik.io)")]
    private static partial Regex OfKubernetes();
}

/// <summary>A pod, by the name of what makes it.</summary>
internal sealed record PlannedPod(string Name, string Namespace, IDictionary<string, string> Labels, V1PodSpec Spec)
{
    /// <summary>The settings that a program of the mesh reads from files, and for each its SECRET/KEY.</summary>
    public Dictionary<string, string> SecretFiles => (Spec.Volumes ?? []).Where(volume => volume.Name == "mesh-secrets")
        .SelectMany(volume => volume.Projected.Sources.Select(source => source.Secret))
        .ToDictionary(secret => secret.Items.Single().Path, secret => $"{secret.Name}/{secret.Items.Single().Key}");

    /// <summary>Whether it has these labels. A StatefulSet adds one with the name of each pod.</summary>
    public bool Has(IDictionary<string, string>? labels) => labels is null || labels.All(label =>
        label.Key == "statefulset.kubernetes.io/pod-name" ? label.Value[..label.Value.LastIndexOf('-')] == Name : Labels.Contains(label));
}
