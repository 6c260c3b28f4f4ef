using System.Net.Sockets;
using k8s;
using k8s.Models;

namespace PlanetarySurvival.Hosting.Deployments;

/// <summary>A program in the chart: a Deployment, a Service and a ConfigMap, until its <see cref="KubernetesShape"/> changes them.</summary>
internal sealed class KubernetesResource
{
    /// <param name="program">Its endpoints and probes are taken from the graph.</param>
    /// <param name="settings">Its environment variables, which <c>values.yaml</c> can override.</param>
    public KubernetesResource(ProjectResource program, Dictionary<string, string> settings)
    {
        Name = program.Name;
        var endpoints = program.Annotations.OfType<EndpointAnnotation>().ToList();

        // The template repeats each default, because "helm upgrade --reuse-values" ignores keys that are new in values.yaml.
        ConfigMap = new()
        {
            Metadata = Metadata("config"),
            Data = settings.ToDictionary(one => one.Key, one => $"{{{{ dig `{one.Key}` `{one.Value}` .Values.config.{Key} }}}}"),
        };
        Container = new()
        {
            Name = Name,
            Image = $"{{{{ include `platform.image` (list .Values.platform `{Name}` .Values.parameters.{Key}.{Key}_image) }}}}",
            ImagePullPolicy = "IfNotPresent",
            Ports = [.. endpoints.Select(one => new V1ContainerPort { Name = one.Name, Protocol = Protocol(one), ContainerPort = one.TargetPort!.Value })],
            LivenessProbe = Probe(program, ProbeType.Liveness),
            ReadinessProbe = Probe(program, ProbeType.Readiness),
            EnvFrom = [new() { ConfigMapRef = new() { Name = ConfigMap.Metadata.Name } }],
            Env = [],
            VolumeMounts = [],
        };
        Template = new() { Metadata = new() { Labels = Labels() }, Spec = new() { Containers = [Container], Volumes = [] } };
        Workload = new V1Deployment
        {
            Metadata = new() { Name = Name, Labels = Labels() },
            Spec = new()
            {
                Template = Template,
                Selector = new() { MatchLabels = Labels() },
                RevisionHistoryLimit = 3,
                Strategy = new() { Type = "RollingUpdate", RollingUpdate = new() { MaxSurge = 1, MaxUnavailable = 1 } },
            },
        };
        Service = new()
        {
            Metadata = Metadata("service"),
            Spec = new()
            {
                Type = "ClusterIP",
                Selector = Labels(),
                Ports = [.. endpoints.Select(one => new V1ServicePort
                {
                    Name = one.Name, Protocol = Protocol(one), Port = one.Port!.Value, TargetPort = one.TargetPort!.Value,
                })],
            },
        };
    }

    public string Name { get; }

    /// <summary>Its name as a key of the chart's values.</summary>
    public string Key => Name.Replace('-', '_');

    /// <summary>A <see cref="V1Deployment"/> or a <see cref="V1StatefulSet"/>. It has no replica count: that is up to its autoscaler.</summary>
    public IKubernetesObject<V1ObjectMeta> Workload { get; set; }

    public V1PodTemplateSpec Template { get; }

    public V1PodSpec Pod => Template.Spec;

    public V1Container Container { get; }

    public V1Service Service { get; }

    public V1ConfigMap ConfigMap { get; }

    public List<IKubernetesObject<V1ObjectMeta>> AdditionalResources { get; } = [];

    private static V1Probe Probe(ProjectResource program, ProbeType type)
    {
        var probe = program.Annotations.OfType<EndpointProbeAnnotation>().Single(one => one.Type == type);
        return new()
        {
            FailureThreshold = probe.FailureThreshold,
            SuccessThreshold = probe.SuccessThreshold,
            InitialDelaySeconds = probe.InitialDelaySeconds,
            PeriodSeconds = probe.PeriodSeconds,
            TimeoutSeconds = probe.TimeoutSeconds,
            HttpGet = new() { Scheme = probe.EndpointReference.Scheme.ToUpperInvariant(), Path = probe.Path, Port = probe.EndpointReference.TargetPort!.Value },
        };
    }

    private static string Protocol(EndpointAnnotation endpoint) => endpoint.Protocol == ProtocolType.Udp ? "UDP" : "TCP";

    private V1ObjectMeta Metadata(string suffix) => new() { Name = $"{Name}-{suffix}", Labels = Labels() };

    private Dictionary<string, string> Labels() => new()
    {
        ["app.kubernetes.io/name"] = "{{ .Chart.Name }}",
        ["app.kubernetes.io/component"] = Name,
        ["app.kubernetes.io/instance"] = "{{ .Release.Name }}",
    };
}

/// <summary>What a program needs on Kubernetes beyond what the graph says.</summary>
internal sealed record KubernetesShape(Action<KubernetesResource> Apply) : IResourceAnnotation;
