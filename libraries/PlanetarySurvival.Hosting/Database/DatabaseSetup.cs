using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using PlanetarySurvival.Hosting.Deployments;
using PlanetarySurvival.Hosting.Launch;
using PlanetarySurvival.Hosting.Secrets;
using PlanetarySurvival.Hosting.Watching;

namespace PlanetarySurvival.Hosting.Database;

internal static class DatabaseSetup
{
    private const string DatabaseName = "world";
    private const int Port = 26257;
    private const string Image = "cockroachdb/cockroach:v25.4.14";
    private const string Volume = "planetary-survival-cockroachdb";
    private const int AdminPort = 8080;

    /// <summary>
    /// Adds the database of the world, as a connection string of that name: CockroachDB in a container if the world has a volume, else PostgreSQL of
    /// the machine, else PostgreSQL from a package.
    /// </summary>
    /// <exception cref="DistributedApplicationException">None of them is to be had.</exception>
    public static IResourceBuilder<ConnectionStringResource> AddWorldDatabase(this IDistributedApplicationBuilder builder, string name, LocalLaunch launch)
    {
        if (builder.ExecutionContext.IsPublishMode)
            return launch.IsForKubernetes ? builder.AddOfPlatform(name) : builder.AddCockroach(name, launch, Port);

        launch.World = launch.Settings.Spelling(() =>
        {
            var world = new WorldFolder(launch.DataFolder, launch.FindEngine, launch.Remarks);
            if (launch.IsFresh)
                world.Discard();
            return world.Open();
        });

        var port = launch.Ports.TakeOrMove("database", "tcp", Port);

        if (launch.Ports.HasMoved(port, Port))
            launch.Remarks.Add($"The database listens on port {port} because port {Port} is in use.");

        if (launch.World.Volume is { } volume)
        {
            launch.Remarks.Add($"Database: CockroachDB, in {volume}.");
            return builder.AddCockroach(name, launch, port);
        }

        var folder = launch.FolderOf("postgres");
        var programs = PostgresPrograms.Find(PostgresFolder.MajorVersion(folder), launch.ToolFolder);
        launch.Remarks.Add($"Database: PostgreSQL, {programs.Origin}.");
        return builder.AddPostgres(name, launch, new PostgresFolder(folder, programs, launch.World.Id), port);
    }

    private static IResourceBuilder<ConnectionStringResource> AddCockroach(
        this IDistributedApplicationBuilder builder, string name, LocalLaunch launch, int port)
    {
        var cockroach = builder.AddMeshContainer(launch.NamePart(builder, "cockroachdb"), Image, launch)
            .WithEndpoint(port, Port, "tcp", "tcp", isProxied: false)
            .WithArgs("start-single-node", "--insecure", "--store=/cockroach/cockroach-data")
            .WithVolume(launch.World?.Volume?.Name ?? Volume, "/cockroach/cockroach-data");

        // In a local run the health check creates the database. The image's entry point would exit if it lost a race with that.
        if (launch.Publishes)
            cockroach.WithEnvironment("COCKROACH_DATABASE", DatabaseName).WithHttpEndpoint(AdminPort, AdminPort, "http", isProxied: false);
        else
            cockroach.WithEnvironment("COCKROACH_SKIP_ENABLING_DIAGNOSTIC_REPORTING", "true");

        // Locally, the port is open on 127.0.0.1 only. For "localhost", Windows would spend 2 s on ::1 at each connection.
        var endpoint = cockroach.GetEndpoint("tcp");
        var host = endpoint.Property(launch.Publishes ? EndpointProperty.Host : EndpointProperty.IPV4Host);
        var connection = builder.AddConnectionString(name, ReferenceExpression.Create(
            $"Host={host};Port={endpoint.Property(EndpointProperty.Port)};Database={DatabaseName};Username=root;SSL Mode=Disable"));

        return connection.CheckedBy(cockroach, DatabaseHealthCheck.CreateDatabaseFirst);
    }

    private static IResourceBuilder<ConnectionStringResource> AddPostgres(
        this IDistributedApplicationBuilder builder, string name, LocalLaunch launch, PostgresFolder folder, int port)
    {
        var password = builder.AddGeneratedSecret("database-password", launch);
        var command = folder.ServerCommand(port);

        // To PostgreSQL, SIGTERM means "when the last client has gone" and SIGINT "now, but in order".
        var postgres = builder.AddExecutable(launch.NamePart(builder, "postgres"), command[0], folder.WorkingDirectory, command[1..])
            .WithEndpoint(port, port, "tcp", "tcp", isProxied: false)
            .WithAnnotation(StopSignal.Interrupt);

        // Each start prepares again, to clear what a crash left.
        builder.Services.AddSingleton<EarlyPreparation>();
        builder.Eventing.Subscribe<BeforeStartEvent>((early, _) =>
        {
            var stopping = early.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
            early.Services.GetRequiredService<EarlyPreparation>().Begin(PrepareAsync(early.Services, stopping));
            return Task.CompletedTask;
        });
        postgres.OnBeforeResourceStarted((_, starting, token) =>
            starting.Services.GetRequiredService<EarlyPreparation>().Take() ?? PrepareAsync(starting.Services, token));

        var endpoint = postgres.GetEndpoint("tcp");
        const string user = PostgresFolder.UserName;
        var (host, number) = (endpoint.Property(EndpointProperty.IPV4Host), endpoint.Property(EndpointProperty.Port));
        var connection = builder.AddConnectionString(name, ReferenceExpression.Create(
            $"Host={host};Port={number};Database={DatabaseName};Username={user};Password={password}"));

        return connection.CheckedBy(postgres, DatabaseHealthCheck.ExpectDatabase);

        async Task PrepareAsync(IServiceProvider services, CancellationToken token)
        {
            var notifications = services.GetRequiredService<ResourceNotificationService>();
            var log = services.GetRequiredService<ResourceLoggerService>().GetLogger(postgres.Resource);

            await folder.Programs.InstallAsync(
                () => notifications.PublishUpdateAsync(postgres.Resource, s => s with { State = new("Installing", KnownResourceStateStyles.Info) }),
                log, token);
            await folder.PrepareAsync(DatabaseName, (await password.Resource.GetValueAsync(token))!, log, token);
        }
    }

    private static IResourceBuilder<ConnectionStringResource> CheckedBy<T>(
        this IResourceBuilder<ConnectionStringResource> connection, IResourceBuilder<T> server, DatabaseHealthCheck.Existence existence)
        where T : class, IResourceWithWaitSupport
    {
        server.WithReadiness(token => DatabaseHealthCheck.CheckAsync(connection.Resource, existence, token));

        return connection.WaitFor(server).WithParentRelationship(server);
    }
}
