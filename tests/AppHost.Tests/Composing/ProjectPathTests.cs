using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Composing;

/// <summary>The mesh's programs are named by their paths, or by the classes that Aspire generates.</summary>
public sealed class ProjectPathTests
{
    private readonly IDistributedApplicationBuilder _builder = StudioHost.Create("--MeshHost:Servers=1");
    private readonly IResourceBuilder<IResourceWithConnectionString> _store;

    public ProjectPathTests() => _store = _builder.AddConnectionString("store");

    [Fact]
    public void Paths_start_at_the_folder_of_the_AppHost_and_may_have_backslashes()
    {
        _builder.AddPlanetaryMesh("mesh", StudioHost.Server, StudioHost.Coordinator, @"..\Gateway\Gateway.csproj", _store, _store).WithPlay(StudioHost.Play);

        AssertEachProgramRunsItsOwnBuild();
    }

    [Fact]
    public void Classes_name_the_programs_of_a_whole_mesh()
    {
        _builder.AddPlanetaryMesh<Server, Coordinator, Gateway>("mesh", database: _store, cache: _store).WithPlay<Play>();

        AssertEachProgramRunsItsOwnBuild();
    }

    [Fact]
    public void Classes_name_the_programs_one_by_one()
    {
        var mesh = _builder.AddPlanetaryMesh("mesh");
        var coordinators = mesh.AddCoordinators<Coordinator>(_store);
        mesh.AddGameServers<Server>(coordinators, _store, _store);
        mesh.AddGateway<Gateway>(coordinators, _store, _store);
        mesh.WithPlay<Play>();

        AssertEachProgramRunsItsOwnBuild();
    }

    [Theory]
    [InlineData("../Nowhere/MeshCoordinator.csproj", "'../Nowhere/MeshCoordinator.csproj' is not a project file")]
    [InlineData("../MeshCoordinator", "'../MeshCoordinator' is not a project file")]
    [InlineData("../Ops/Ops.csproj", "Ops.csproj\" ReferenceOutputAssembly=\"false\" />")]
    public void A_wrong_path_or_a_missing_reference_is_named(string path, string message) => Assert.Contains(
        message, Assert.Throws<DistributedApplicationException>(() => _builder.AddPlanetaryMesh("mesh").AddCoordinators(path, _store)).Message);

    private void AssertEachProgramRunsItsOwnBuild()
    {
        (string Name, IProjectMetadata Project)[] programs =
            [("game-server-0", new Server()), ("mesh-coordinator-2", new Coordinator()), ("gateway", new Gateway()), ("play", new Play())];
        foreach (var (name, project) in programs)
        {
            var resource = _builder.Resources.OfType<ProjectResource>().Single(one => one.Name == name);
            var command = resource.Annotations.OfType<ExecutableAnnotation>().Last().Command;

            Assert.Equal(project.ProjectPath, resource.GetProjectMetadata().ProjectPath);
            Assert.StartsWith(Path.Combine(Path.GetDirectoryName(project.ProjectPath)!, "bin"), command);
            Assert.True(File.Exists(command), command);
        }
    }

    private abstract class Generated(string path) : IProjectMetadata
    {
        public string ProjectPath => Path.GetFullPath(path, SourceRoot.Find("PlanetarySurvival.AppHost"));
    }

    private sealed class Server() : Generated(StudioHost.Server);

    private sealed class Coordinator() : Generated(StudioHost.Coordinator);

    private sealed class Gateway() : Generated(StudioHost.Gateway);

    private sealed class Play() : Generated(StudioHost.Play);
}
