using System.Globalization;
using System.Reflection;
using PlanetarySurvival.Hosting.Deployments;
using PlanetarySurvival.Hosting.Engines;
using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.Hosting.Cache;

internal static class CacheSetup
{
    private const int Port = 6379;
    private const string Image = "library/redis:8.2";
    private const string Volume = "planetary-survival-redis";

    /// <summary>
    /// Adds the cache, as a connection string of that name: Redis in a container where an engine runs, else the machine's redis-server, else a
    /// server of this program's own. It keeps nothing on disk: all that is in it can be rebuilt.
    /// </summary>
    public static IResourceBuilder<ConnectionStringResource> AddCache(this IDistributedApplicationBuilder builder, string name, LocalLaunch launch)
    {
        var server = launch.NamePart(builder, "redis");
        if (builder.ExecutionContext.IsPublishMode)
            return launch.IsForKubernetes ? builder.AddOfPlatform(name) : builder.Connect(name, builder.AddDeployedCache(server, launch));

        var port = launch.Ports.TakeOrMove("cache", "tcp", Port);

        if (launch.Ports.HasMoved(port, Port))
            launch.Remarks.Add($"The cache listens on port {port} because port {Port} is in use.");

        if (launch.Engine is not null)
            return builder.Connect(
                name, builder.AddMeshContainer(server, Image, launch).WithEndpoint(port, Port, "tcp", "tcp", isProxied: false));

        var (command, arguments) = LocalServer(port, launch, builder.AppHostAssembly);

        return builder.Connect(
            name, builder.AddExecutable(server, command, "/", arguments).WithEndpoint(port, port, "tcp", "tcp", isProxied: false));
    }

    /// <summary>When deployed, Redis persists its data, so that the cache need not be rebuilt after a restart.</summary>
    private static IResourceBuilder<ContainerResource> AddDeployedCache(
        this IDistributedApplicationBuilder builder, string server, LocalLaunch launch) =>
        builder.AddMeshContainer(server, Image, launch)
            .WithEndpoint(Port, Port, "tcp", "tcp", isProxied: false)
            .WithArgs("--save", "60", "1", "--appendonly", "yes")
            .WithVolume(Volume, "/data");

    private static (string Command, string[] Arguments) LocalServer(int port, LocalLaunch launch, Assembly? appHost)
    {
        var number = port.ToString(CultureInfo.InvariantCulture);

        if (SearchPath.FindCommand("redis-server") is { } redis)
        {
            launch.Remarks.Add($"Cache: Redis, installed locally ({redis}).");
            return (redis, ["--port", number, "--bind", "127.0.0.1", "--save", "", "--appendonly", "no", "--dir", Path.GetTempPath()]);
        }

        launch.Remarks.Add("Cache: embedded (Garnet).");

        // This assembly's entry point, with the AppHost's dependencies.
        var host = BuiltPrograms.AppHost(appHost);
        return (BuiltPrograms.Dotnet,
        [
            "exec", "--runtimeconfig", Path.ChangeExtension(host, "runtimeconfig.json"),
            "--depsfile", Path.ChangeExtension(host, "deps.json"),
            Path.Combine(Path.GetDirectoryName(host)!, "PlanetarySurvival.Hosting.dll"), number,
        ]);
    }

    private static IResourceBuilder<ConnectionStringResource> Connect<T>(this IDistributedApplicationBuilder builder, string name, IResourceBuilder<T> server)
        where T : class, IResourceWithEndpoints, IResourceWithWaitSupport
    {
        var endpoint = server.GetEndpoint("tcp");
        var host = builder.ExecutionContext.IsRunMode ? EndpointProperty.IPV4Host : EndpointProperty.Host;
        var connection = builder.AddConnectionString(name, ReferenceExpression.Create($"{endpoint.Property(host)}:{endpoint.Property(EndpointProperty.Port)}"));

        server.WithReadiness(token => CacheHealthCheck.CheckAsync(endpoint, token));

        return connection.WaitFor(server).WithParentRelationship(server);
    }
}
