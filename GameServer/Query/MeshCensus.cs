using Grpc.Core;
using Microsoft.Extensions.Options;
using PlanetarySurvival.GameServer.Mesh;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Query;

/// <summary>
/// Asks the leader for the size of the whole mesh, and keeps its last answer. The query port reports that, because the count of one server
/// would tell whether somebody is in its regions.
/// </summary>
internal sealed partial class MeshCensus(CoordinatorChannels coordinators, IOptions<MeshOptions> mesh, ILogger<MeshCensus> logger)
    : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    private volatile int _players;
    private volatile int _servers = 1;

    public int Players => _players;

    public int Servers => _servers;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        for (var index = 0; index < mesh.Value.Coordinators.Count;)
        {
            var isAnswered = await TryAskAsync(coordinators[index], stoppingToken);
            if (!isAnswered)
                index = (index + 1) % mesh.Value.Coordinators.Count;
            await Task.Delay(isAnswered ? Interval : RetryInterval, stoppingToken);
        }
    }

    private async Task<bool> TryAskAsync(CoordinatorChannels.Coordinator coordinator, CancellationToken cancellation)
    {
        try
        {
            var withoutMap = new Wire.GetMapRequest { KnownRevision = ulong.MaxValue };
            var reply = (Wire.GetMapReply)await coordinator.CallAsync(withoutMap, cancellation);
            if (reply.Totals is not { } totals)
                return false;

            _players = (int)totals.Players;
            _servers = Math.Max(1, totals.Servers.Count);
            return true;
        }
        catch (RpcException exception)
        {
            Log.NotAnswered(logger, coordinator.Address, exception.StatusCode);
            return false;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(2395, LogLevel.Debug, "Could not read the mesh's totals from {Coordinator}: {Status}. Asking the next one.")]
        public static partial void NotAnswered(ILogger logger, string coordinator, StatusCode status);
    }
}
