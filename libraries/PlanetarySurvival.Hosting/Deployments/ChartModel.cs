using System.Globalization;
using Microsoft.Extensions.Logging.Abstractions;
using PlanetarySurvival.Hosting.Secrets;

namespace PlanetarySurvival.Hosting.Deployments;

/// <summary>What goes into the chart: the programs of the mesh, and the projects that refer to it.</summary>
internal sealed class ChartModel
{
    private static readonly string[] PlatformRoles =
    [
        "game-server", "mesh-coordinator", "gateway", "ops", "redis", "cockroachdb", "prometheus", "alertmanager", "grafana", "kibana",
        "elasticsearch", "fluent-bit", "node-exporter", "kube-state-metrics", "others", "anybody", "api-server", "database", "dns",
        "external", "ingress", "internet", "keda", "metadata", "monitoring", "nodes", "sign-in", "backup-store",
    ];

    private readonly PlanetaryMeshResource _mesh;
    private readonly Dictionary<IResource, KubernetesShape> _shapes = [];

    /// <exception cref="DistributedApplicationException">A service has a name that the chart uses.</exception>
    public ChartModel(PlanetaryMeshResource mesh)
    {
        _mesh = mesh;
        foreach (var program in mesh.Programs)
            _shapes[program.Resource] = program.Resource.Annotations.OfType<KubernetesShape>().Single();

        // The resource of AddDotnetProject is no ProjectResource.
        foreach (var service in mesh.Clients.Where(one => one.HasAnnotationOfType<IProjectMetadata>() && !one.IsExcludedFromPublish()))
        {
            Services.Add((_shapes[service] = KubernetesShapes.OfService(service)).Role);
            if (PlatformRoles.Contains(Services[^1]))
                throw new DistributedApplicationException($"Rename the resource '{service.Name}': the mesh's chart uses that name.");
        }

        // A server that the AppHost runs itself is a stand-in for the chart's.
        foreach (var (name, store) in new[] { ("world", mesh.Database.Resource), ("cache", mesh.Cache.Resource) })
        {
            var server = store is IResourceWithParent child ? child.Parent : store;
            if (!mesh.Launch.IsPart(store) && server is not (ContainerResource or ExecutableResource))
                ExternalStores[name] = store;
        }
    }

    /// <summary>The names of the application's projects in the chart.</summary>
    public List<string> Services { get; } = [];

    /// <summary>"world" and "cache", where the chart does not run them.</summary>
    public Dictionary<string, IResourceWithConnectionString> ExternalStores { get; } = [];

    /// <summary>The values that must be in <see cref="Platform.Supplied"/>. <see cref="DescribeAsync"/> finds them.</summary>
    public Dictionary<string, IValueProvider> Supplied { get; } = [];

    public IEnumerable<(string Name, IResource Project)> Projects =>
        _shapes.Select(one => (Name: one.Value.Role, one.Key)).OrderBy(one => one.Name, StringComparer.Ordinal);

    /// <summary>Whether a value consists of parameters and text only, so that it holds outside a local run.</summary>
    public bool IsPortable(object value) => value switch
    {
        ParameterResource => true,
        ReferenceExpression expression => expression.ValueProviders.All(IsPortable),
        ConnectionStringReference reference => IsPortable(reference.Resource),
        IResourceWithConnectionString store => !_mesh.Launch.IsPart(store) && IsPortable(store.ConnectionStringExpression),
        _ => false,
    };

    /// <exception cref="DistributedApplicationException">A setting cannot be deployed.</exception>
    public async Task<KubernetesResource> DescribeAsync(
        IResource project, DistributedApplicationExecutionContext execution, CancellationToken cancellation)
    {
        var resolved = await ExecutionConfigurationBuilder.Create(project).WithEnvironmentVariablesConfig().WithArgumentsConfig()
            .BuildAsync(execution, NullLogger.Instance, cancellation);
        if (resolved.Exception is { } problem)
            throw new DistributedApplicationException($"Resource '{project.Name}': {problem.Message}", problem);

        var all = resolved.EnvironmentVariablesWithUnprocessed.Select(one => (Name: one.Key, Value: one.Value.Unprocessed)).ToList();
        var variables = all.Where(one => !IsLeftOut(one.Name, one.Value, all))
            .ToLookup(one => Literal(one.Value) is not null && !(_mesh.Launch.IsPart(project) && StoreOf(one.Name) is not null));
        var objects = new KubernetesResource(
            _shapes[project].Role, project, variables[true].ToDictionary(one => one.Name, one => Literal(one.Value)!));
        _shapes[project].Apply(objects);
        foreach (var argument in resolved.ArgumentsWithUnprocessed)
            objects.AddArgument(Literal(argument.Unprocessed) ?? throw Inexpressible(objects, "an argument", argument.Unprocessed));

        if (_mesh.Launch.IsPart(project))
            objects.MountSecrets();
        foreach (var (name, value) in variables[false].OrderBy(one => one.Name, StringComparer.Ordinal))
            GiveSecret(objects, _mesh.Launch.IsPart(project), name, value);
        return objects;
    }

    private void GiveSecret(KubernetesResource objects, bool isOfMesh, string name, object value)
    {
        var generated = (value as ParameterResource)?.Annotations.OfType<GeneratedSecret>().SingleOrDefault()?.Key;
        if (isOfMesh && StoreOf(name) is { } store)
        {
            if (ExternalStores.TryGetValue(store, out var external))
                objects.SetFromSecret(name, Platform.Supplied, Supply(store, external));
            else
                objects.ConnectToPlatform(name);
        }
        else if (isOfMesh && value is ParameterResource { Secret: true } parameter)
        {
            var secret = generated is null ? Platform.SecretOfParameter(parameter.Name) : Platform.Secrets;
            objects.AddSecretFile(name, secret, generated ?? Supply(parameter.Name, parameter));
        }
        else if (generated is not null)
        {
            objects.SetFromSecret(name, Platform.Secrets, generated);
        }
        else
        {
            var provider = (value as ConnectionStringReference)?.Resource
                ?? (IsPortable(value) ? (IValueProvider)value : throw Inexpressible(objects, name, value));
            objects.SetFromSecret(name, Platform.Supplied, Supply($"{objects.Name}.{name}".Replace(':', '_'), provider));
        }
    }

    private static string? StoreOf(string variable) =>
        variable.Split("__") is ["ConnectionStrings", ("world" or "cache") and var store] ? store : null;

    private string Supply(string key, IValueProvider value)
    {
        Supplied[key] = value;
        return key;
    }

    // Endpoints that pods lack, keys of clients outside the chart, and the parts (DB_HOST, DB_PORT) of a local server's address.
    private bool IsLeftOut(string name, object value, List<(string Name, object Value)> all) =>
        (value is EndpointReference endpoint && _shapes.ContainsKey(endpoint.Resource) && Literal(endpoint) is null)
        || (name == "HTTPS_PORTS" && Literal(value) is null)
        || (name.Split("__") is ["ServiceKeys", _, var client] && value is IResource key && _mesh.Launch.IsPart(key)
            && !Services.Contains(client))
        || all.Any(other => other.Value is ConnectionStringReference local && !IsPortable(local)
            && local.Resource.GetConnectionProperties().Any(property =>
                name.Equals($"{other.Name.Split("__")[^1].Replace('-', '_')}_{property.Key}", StringComparison.OrdinalIgnoreCase)));

    /// <summary>The text of a value in the cluster; null if it depends on anything but the chart's own addresses.</summary>
    private string? Literal(object value) => value switch
    {
        EndpointReference endpoint => Literal(endpoint.Property(EndpointProperty.Url)),
        EndpointReferenceExpression part => Literal(part.Endpoint.Resource, part.Endpoint.EndpointAnnotation, part.Property),
        ReferenceExpression { IsConditional: false } text when text.ValueProviders.Select(Literal).ToArray<object?>() is var parts =>
            parts.Contains(null) ? null : string.Format(CultureInfo.InvariantCulture, text.Format, parts),
        IValueProvider => null,
        _ => Convert.ToString(value, CultureInfo.InvariantCulture),
    };

    private string? Literal(IResource owner, EndpointAnnotation endpoint, EndpointProperty property)
    {
        if (!_shapes.TryGetValue(owner, out var shape) || !KubernetesResource.EndpointsOf(owner).Contains(endpoint))
            return null;

        var host = shape.Role is "game-server" or "mesh-coordinator" ? $"{shape.Role}-headless" : $"{shape.Role}-service";
        var port = KubernetesResource.PortOf(owner, endpoint);
        return property switch
        {
            EndpointProperty.Url => $"{endpoint.UriScheme}://{host}:{port}",
            EndpointProperty.Host or EndpointProperty.IPV4Host => host,
            EndpointProperty.Port or EndpointProperty.TargetPort => $"{port}",
            EndpointProperty.HostAndPort => $"{host}:{port}",
            EndpointProperty.Scheme => endpoint.UriScheme,
            _ => null,
        };
    }

    private static DistributedApplicationException Inexpressible(KubernetesResource objects, string place, object value) => new(
        $"Resource '{objects.Name}': the chart cannot express {(value as IManifestExpressionProvider)?.ValueExpression} in {place}. "
        + "It has only the projects that refer to the mesh. Pass any other address as a parameter in an environment variable.");
}
