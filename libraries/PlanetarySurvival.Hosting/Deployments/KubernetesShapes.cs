using k8s;
using k8s.Models;

namespace PlanetarySurvival.Hosting.Deployments;

/// <summary>What the programs become on Kubernetes, where that is more than a deployment and a service.</summary>
internal static class KubernetesShapes
{
    private const string RoleLabel = "planetary-survival/role";

    // The non-root user of all pods; the images run under any user id.
    private const int User = 1000;

    // Kubernetes would wait five minutes before it gives up the pods of a node that is lost.
    private const int LostNodeSeconds = 30;

    // Before an update takes the next pod: time for the one before to get its copies of regions, or of the log.
    private const int ReadySecondsMin = 10;

    /// <summary>Gives a program what all have there, and then its own shape.</summary>
    public static IResourceBuilder<ProjectResource> OnKubernetes(
        this IResourceBuilder<ProjectResource> program, string role, Action<KubernetesResource> shape) =>
        program.WithAnnotation(new KubernetesShape(role, resource =>
        {
            resource.Restrict();
            resource.Spread();
            resource.Introduce();
            resource.MarkRelease();
            shape(resource);
        }));

    /// <summary>A project of the application. It may connect anywhere; the mesh's own policies let it reach only the gateway.</summary>
    public static KubernetesShape OfService(IResource project) => new(project.Name.ToLowerInvariant(), resource =>
    {
        resource.Restrict();
        resource.Spread();
        resource.Set("OTEL_EXPORTER_OTLP_ENDPOINT", Platform.Value("monitoring", "otlp"));
        resource.Template.Metadata.EnsureAnnotations()["planetary-survival/settings"] =
            $"{{{{ .Values.config.{resource.Key} | toJson | sha256sum }}}}";
        resource.Container.SecurityContext.ReadOnlyRootFilesystem = false;
        resource.Pod.PriorityClassName = null;
        var deployment = ((V1Deployment)resource.Workload).Spec;
        (deployment.Replicas, deployment.Strategy.RollingUpdate.MaxUnavailable) = (project.GetReplicaCount(), 0);
        if (resource.Container.Ports.FirstOrDefault(port => port.Protocol == "TCP") is { } first)
            resource.Container.ReadinessProbe ??= new() { TcpSocket = new() { Port = first.ContainerPort } };

        resource.AdditionalResources.Add(new V1NetworkPolicy
        {
            Metadata = new() { Name = $"{resource.Name}-open" },
            Spec = new()
            {
                PodSelector = new() { MatchLabels = new Dictionary<string, string> { [RoleLabel] = resource.Name } },
                PolicyTypes = ["Ingress", "Egress"],
                Ingress = [.. resource.Container.Ports.Select(port =>
                    new V1NetworkPolicyIngressRule { Ports = [new() { Port = port.ContainerPort, Protocol = port.Protocol }] })],
                Egress = [new()],
            },
        });
    });

    /// <summary>Pods with names of their own, and storage at a path, instead of pods that are all alike. They do not wait for each other.</summary>
    public static void BecomeStatefulSet(this KubernetesResource resource, string path)
    {
        var deployment = (V1Deployment)resource.Workload;
        var headless = resource.Service;
        headless.Metadata.Name = $"{resource.Name}-headless";
        headless.Spec.ClusterIP = "None";
        headless.Spec.PublishNotReadyAddresses = true;

        var claim = new V1PersistentVolumeClaim
        {
            // A claim gets the selector's labels, by which Argo CD may take it for an object that has left the chart.
            Metadata = new()
            {
                Name = "data",
                Annotations = new Dictionary<string, string> { ["argocd.argoproj.io/sync-options"] = "Prune=false,Delete=false" },
            },
            Spec = new()
            {
                StorageClassName = Platform.Value("storage", "class"),
                AccessModes = ["ReadWriteOnce"],
                Resources = new() { Requests = new Dictionary<string, ResourceQuantity> { ["storage"] = Platform.Size(resource.Name, "storage") } },
            },
        };
        resource.Container.VolumeMounts.Add(new() { Name = claim.Metadata.Name, MountPath = path });

        // The chart's admission policy reads this.
        deployment.Metadata.EnsureAnnotations()["planetary-survival/mend"] = "{{ join `,` .Values.platform.mend }}";
        resource.Workload = new V1StatefulSet
        {
            Metadata = deployment.Metadata,
            Spec = new()
            {
                ServiceName = headless.Metadata.Name,
                Template = deployment.Spec.Template,
                Selector = deployment.Spec.Selector,
                PodManagementPolicy = "Parallel",
                MinReadySeconds = ReadySecondsMin,
                VolumeClaimTemplates = [claim.Initialize()],
            },
        };
    }

    /// <summary>Mounts a secret as files, which follow its changes.</summary>
    public static V1SecretVolumeSource ReadSecret(this KubernetesResource resource, string name, string path)
    {
        var secret = new V1SecretVolumeSource { SecretName = name };
        resource.Pod.Volumes.Add(new() { Name = name, Secret = secret });
        resource.Container.VolumeMounts.Add(new() { Name = name, MountPath = path, ReadOnlyProperty = true });
        return secret;
    }

    /// <summary>One address for all pods that are ready. Its name is a released interface.</summary>
    public static void AlsoKnownAs(this KubernetesResource resource, string name, params string[] endpoints)
    {
        var own = resource.Service.Spec;
        resource.AdditionalResources.Add(new V1Service
        {
            Metadata = new() { Name = name },
            Spec = new() { Selector = own.Selector, Type = "ClusterIP", Ports = [.. own.Ports.Where(port => endpoints.Contains(port.Name))] },
        });
    }

    /// <summary>Tells the program something that holds on Kubernetes alone. <c>$(NAME)</c> in it is a variable that was set before.</summary>
    public static void Set(this KubernetesResource resource, string variable, string value) =>
        resource.Container.Env.Add(new() { Name = variable, Value = value });

    /// <summary>Tells the program something about its own pod, such as metadata.name.</summary>
    public static void Tell(this KubernetesResource resource, string variable, string field) => resource.Container.Env.Add(
        new() { Name = variable, ValueFrom = new() { FieldRef = new() { FieldPath = field } } });

    /// <summary>
    /// Runs as nobody in particular, who may write to the storage and to <c>/tmp</c>, and has no other rights on its machine: what Kubernetes calls restricted.
    /// </summary>
    private static void Restrict(this KubernetesResource resource)
    {
        var pod = resource.Pod;
        pod.ServiceAccountName = resource.Name;
        pod.SecurityContext = new()
        {
            RunAsNonRoot = true,
            RunAsUser = User,
            RunAsGroup = User,
            FsGroup = User,
            SeccompProfile = new() { Type = "RuntimeDefault" },
        };
        pod.Volumes.Add(new() { Name = "tmp", EmptyDir = new() { SizeLimit = "256Mi" } });

        var container = resource.Container;
        container.SecurityContext = new() { AllowPrivilegeEscalation = false, ReadOnlyRootFilesystem = true, Capabilities = new() { Drop = ["ALL"] } };
        container.VolumeMounts.Add(new() { Name = "tmp", MountPath = "/tmp" });
        string[] kinds = ["cpu", "memory"];
        container.Resources = new()
        {
            Requests = kinds.ToDictionary(kind => kind, kind => Platform.Size(resource.Name, kind)),
            Limits = kinds.ToDictionary(kind => kind, kind => Platform.Size(resource.Name, kind + "Max")),
        };
    }

    /// <summary>Kept in different zones and on different nodes where that can be, and taken away one at a time when nodes are emptied.</summary>
    private static void Spread(this KubernetesResource resource)
    {
        var (pod, role) = (resource.Pod, new V1LabelSelector { MatchLabels = new Dictionary<string, string> { [RoleLabel] = resource.Name } });
        resource.Template.Metadata.Labels[RoleLabel] = resource.Name;

        // EKS allows traffic to a Service only if its selector has the label by which the network policy selects the pods.
        resource.Service.Spec.Selector[RoleLabel] = resource.Name;
        (pod.PriorityClassName, pod.TopologySpreadConstraints, pod.Tolerations) = ($"{Platform.Value("namespace")}-core", [], []);
        foreach (var place in new[] { "topology.kubernetes.io/zone", "kubernetes.io/hostname" })
            pod.TopologySpreadConstraints.Add(new() { TopologyKey = place, MaxSkew = 1, WhenUnsatisfiable = "ScheduleAnyway", LabelSelector = role });
        foreach (var loss in new[] { "node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable" })
            pod.Tolerations.Add(new() { Key = loss, OperatorProperty = "Exists", Effect = "NoExecute", TolerationSeconds = LostNodeSeconds });

        // A pod that is not ready helps nobody: it may always go.
        resource.AdditionalResources.Add(new V1PodDisruptionBudget
        {
            Metadata = new() { Name = $"{resource.Name}-budget" },
            Spec = new() { MaxUnavailable = 1, UnhealthyPodEvictionPolicy = "AlwaysAllow", Selector = role },
        });
    }

    /// <summary>
    /// The chart recognises a mesh of an earlier release by this label. A selector cannot change, so the API server also refuses
    /// a rolling update between releases with different values, as in a rollback or a sync by Argo CD.
    /// </summary>
    private static void MarkRelease(this KubernetesResource resource)
    {
        var deployment = (V1Deployment)resource.Workload;
        foreach (var labels in new[] { deployment.Labels(), deployment.Spec.Selector.MatchLabels, resource.Template.Metadata.Labels })
            labels["planetary-survival/release"] = "3";
    }

    /// <summary>Tells the program who it is and where the others are, and has it started anew when its settings change.</summary>
    private static void Introduce(this KubernetesResource resource)
    {
        resource.Tell("Mesh__Name", "metadata.name");
        resource.Set("OTEL_EXPORTER_OTLP_ENDPOINT", Platform.Value("monitoring", "otlp"));
        resource.Container.EnvFrom.Add(new() { ConfigMapRef = new() { Name = Platform.Settings } });
        resource.Template.Metadata.EnsureAnnotations()["planetary-survival/settings"] =
            $"{{{{ list .Values.config.{resource.Key} .Values.platform.settings .Values.platform.coordinators | toJson | sha256sum }}}}";
    }
}
