using Npgsql;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Composing;

public sealed class ExistingAppHostTests
{
    [Fact]
    public void The_mesh_leaves_the_command_line_and_the_other_resources_alone()
    {
        PostgresServer.Require();
        var builder = StudioHost.Create("--data=theirs", "--fresh=maybe", "ASPNETCORE_URLS=http://localhost:1", "--MeshHost:Servers=2");
        IResource[] theirs =
        [
            builder.AddPostgres("postgres").Resource, builder.AddRedis("cache").Resource,
            builder.AddProjectResource("gateway").Resource,
        ];

        var mesh = builder.AddMesh().Resource;

        Assert.Equal(("mesh-gateway", "mesh-cache", 2), (mesh.Gateway.Resource.Name, mesh.Cache.Resource.Name, mesh.GameServers.Count));
        Assert.Equal("http://localhost:1", builder.Configuration["ASPNETCORE_URLS"]);
        Assert.DoesNotContain("theirs", mesh.Launch.DataFolder);
        Assert.DoesNotContain(theirs, mesh.Launch.Supervises);
        Assert.Equal(8, builder.Resources.Count(mesh.Launch.Supervises));
    }

    [Fact]
    public void With_a_database_and_a_cache_of_the_application_it_starts_none()
    {
        var builder = StudioHost.Create();
        var (database, cache) = (builder.AddPostgres("sql").AddDatabase("planet"), builder.AddRedis("memory"));

        var mesh = builder.AddMesh(database, cache).Resource;

        Assert.All(builder.Resources.Where(mesh.Launch.Supervises), resource => Assert.IsType<ProjectResource>(resource));
        Assert.Equal(["sql", "planet", "memory"], mesh.Gateway.Resource.Annotations.OfType<WaitAnnotation>().Select(w => w.Resource.Name));
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task A_test_leaves_the_database_of_the_application_empty_and_drops_its_own()
    {
        var (builder, theirs) = (StudioHost.Create(), await SharedPostgres.CreateDatabaseAsync());
        var database = builder.AddConnectionString("sql", ReferenceExpression.Create($"{theirs}"));
        var mesh = builder.AddMesh(database).Resource;
        foreach (var process in builder.Resources.Where(mesh.Launch.Supervises).Append(mesh).ToList())
            builder.Resources.Remove(process);
        await using var application = builder.Build();
        await application.StartAsync();
        await using var source = NpgsqlDataSource.Create(theirs);

        var used = new NpgsqlConnectionStringBuilder(await mesh.Launch.External!.ConnectionString.GetValueAsync()).Database;
        await using var exists = source.CreateCommand($"SELECT count(*) FROM pg_database WHERE datname = '{used}'");
        await using var tables = source.CreateCommand("SELECT count(*) FROM pg_tables WHERE schemaname = 'public'");
        Assert.Equal((1L, 0L), (await exists.ExecuteScalarAsync(), await tables.ExecuteScalarAsync()));
        await application.StopAsync();
        Assert.Equal(0L, await exists.ExecuteScalarAsync());
        await application.DisposeAsync();
        Assert.False(Directory.Exists(mesh.Launch.DataFolder));
    }

    [Fact]
    public void Mistakes_in_the_graph_are_named()
    {
        var builder = StudioHost.Create();
        var (mesh, one, other) = (builder.AddPlanetaryMesh("mesh"), builder.AddConnectionString("a"), builder.AddConnectionString("b"));
        var coordinators = mesh.AddCoordinators(StudioHost.Coordinator, one);

        AssertRefused("call AddGameServers first", () => mesh.WithMonitoring());
        AssertRefused("the rest of the mesh uses 'a'", () => mesh.AddGateway(StudioHost.Gateway, coordinators, other, other));
        AssertRefused("only one mesh", () => builder.AddPlanetaryMesh("second"));
        AssertRefused("Did you mean Planet:RadiusMetres?", () => mesh.WithSetting("Planet:RadiusMeters", "9000"));

        static void AssertRefused(string text, Action add) =>
            Assert.Contains(text, Assert.Throws<DistributedApplicationException>(add).Message);
    }

    [Fact]
    public async Task A_test_gets_the_message_of_a_wrong_option()
    {
        var refusal = await Assert.ThrowsAsync<DistributedApplicationException>(
            () => DistributedApplicationTestingBuilder.CreateAsync<Projects.PlanetarySurvival_AppHost>(["--servers", "many"]));

        Assert.Contains("'--servers many' is invalid", refusal.Message);
    }

    [Fact]
    public async Task A_test_gets_a_temporary_world_on_free_ports_and_the_refusal_of_its_connection_string()
    {
        var builder = await DistributedApplicationTestingBuilder.CreateAsync<Projects.PlanetarySurvival_AppHost>(
            ["--no-monitoring", "--servers", "1", "ConnectionStrings:world=mysql://127.0.0.1/world"]);
        var launch = builder.Resources.OfType<PlanetaryMeshResource>().Single().Launch;

        // The entry point starts the application as soon as it is built, so either call may report the refusal.
        var refusal = await Assert.ThrowsAsync<DistributedApplicationException>(async () =>
        {
            await using var application = await builder.BuildAsync();
            await application.StartAsync();
        });

        Assert.Contains("The database 'world' cannot be used: the scheme mysql", refusal.Message);
        Assert.Equal(1, launch.GameServers);
        Assert.StartsWith(Path.GetTempPath(), launch.DataFolder);
        Assert.All(launch.Ports.Planned, planned => Assert.InRange(planned.Port, 20_000, 32_000));
    }
}
