using PlanetarySurvival.AppHost.Tests.Composing;
using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.AppHost.Tests.Reloading;

public sealed class ReloadSetupTests
{
    [Theory]
    [InlineData(true, "--MeshHost:Reload=true")]
    [InlineData(false)]
    [InlineData(false, "--MeshHost:Reload=true", "--MeshHost:no-reload=true")]
    [InlineData(false, "--MeshHost:Reload=true", "--DEBUG_SESSION_PORT=localhost:1")]
    public async Task Servers_run_from_copies_unless_a_test_an_option_or_an_IDE_rules_that_out(bool reloads, params string[] arguments)
    {
        var builder = StudioHost.Create(arguments);
        var store = builder.AddConnectionString("store");

        var mesh = builder.AddMesh(builder.AddPostgres("sql"), store).WithReload().Resource;

        await using var application = builder.Build();
        Assert.Equal(reloads, mesh.BuildsFolder is not null);
        Assert.All(mesh.GameServers, server => Assert.Equal(
            reloads, server.Resource.Annotations.OfType<ExecutableAnnotation>().Last().Command == BuiltPrograms.Dotnet));
    }

    [Fact]
    public void Nothing_of_Play_or_the_reload_is_published()
    {
        var builder = StudioHost.Create("--operation=publish", "--publisher=manifest", "--MeshHost:Reload=true");

        var mesh = builder.AddMesh().WithPlay(StudioHost.Play).WithReload().Resource;

        Assert.Null(mesh.BuildsFolder);
        Assert.DoesNotContain(builder.Resources, resource => resource.Name == "play");
    }
}
