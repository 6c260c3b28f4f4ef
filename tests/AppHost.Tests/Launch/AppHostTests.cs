using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using PlanetarySurvival.Hosting.Launch;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Launch;

public sealed class AppHostTests
{
    [Fact]
    [Trait("Tier", "2")]
    public async Task The_database_and_the_cache_start_anew_and_again_on_the_same_data()
    {
        var data = Directory.CreateTempSubdirectory("apphost-tests-").FullName;

        for (var start = 0; start < 2; start++)
        {
            await RunAsync();
            await DataFolder.UntilReleasedAsync(data);
        }

        Directory.Delete(data, recursive: true);

        async Task RunAsync()
        {
            await using var builder = await CreateAsync(data);
            KeepOnly(builder, "postgres", "world", "redis", "cache");
            await using var application = await builder.BuildAsync();

            await application.StartAsync();
            await application.ResourceNotifications.WaitForResourceHealthyAsync("world").WaitAsync(Wait.Limit);
            await application.ResourceNotifications.WaitForResourceHealthyAsync("cache").WaitAsync(Wait.Limit);

            Assert.Contains("Database=world", await application.GetConnectionStringAsync("world"), StringComparison.Ordinal);
        }
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task The_orchestrator_gets_a_certificate_that_does_not_outlive_the_run()
    {
        SystemPart.RequireLinux();
        var data = Directory.CreateTempSubdirectory("apphost-tests-").FullName;
        string[] files;

        await using (var builder = await CreateAsync(data))
        {
            KeepOnly(builder);
            await using var application = await builder.BuildAsync();
            await application.StartAsync();

            files = application.Services.GetRequiredService<OrchestratorCertificate>().CachedFiles();
            Assert.Contains(files, file => Path.GetExtension(file) == ".key");
        }

        await DataFolder.UntilReleasedAsync(data);
        await Wait.UntilAsync(() => !files.Any(File.Exists), "its files are deleted");
        Directory.Delete(data, recursive: true);
    }

    [Fact]
    public async Task Every_program_learns_its_name_its_ports_and_where_the_others_are()
    {
        var data = Directory.CreateTempSubdirectory("apphost-tests-").FullName;
        await using var builder = await CreateAsync(data);

        Assert.Equal(
            ["mesh-coordinator-0", "mesh-coordinator-1", "mesh-coordinator-2", "game-server-0", "gateway", "play"],
            builder.Resources.OfType<ProjectResource>().Select(r => r.Name));

        var server = builder.Resources.OfType<ProjectResource>().Single(r => r.Name == "game-server-0");

        Assert.Equal(
            ["game", "litenetlib", "query", "gossip", "http", "telemetry", "grpc"], server.Annotations.OfType<EndpointAnnotation>().Select(e => e.Name));
        Assert.All(server.Annotations.OfType<EndpointAnnotation>(), e => Assert.Equal(e.Port, e.TargetPort));
        Assert.All(server.Annotations.OfType<EndpointAnnotation>(), e => Assert.False(e.IsProxied));
        Assert.DoesNotContain(builder.Resources, resource => resource.Name is "prometheus" or "alertmanager" or "grafana");
    }

    internal static async Task<IDistributedApplicationTestingBuilder> CreateAsync(string data, string monitoring = "--no-monitoring=true")
    {
        SystemPart.RequireLinux();
        var builder = await DistributedApplicationTestingBuilder.CreateAsync<global::Projects.PlanetarySurvival_AppHost>(
            ["--data", data, "--ports", "free", "--servers", "1", "--bots", "0", monitoring]);
        builder.Services.AddLogging(logging => logging.ClearProviders());
        return builder;
    }

    internal static void KeepOnly(IDistributedApplicationTestingBuilder builder, params string[] names)
    {
        foreach (var other in builder.Resources.Where(r => r is not ParameterResource && !names.Contains(r.Name)).ToList())
            builder.Resources.Remove(other);
    }
}
