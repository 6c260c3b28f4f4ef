using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.GameServer.Telemetry;

/// <summary>Makes traces and log lines of what the simulation says happened, outside of the tick.</summary>
internal sealed partial class Chronicle(
    JoinTraces joins, RegionTraces regions, TransferTraces transfers, TimeProvider time, ILogger<Chronicle> logger) : BackgroundService
{
    /// <summary>Happenings that wait to be told; those beyond are counted in a warning.</summary>
    internal const int QueuedMax = 1_000;

    private readonly BoundedQueue<(SimulationEvent What, DateTimeOffset At)> _queue = new(QueuedMax);
    private readonly AsyncSignal _signal = new();
    private long _lost;

    /// <summary>Takes what has just happened. Called by the tick thread.</summary>
    public void Add(SimulationEvent occurred)
    {
        if (_queue.TryEnqueue((occurred, time.GetUtcNow())))
            _signal.Set();
        else
            Interlocked.Increment(ref _lost);
    }

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await using var stop = stoppingToken.Register(_signal.Set);

        while (!stoppingToken.IsCancellationRequested)
        {
            await _signal.WaitAsync();

            while (_queue.TryDequeue(out var entry))
                Tell(entry.What, entry.At);

            if (Interlocked.Exchange(ref _lost, 0) is > 0 and var lost)
                Log.NotTold(logger, lost);
        }
    }

    private void Tell(SimulationEvent occurred, DateTimeOffset at)
    {
        switch (occurred)
        {
            case PlayerJoined joined:
                joins.Tell(joined, at);
                break;
            case RegionHandedOver handedOver:
                regions.Tell(handedOver, at);
                break;
            case RegionTakenOver takenOver:
                regions.Tell(takenOver, at);
                break;
            case TransferEnded ended:
                transfers.Tell(ended, at);
                break;
            case TransferTaken taken:
                transfers.Tell(taken, at);
                break;
            case ChunkNotLoaded { IsDeleted: true } deleted:
                Log.ChunkDeleted(logger, (long)deleted.Chunk.Packed, deleted.Region.ToString());
                break;
            case ChunkNotLoaded malformed:
                Log.ChunkMalformed(logger, (long)malformed.Chunk.Packed, malformed.Region.ToString());
                break;
            case CheckpointLost lost:
                Log.CheckpointLost(logger, lost.Checkpoint.ToString(), lost.Region.ToString(), lost.PagedOutChunks);
                break;

            case DependencyDropped dropped:
                Log.DependencyDropped(logger, dropped.Region.ToString(), dropped.Need.ToString());
                break;

            case StructureEvent { Kind: StructureEventKind.Destroyed } destroyed:
                Log.StructureDestroyed(
                    logger, destroyed.Player.ToString(), destroyed.TypeName, $"{destroyed.Structure:x16}",
                    destroyed.Owner.ToString(), destroyed.Place.ToString());
                break;
            case StructureEvent:
                break;
            case TeleportGivenUp late:
                Log.TeleportGivenUp(logger, late.Player.ToString(), late.Destination.ToString());
                break;
            case IdlePlayerLoggedOut idle:
                Log.IdlePlayerLoggedOut(logger, idle.Player.ToString());
                break;
            case HandlerFailed failed:
                Log.HandlerFailed(logger, failed.Cause, failed.Handler, failed.Entity.ToString());
                break;
            case HandlerLogged line:
                Log.HandlerLogged(logger, line.Handler, line.Entity.ToString(), line.Text);
                break;
            case ReplicaUnreadable replica:
                Log.ReplicaUnreadable(logger, replica.Region.ToString(), replica.Owner);
                break;

            default:
                throw new InvalidOperationException($"No handler is defined for the telemetry event {occurred.GetType().Name}.");
        }
    }

    private static partial class Log
    {
        [LoggerMessage(2300, LogLevel.Warning, "Dropped {Count} telemetry events without a trace or log line: the queue was full.")]
        public static partial void NotTold(ILogger logger, long count);

        [LoggerMessage(2310, LogLevel.Error, "The game's handler {Handler} failed on {Entity} and changed nothing. Repeats within 10 s are only counted.")]
        public static partial void HandlerFailed(ILogger logger, Exception cause, string handler, string entity);

        [LoggerMessage(2312, LogLevel.Information, "{Handler} on {Entity}: {Text}")]
        public static partial void HandlerLogged(ILogger logger, string handler, string entity, string text);

        [LoggerMessage(2311, LogLevel.Error, "Cannot read the log of region {Region} from {Owner}, so this server has no replica. Compare the builds.")]
        public static partial void ReplicaUnreadable(ILogger logger, string region, string owner);

        [LoggerMessage(2301, LogLevel.Error,
            "Row {Chunk} of region_chunks in region {Region} is malformed. Players and item drops next to that chunk wait until the row is repaired.")]
        public static partial void ChunkMalformed(ILogger logger, long chunk, string region);

        [LoggerMessage(2302, LogLevel.Warning, "Row {Chunk} of region_chunks in region {Region} was deleted outside the mesh. The chunk is unedited again.")]
        public static partial void ChunkDeleted(ILogger logger, long chunk, string region);

        [LoggerMessage(2303, LogLevel.Error,
            "The database has lost the committed checkpoint {Checkpoint}, as after a failover to an asynchronous standby. Rewriting region {Region} " +
            "from memory, except for {PagedOutChunks} paged-out chunks.")]
        public static partial void CheckpointLost(ILogger logger, string checkpoint, string region, int pagedOutChunks);

        [LoggerMessage(2304, LogLevel.Warning,
            "Region {Region} has waited 15 s for a checkpoint with entry {Entry}, and saves without it. Until that region saves, a backup may " +
            "duplicate or lack what crossed between them.")]
        public static partial void DependencyDropped(ILogger logger, string region, string entry);

        [LoggerMessage(2306, LogLevel.Warning, "Gave up teleporting player {Player} to {Place}, which was full or unreachable for 10 s.")]
        public static partial void TeleportGivenUp(ILogger logger, string player, string place);

        [LoggerMessage(2307, LogLevel.Information, "Logged out the idle player {Player}, because others are waiting for a seat.")]
        public static partial void IdlePlayerLoggedOut(ILogger logger, string player);

        [LoggerMessage(2305, LogLevel.Information, "Player {Player} destroyed the {Type} {Structure} of player {Owner} at {Place}.")]
        public static partial void StructureDestroyed(ILogger logger, string player, string? type, string structure, string owner, string place);
    }
}
