using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Peers;

namespace PlanetarySurvival.GameServer.Ticking;

/// <summary>Keeps all other services running until the server has left the mesh.</summary>
internal sealed class Departure(MeshLink mesh, PeerLinks peers) : IHostedLifecycleService
{
    public async Task StoppingAsync(CancellationToken cancellationToken)
    {
        await mesh.LeaveAsync(cancellationToken);

        // Their streams would hold up the web server's end.
        await peers.StopAsync(cancellationToken);
    }

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
