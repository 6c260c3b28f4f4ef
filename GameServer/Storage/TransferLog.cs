using Npgsql;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>
/// Writes ended transfers to <c>authority_transfers</c>, for people. Nothing depends on it: what finds the queue full or the database
/// away is not written, and counted. After a month they are deleted.
/// </summary>
internal sealed partial class TransferLog(ServerIdentity identity, NpgsqlDataSource database, TimeProvider time, ILogger<TransferLog> logger)
    : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);
    private readonly BoundedQueue<Entry> _queue = new(StorageLimits.TransfersQueuedMax);
    private long _lost;
    private bool _failing;
    private DateTimeOffset _deleteAt;

    /// <summary>Transfers that were not written.</summary>
    public long Lost => Volatile.Read(ref _lost);

    /// <summary>Milliseconds from the commit to the answer.</summary>
    public static double Milliseconds(TransferEnded transfer) => transfer.Ticks * 1000.0 / ProtocolLimits.TickRate;

    /// <summary>Takes one. Called by the tick thread.</summary>
    public void Add(TransferEnded transfer)
    {
        if (!_queue.TryEnqueue(new Entry(transfer, time.GetUtcNow())))
            Interlocked.Increment(ref _lost);
    }

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval);
        try
        {
            while (await timer.WaitForNextTickAsync(stoppingToken))
                await WriteAllAsync(stoppingToken);
        }
        catch (OperationCanceledException)
        {
            // The server stops: one last time.
            await WriteAllAsync(CancellationToken.None);
        }
    }

    private async Task WriteAllAsync(CancellationToken cancellation)
    {
        while (Take() is { Count: > 0 } entries)
        {
            try
            {
                await WriteAsync(entries, cancellation);
                if (MeshClock.IsConfirmed(time) && time.GetUtcNow() >= _deleteAt)
                    await DeleteOldAsync(cancellation);
                _failing = false;
            }
            catch (Exception exception) when (exception is NpgsqlException or TimeoutException or IOException)
            {
                Interlocked.Add(ref _lost, entries.Count);
                if (!_failing)
                    Log.NotWritten(logger, entries.Count, exception.Message);
                _failing = true;
                return;
            }
        }
    }

    private List<Entry> Take()
    {
        var entries = new List<Entry>();
        while (entries.Count < StorageLimits.TransfersBatchMax && _queue.TryDequeue(out var entry))
            entries.Add(entry);
        return entries;
    }

    private Task WriteAsync(List<Entry> entries, CancellationToken cancellation) => database.RunSerializableAsync(
        async (connection, token) =>
        {
            await using var batch = new NpgsqlBatch(connection);
            foreach (var entry in entries)
                batch.BatchCommands.Add(Insert(entry));
            return await batch.ExecuteNonQueryAsync(token);
        },
        cancellation);

    /// <summary>A part at a time; the next writing goes on where it is not all.</summary>
    private async Task DeleteOldAsync(CancellationToken cancellation)
    {
        var deleted = await Retention.CutoffAsync(database, time.GetUtcNow(), StorageLimits.TransfersKeptFor, cancellation) is { } before
            ? await database.ChangeRowsAsync(TransfersSql.DeleteOlder, [before, (long)StorageLimits.TransfersBatchMax], cancellation)
            : 0;
        if (deleted < StorageLimits.TransfersBatchMax)
            _deleteAt = time.GetUtcNow() + StorageLimits.BetweenDeletions;
    }

    private NpgsqlBatchCommand Insert(Entry entry) => Commands.ForBatch(
        TransfersSql.Insert, (long)entry.Transfer.Id.Source.Packed, (long)entry.Transfer.Id.Epoch, (long)entry.Transfer.Id.Count,
        (long)entry.Transfer.Player.Value, identity.Name, entry.Transfer.TargetServer, (long)entry.Transfer.TargetRegion.Packed, entry.Transfer.Arrived,
        Milliseconds(entry.Transfer), entry.At);

    private readonly record struct Entry(TransferEnded Transfer, DateTimeOffset At);

    private static partial class Log
    {
        [LoggerMessage(2280, LogLevel.Warning, "Cannot write {Count} finished transfers to the table authority_transfers: {Problem}")]
        public static partial void NotWritten(ILogger logger, int count, string problem);
    }
}
