using k8s.Models;
using PlanetarySurvival.MeshCoordinator.Cluster;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Tests.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Tests.Cluster;

public sealed class ExitWatchTests
{
    [Fact]
    public void The_end_of_a_container_is_the_death_of_its_own_incarnation_and_is_told_once()
    {
        var restarted = Given.OwnedRegion().Apply(Given.Registration(0, start: 2));
        var pod = Ended($"{Given.Incarnation(0).Value}");

        Assert.Equal([(Given.Incarnation(0), 137, $"{Given.Incarnation(0).Value}")], ExitWatch.News(pod, restarted));
        Assert.Empty(ExitWatch.News(pod, restarted.Apply(new MeshCommand.DeclareDead(Given.Incarnation(0), default))));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("The container could not be located when the pod was terminated")]
    [InlineData("8b1a9953-c461-1296-a827-abf8c47804d7")]
    public void An_end_that_names_nobody_of_the_mesh_proves_nothing(string? message) => Assert.Empty(ExitWatch.News(Ended(message), Given.OwnedRegion()));

    private static V1Pod Ended(string? message) =>
        new() { Status = new() { ContainerStatuses = [new() { LastState = new() { Terminated = new() { ExitCode = 137, Message = message } } }] } };
}
