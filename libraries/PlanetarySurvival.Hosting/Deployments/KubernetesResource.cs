using System.Net.Sockets;
using System.Text;
using k8s;
using k8s.Models;

namespace PlanetarySurvival.Hosting.Deployments;

/// <summary>A program in the chart: a Deployment, a Service and a ConfigMap, until its <see cref="KubernetesShape"/> changes them.</summary>
internal sealed class KubernetesResource
{
    /// <param name="name">Its role in the chart.</param>
    /// <param name="program">Its endpoints and probes are taken from the graph.</param>
    /// <param name="settings">Its environment variables, which <c>values.yaml</c> can override.</param>
    public KubernetesResource(string name, IResource program, Dictionary<string, string> settings)
    {
        (Name, Settings) = (name, settings);
        var endpoints = EndpointsOf(program);

        // The template repeats each default, because "helm upgrade --reuse-values" ignores keys that are new in values.yaml.
        ConfigMap = new()
        {
            Metadata = Metadata("config"),
            Data = settings.ToDictionary(one => one.Key, one =>
                $"{{{{ dig `{one.Key}` {Literal(one.Value)} .Values.config.{Key} | include `platform.escaped` }}}}"),
        };
        Container = new()
        {
            Name = Name,
            Image = $"{{{{ include `platform.image` (list .Values.platform `{Name}` .Values.parameters.{Key}.{Key}_image) }}}}",
            ImagePullPolicy = "IfNotPresent",
            Ports = [.. endpoints.Select(one =>
                new V1ContainerPort { Name = one.Name, Protocol = Protocol(one), ContainerPort = PortOf(program, one) })],
            StartupProbe = Probe(program, ProbeType.Startup),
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
                    Name = one.Name, Protocol = Protocol(one), Port = PortOf(program, one), TargetPort = PortOf(program, one),
                })],
            },
        };
    }

    public string Name { get; }

    public Dictionary<string, string> Settings { get; }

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

    /// <summary>A launch profile's HTTPS endpoint is left out, because a pod has no development certificate.</summary>
    public static List<EndpointAnnotation> EndpointsOf(IResource program) =>
        [.. program.Annotations.OfType<EndpointAnnotation>().Where(one => one.UriScheme != "https" || one.TargetPort is not null)];

    /// <summary>The port of both pod and Service.</summary>
    public static int PortOf(IResource program, EndpointAnnotation endpoint) => endpoint.TargetPort ?? Enumerable.Range(8080, 1000)
        .Except(EndpointsOf(program).Select(one => one.TargetPort ?? 0))
        .ElementAt(EndpointsOf(program).TakeWhile(one => one != endpoint).Count(one => one.TargetPort is null));

    /// <summary>Adds an argument that neither Helm nor Kubernetes interprets.</summary>
    public void AddArgument(string text) =>
        (Container.Args ??= []).Add(IsPlain(text) ? text : $"{{{{ include `platform.escaped` {Literal(text.Replace("$", "$$"))} }}}}");

    private static bool IsPlain(string text) => text.All(one => char.IsAsciiLetterOrDigit(one) || " _-.,:;/*=+".Contains(one));

    private static string Literal(string text) =>
        IsPlain(text) ? $"`{text}`" : $"(b64dec `{Convert.ToBase64String(Encoding.UTF8.GetBytes(text))}`)";

    private static V1Probe? Probe(IResource program, ProbeType type)
    {
        if (program.Annotations.OfType<EndpointProbeAnnotation>().LastOrDefault(one => one.Type == type) is not { } probe)
            return null;

        var endpoint = EndpointsOf(program).Find(one => one.Name == probe.EndpointReference.EndpointName)
            ?? probe.EndpointReference.Resource.GetEndpoint("http").EndpointAnnotation;
        return new()
        {
            FailureThreshold = probe.FailureThreshold,
            SuccessThreshold = probe.SuccessThreshold,
            InitialDelaySeconds = probe.InitialDelaySeconds,
            PeriodSeconds = probe.PeriodSeconds,
            TimeoutSeconds = probe.TimeoutSeconds,
            HttpGet = new() { Scheme = endpoint.UriScheme.ToUpperInvariant(), Path = probe.Path, Port = PortOf(program, endpoint) },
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
internal sealed record KubernetesShape(string Role, Action<KubernetesResource> Apply) : IResourceAnnotation;
