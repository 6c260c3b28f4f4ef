using PlanetarySurvival.Client;

namespace PlanetarySurvival.Integration.Tests;

/// <summary>
/// The first tier's mesh of real processes. Other test projects run beside it, so it asserts only what holds at any speed.
/// <see cref="JourneyTests"/> also asserts that no session is lost.
/// </summary>
[Collection("whole mesh")]
public sealed class CrossingTests
{
    [Fact]
    public async Task A_player_crosses_to_another_server_and_keeps_what_was_acknowledged_when_that_server_is_killed()
    {
        await using var mesh = new MeshApplication { Servers = 2, HasOneCoordinator = true, Customize = ShareTheMachine };
        await mesh.InitializeAsync();
        await using var walker = await Walker.EnterAsync(mesh, "ada", spawn: Spawn.BesideBorder);
        walker.Behaviour = Walker.AroundThePole;
        await walker.UntilAsync(client => client is { Statistics.Transfers: > 0, Inventory.Total: > 0 }, "has gathered and crossed");
        await walker.SettleAsync();
        var (server, place, inventory) = walker.Read(client => (client.Server, client.Position, client.Inventory));
        var sessionsLost = walker.Read(client => client.Statistics.SessionsLost);

        mesh.Signal(server, "KILL");

        await walker.UntilAsync(client => client.Statistics.SessionsLost > sessionsLost && client.State == ClientState.Playing, "plays on");
        Assert.True(walker.Read(client => client.Position).DistanceMetres(place) < 0.01);
        Assert.Equal(inventory, walker.Read(client => client.Inventory));
        var acknowledged = walker.Read(client => client.Statistics.InputsSafe);
        walker.Behaviour = _ => default;
        await walker.UntilAsync(client => client.Statistics.InputsSafe > acknowledged, "gets acknowledgements again");
        Assert.Equal(0, walker.Read(client => client.Statistics.InputsSafeBroken));
    }

    // With a scheduling group for each service, the starting mesh would starve the tests beside it.
    private static void ShareTheMachine(IDistributedApplicationTestingBuilder builder)
    {
        builder.CreateResourceBuilder<ProjectResource>("play").WithExplicitStart();
        foreach (var program in builder.Resources.OfType<ProjectResource>())
            builder.CreateResourceBuilder(program).WithEnvironment("Process__OwnSession", "false");
    }
}
