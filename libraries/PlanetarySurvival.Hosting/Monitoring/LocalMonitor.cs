using System.Net;
using System.Text.Json;
using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.Hosting.Monitoring;

/// <summary>A monitoring server of a local run. An installed program and a container see different paths and addresses; this gives each its own.</summary>
internal sealed class LocalMonitor
{
    private const string ContainerFolder = "planetary-survival";
    private const string ConfigurationFile = "configuration.yml";

    private readonly IResourceBuilder<IResourceWithEndpoints> _resource;
    private readonly IResourceBuilder<ContainerResource>? _container;
    private readonly string _folder;
    private readonly bool _isPodman;

    /// <summary>Adds the program, or a container if it is null. A container keeps nothing between runs.</summary>
    public LocalMonitor(IDistributedApplicationBuilder builder, MonitoringServer server, LocalLaunch launch, string? program)
    {
        _folder = Directory.CreateDirectory(launch.FolderOf(server.Name)).FullName;
        _isPodman = launch.Engine?.Name == "podman";
        var port = launch.Ports.TakeOrMove(server.Name, "http", server.Port);
        var files = MonitoringServer.FilesOf(builder);
        var name = launch.NamePart(builder, server.Name);
        if (program is null)
        {
            // Copied, not mounted: that needs no file sharing with Docker Desktop, and no permissions for the image's user.
            var entries = ContainerDirectory.GetFileSystemItemsFromPath(files, searchOptions: SearchOption.AllDirectories);
            _resource = _container = builder.AddMeshContainer(name, server.Image, launch)
                .WithContainerFiles("/etc", [new ContainerDirectory { Name = ContainerFolder, Entries = entries }]);
            Files = $"/etc/{ContainerFolder}";
            Listens = new IPEndPoint(IPAddress.Any, server.Port);
        }
        else
        {
            _resource = builder.AddExecutable(name, program, _folder);
            Files = files;
            Listens = new IPEndPoint(IPAddress.Loopback, port);
        }

        _resource
            .WithAnnotation(server)
            .WithHttpEndpoint(port, Listens.Port, "http", isProxied: false)
            .WithHttpReadiness(server.ReadyPath)
            .WithNamedLinksOnly()
            .WithLink(char.ToUpperInvariant(server.Name[0]) + server.Name[1..].Replace('-', ' '), server.Page);
    }

    /// <summary>Where it sees <c>deploy/monitoring</c>.</summary>
    public string Files { get; }

    /// <summary>The address that it has to bind.</summary>
    public IPEndPoint Listens { get; }

    public EndpointReference Endpoint => _resource.GetEndpoint("http");

    /// <summary>Its URL for programs on this machine. Unlike a reference to <see cref="Endpoint"/>, it does not make them wait for the container.</summary>
    public string Url => $"http://{HostAddress(Endpoint)}";

    /// <summary>Lets it read its folder in the data folder, and returns where it sees that.</summary>
    public string ShareFolder()
    {
        _container?.WithBindMount(_folder, "/shared", isReadOnly: true);

        // Under SELinux, Podman's containers cannot read a user's files, and Aspire has no option to relabel a mount.
        if (_isPodman)
            _container?.WithContainerRuntimeArgs("--security-opt", "label=disable");
        return _container is null ? _folder : "/shared";
    }

    public void AddArguments(params string[] arguments) => ((IResourceBuilder<IResourceWithArgs>)_resource).WithArgs(arguments);

    /// <summary>Sets a variable to a text or to an expression of Aspire.</summary>
    public void Set(string name, object value) =>
        ((IResourceBuilder<IResourceWithEnvironment>)_resource).WithEnvironment(context => context.EnvironmentVariables[name] = value);

    /// <summary>Gives it a configuration file, built from the addresses at which it reaches the targets. The file is JSON, which is also YAML.</summary>
    public void Configure(IReadOnlyList<EndpointReference> targets, Func<Func<EndpointReference, string>, object> build)
    {
        if (_container is null)
        {
            var file = Path.Combine(_folder, ConfigurationFile);
            File.WriteAllText(file, JsonSerializer.Serialize(build(HostAddress)));
            AddArguments($"--config.file={file}");
            return;
        }

        // The services listen on loopback. Aspire opens a tunnel from the container network to those that a variable refers to.
        foreach (var (index, target) in targets.Index())
            Set($"TARGET_{index}", target.NumericAddress());

        AddArguments($"--config.file=/etc/{ConfigurationFile}");
        _container.WithContainerFiles("/etc", async (_, cancellation) =>
        {
            var addresses = new Dictionary<EndpointReference, string>();
            foreach (var target in targets)
                addresses[target] = (await target.NumericAddress().GetValueAsync(new ValueProviderContext { Caller = _container.Resource }, cancellation))!;
            return [new ContainerFile { Name = ConfigurationFile, Contents = JsonSerializer.Serialize(build(target => addresses[target])) }];
        });
    }

    private static string HostAddress(EndpointReference endpoint) => $"127.0.0.1:{endpoint.EndpointAnnotation.Port}";
}
