using PlanetarySurvival.Gateway.Map;

namespace PlanetarySurvival.Gateway.MissionControl;

/// <summary>Asks every game server once a second which regions it keeps closed, whether or not the live map is open.</summary>
internal sealed class ClosurePoller(MeshBoard board, GameServerCalls servers, ClosureBoard closures) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval);
        var calls = new Dictionary<Guid, Task>();
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            foreach (var (incarnation, call) in calls.Where(entry => entry.Value.IsCompleted).ToArray())
            {
                calls.Remove(incarnation);
                await call;
            }

            // One call at a time to each server, so that a hanging one delays no other.
            var mesh = board.Current;
            closures.KeepOnly(mesh.Servers);
            foreach (var server in mesh.ServersInService.Where(server => !calls.ContainsKey(server.Incarnation)))
                calls[server.Incarnation] = AskAsync(server, stoppingToken);
        }
    }

    // The last report of a server that does not answer stays.
    private async Task AskAsync(MeshServer server, CancellationToken cancellation)
    {
        if (await servers.LookAsync(server, cancellation) is { } reply)
            closures.Post(server, reply.Closed);
    }
}
