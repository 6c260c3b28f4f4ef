using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Operations;
using PlanetarySurvival.MeshCoordinator.Tests.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Tests.Planning;

/// <summary>Balancing is paused, and the third server is empty.</summary>
public sealed class PreviewTests
{
    [Fact]
    public void A_preview_lists_the_replica_change_that_begins_a_move_and_changes_nothing()
    {
        var mesh = new PlannedMesh(Given.Servers(2));
        mesh.Settle();
        mesh.Apply(new MeshCommand.PauseBalancing(true));
        mesh.Apply(Given.Registration(2));
        mesh.Settle();
        var before = mesh.State;

        var preview = PlanAnswer.Of(mesh.State, mesh.Reports, mesh.Rules, mesh.Now);
        mesh.Settle();

        Assert.Same(before, mesh.State);
        Assert.StartsWith("game-server-2 is brought in sync", Assert.Single(preview.Steps).What);
    }
}
