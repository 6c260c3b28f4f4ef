using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Mesh;

public sealed class SlowCoordinatorTests
{
    [Fact]
    public async Task A_server_registers_and_gets_its_map_although_every_answer_of_the_leader_is_late()
    {
        await using var coordinator = await OneHandCoordinator.StartAsync();
        coordinator.Delay = ServerNode.Patience * 1.5;
        await using var server = await TestServer.StartAsync(coordinators: [coordinator.Address]);

        await Wait.UntilAsync(() => server.Get<MeshInbox>().Map.Revision > 0, "a heartbeat is answered");

        coordinator.Delay = TimeSpan.Zero;
    }
}
