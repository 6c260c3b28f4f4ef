using PlanetarySurvival.Client;

namespace PlanetarySurvival.Integration.Tests.InProcess;

/// <summary>
/// The first tier's whole mesh. Other test projects run beside it, so it asserts only what holds at any speed.
/// <see cref="WalkTests"/> also asserts that no session is lost.
/// </summary>
public sealed class CrossingTests
{
    private const int KillsMax = 3;

    [Fact]
    public async Task A_player_crosses_to_another_server_and_keeps_what_was_acknowledged_when_that_server_is_killed()
    {
        await using var mesh = await InProcessMesh.StartAsync();
        await using var walker = await Walker.EnterAsync(mesh, "ada", spawn: Spawn.BesideBorder);
        walker.Behaviour = Walker.AroundThePole;
        await walker.UntilAsync(client => client is { Statistics.Transfers: > 0, Inventory.Total: > 0 }, "has gathered and crossed");
        await walker.SettleAsync();
        var (place, inventory) = walker.Read(client => (client.Position, client.Inventory));

        await KillItsServerAsync(mesh, walker);

        Assert.True(walker.Read(client => client.Position).DistanceMetres(place) < 0.01);
        Assert.Equal(inventory, walker.Read(client => client.Inventory));
        var acknowledged = walker.Read(client => client.Statistics.InputsSafe);
        walker.Behaviour = _ => default;
        await walker.UntilAsync(client => client.Statistics.InputsSafe > acknowledged, "gets acknowledgements again");
        Assert.Equal(0, walker.Read(client => client.Statistics.InputsSafeBroken));
    }

    // A region can migrate at any moment. If the player was transferred just before the kill, its next server is killed.
    private static async Task KillItsServerAsync(InProcessMesh mesh, Walker walker)
    {
        for (var kills = 0; kills < KillsMax; kills++)
        {
            var (server, lost, transfers) =
                walker.Read(client => (client.Server, client.Statistics.SessionsLost, client.Statistics.Transfers));
            await mesh.KillAsync(server);
            await walker.UntilAsync(
                client => client.State == ClientState.Playing &&
                    (client.Statistics.SessionsLost > lost || (client.Statistics.Transfers > transfers && client.Server != server)),
                "plays on");
            if (walker.Read(client => client.Statistics.SessionsLost) > lost)
                return;

            await mesh.StartAsync(server);
        }

        Assert.Fail($"The client counted no lost session after {KillsMax} kills of its server.");
    }
}
