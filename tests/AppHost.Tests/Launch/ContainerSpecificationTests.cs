using PlanetarySurvival.AppHost.Tests.Publishing;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Launch;

/// <summary>What the AppHost asks of a container engine. These tests change the process's environment, so they run alone.</summary>
[CollectionDefinition(DisableParallelization = true)]
[Collection(typeof(ContainerSpecificationTests))]
public sealed class ContainerSpecificationTests : IAsyncLifetime
{
    private const string WindowsFolder = @"C:\Users\Ada L";

    private readonly FakeEngine _docker = new();
    private readonly string? _path = Environment.GetEnvironmentVariable("PATH");
    private IDistributedApplicationTestingBuilder _builder = null!;

    public async ValueTask InitializeAsync()
    {
        Environment.SetEnvironmentVariable("PATH", $"\"{_docker.Folder}\"");
        Environment.SetEnvironmentVariable("ASPIRE_CONTAINER_RUNTIME", null);
        _builder = await DistributedApplicationTestingBuilder.CreateAsync<Projects.PlanetarySurvival_AppHost>(
            ["--data", Path.Combine(_docker.Folder, WindowsFolder), "--ports", "free", "--monitoring"]);
    }

    public async ValueTask DisposeAsync()
    {
        Environment.SetEnvironmentVariable("PATH", _path);
        Environment.SetEnvironmentVariable("ASPIRE_CONTAINER_RUNTIME", "false");
        await _builder.DisposeAsync();
        _docker.Dispose();
    }

    [Fact]
    public async Task Monitoring_runs_the_images_of_the_chart_and_sees_no_path_of_the_host()
    {
        var chart = ClusterObjects.Production();
        foreach (var name in (string[])["prometheus", "alertmanager", "node-exporter", .. Directory.Exists("/usr/share/grafana") ? (string[])[] : ["grafana"]])
        {
            var container = Assert.IsType<ContainerResource>(Resource(name));
            var arguments = new CommandLineArgsCallbackContext([]);
            foreach (var annotation in container.Annotations.OfType<CommandLineArgsCallbackAnnotation>())
                await annotation.Callback(arguments);
            var mounts = container.Annotations.OfType<ContainerMountAnnotation>().Select(mount => mount.Target);
            var seen = string.Join('\n', [.. arguments.Args, .. (await VariablesAsync(name)).Values, .. mounts]);

            Assert.True(container.TryGetContainerImageName(out var image));
            Assert.Equal(chart.Pod(name).Spec.Containers[0].Image, image);
            Assert.Contains("0.0.0.0", seen);
            Assert.DoesNotContain(WindowsFolder, seen);
            Assert.DoesNotContain(SourceRoot.Find(), seen);
            Assert.Empty(container.Annotations.OfType<ContainerRuntimeArgsCallbackAnnotation>());
        }
    }

    [Fact]
    public async Task CockroachDB_is_reached_over_IPv4_and_its_image_creates_no_database()
    {
        var endpoint = Resource("cockroachdb").Annotations.OfType<EndpointAnnotation>().Single();
        endpoint.AllocatedEndpoint = new AllocatedEndpoint(endpoint, "localhost", 26257);

        Assert.StartsWith("Host=127.0.0.1;", await ((IResourceWithConnectionString)Resource("world")).GetConnectionStringAsync());
        Assert.DoesNotContain("COCKROACH_DATABASE", await VariablesAsync("cockroachdb"));
    }

    [Fact]
    public async Task CockroachDB_reports_no_usage_to_its_maker() =>
        Assert.Equal("true", Assert.Contains("COCKROACH_SKIP_ENABLING_DIAGNOSTIC_REPORTING", await VariablesAsync("cockroachdb")));

    /// <summary>Podman does not assume Docker Hub.</summary>
    [Fact]
    public void Every_image_has_a_full_name()
    {
        var images = ImageTests.Of(_builder);

        Assert.Superset(new HashSet<string> { "cockroachdb", "redis", "prometheus" }, images.Keys.ToHashSet());
        Assert.All(images.Values, image => Assert.Matches(ImageTests.FullName, image));
    }

    [Fact]
    public async Task A_mirror_replaces_the_registry_of_every_image()
    {
        await using var mirrored = await DistributedApplicationTestingBuilder.CreateAsync<Projects.PlanetarySurvival_AppHost>(
            ["--data", Path.Combine(_docker.Folder, "mirrored"), "--monitoring", "--image-mirror", "mirror.example.org/hub"]);

        Assert.Equal("mirror.example.org/hub/library/redis:8.2", ImageTests.Of(mirrored)["redis"]);
        Assert.Equal(
            ImageTests.Of(_builder).Values.Select(image => $"mirror.example.org/hub/{image.Split('/', 2)[1]}"),
            ImageTests.Of(mirrored).Values);
    }

    [Fact]
    public async Task With_Podman_only_the_container_that_reads_the_data_folder_has_no_SELinux_label()
    {
        File.Move(Path.Combine(_docker.Folder, "docker"), Path.Combine(_docker.Folder, "podman"));
        await using var podman = await DistributedApplicationTestingBuilder.CreateAsync<Projects.PlanetarySurvival_AppHost>(
            ["--data", Path.Combine(_docker.Folder, "with-podman"), "--monitoring"]);
        var arguments = new ContainerRuntimeArgsCallbackContext([]);

        var exporter = Assert.Single(podman.Resources, resource => resource.HasAnnotationOfType<ContainerRuntimeArgsCallbackAnnotation>());
        await exporter.Annotations.OfType<ContainerRuntimeArgsCallbackAnnotation>().Single().Callback(arguments);

        Assert.Equal("node-exporter", exporter.Name);
        Assert.Equal(["--security-opt", "label=disable"], arguments.Args);
    }

    private IResource Resource(string name) => _builder.Resources.Single(resource => resource.Name == name);

    private async Task<Dictionary<string, object>> VariablesAsync(string name)
    {
        var context = new EnvironmentCallbackContext(_builder.ExecutionContext, Resource(name));
        foreach (var annotation in Resource(name).Annotations.OfType<EnvironmentCallbackAnnotation>())
            await annotation.Callback(context);
        return context.EnvironmentVariables;
    }
}
