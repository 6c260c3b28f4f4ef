using Microsoft.Extensions.Options;
using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>
/// Writes <see cref="StructureEvent"/>s to <c>structure_events</c> once a second, and deletes old ones. A batch that fails is repeated. Events that find the
/// queue full, or are unwritten when the server stops, are counted and logged. Those of pieces, which come in thousands, have a queue of
/// their own and are written last.
/// </summary>
internal sealed partial class StructureHistory(
    NpgsqlDataSource database, MigrationGate migrations, IOptions<HistoryOptions> options, ServerMetrics metrics, TimeProvider time,
    ILogger<StructureHistory> logger) : BackgroundService
{
    private const double MetresPerUnit = 1.0 / WorldPosition.UnitsPerMetre;
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly BoundedQueue<StructureEvent> _queue = new(StorageLimits.StructureEventsQueuedMax);
    private readonly BoundedQueue<StructureEvent> _pieceQueue = new(StorageLimits.StructureEventsQueuedMax);
    private readonly List<StructureEvent> _batch = [];
    private long _lost;
    private bool _isFailing;
    private DateTimeOffset _deleteAt;

    /// <summary>Queues an event. Called by the tick thread.</summary>
    public void Add(StructureEvent happened)
    {
        if (!(happened.IsOfPiece ? _pieceQueue : _queue).TryEnqueue(happened))
            Interlocked.Increment(ref _lost);
    }

    /// <summary>Writes all queued events, then deletes a batch of old ones if that is due.</summary>
    internal async Task FlushAsync(CancellationToken cancellation)
    {
        ReportLost(Interlocked.Exchange(ref _lost, 0));
        if (!migrations.IsOpen)
            return;

        try
        {
            while (FillBatch())
            {
                await WriteAsync(cancellation);
                _batch.Clear();
            }

            if (MeshClock.IsConfirmed(time) && time.GetUtcNow() >= _deleteAt)
                await DeleteOldAsync(cancellation);
            _isFailing = false;
        }
        catch (Exception exception) when (exception is NpgsqlException or TimeoutException or IOException)
        {
            if (!_isFailing)
                Log.NotWritten(logger, exception.Message);
            _isFailing = true;
        }
    }

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval);
        try
        {
            while (await timer.WaitForNextTickAsync(stoppingToken))
                await FlushAsync(stoppingToken);
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            _deleteAt = DateTimeOffset.MaxValue;
            await FlushAsync(CancellationToken.None);
            ReportLost(_batch.Count + _queue.Count + _pieceQueue.Count);
        }
    }

    private bool FillBatch()
    {
        while (_batch.Count < StorageLimits.StructureEventsBatchMax &&
            (_queue.TryDequeue(out var happened) || _pieceQueue.TryDequeue(out happened)))
            _batch.Add(happened);
        return _batch.Count > 0;
    }

    private Task WriteAsync(CancellationToken cancellation) => database.RunSerializableAsync(
        async (connection, token) =>
        {
            await using var batch = new NpgsqlBatch(connection);
            foreach (var happened in _batch)
                batch.BatchCommands.Add(Save(happened));
            return await batch.ExecuteNonQueryAsync(token);
        },
        cancellation);

    private async Task DeleteOldAsync(CancellationToken cancellation)
    {
        var deleted = await Retention.CutoffAsync(database, time.GetUtcNow(), options.Value.KeepFor, cancellation) is { } before
            ? await database.ChangeRowsAsync(
                StructureEventsSql.DeleteOlder, [before, (long)StorageLimits.StructureEventsBatchMax], cancellation)
            : 0;
        if (deleted < StorageLimits.StructureEventsBatchMax)
            _deleteAt = time.GetUtcNow() + StorageLimits.BetweenDeletions;
    }

    private void ReportLost(long count)
    {
        if (count == 0)
            return;

        metrics.StructureEventsLost(count);
        Log.Lost(logger, count);
    }

    private static NpgsqlBatchCommand Save(StructureEvent happened) => Commands.ForBatch(
        StructureEventsSql.Save, Guid.NewGuid(), (long)happened.Player.Value, (long)happened.PlayerEpoch, (long)happened.Input, (int)happened.Kind,
        (long)happened.Owner.Value, (long)happened.Structure, (int)happened.Type.Number, happened.Place.X * MetresPerUnit,
        happened.Place.Y * MetresPerUnit, happened.Place.Z * MetresPerUnit, PlayerTable.Bytes(happened.Items), happened.At.UtcDateTime,
        happened.IsOfPiece);

    private static partial class Log
    {
        [LoggerMessage(2281, LogLevel.Warning, "Cannot update the table structure_events; retrying every second: {Problem}")]
        public static partial void NotWritten(ILogger logger, string problem);

        [LoggerMessage(2282, LogLevel.Error, "{Count} events are missing from the structure history: the database did not take them in time.")]
        public static partial void Lost(ILogger logger, long count);
    }
}
