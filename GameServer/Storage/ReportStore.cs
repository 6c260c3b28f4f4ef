using System.Collections.Concurrent;
using Microsoft.Extensions.Options;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>
/// Stores players' reports one at a time, and deletes old ones. A report is acknowledged only after its commit. Nothing is retried here:
/// the client repeats a report until it has a final answer.
/// </summary>
internal sealed partial class ReportStore(
    NpgsqlDataSource database, MigrationGate migrations, IOptions<ReportOptions> options, TimeProvider time, ILogger<ReportStore> logger)
    : BackgroundService
{
    private const int QueuedMax = 256;
    private static readonly TimeSpan RetentionInterval = TimeSpan.FromSeconds(1);

    private readonly AsyncSignal _wake = new();
    private readonly BoundedQueue<StoreReport> _queue = new(QueuedMax);
    private readonly ConcurrentQueue<(StoreReport Request, ReportOutcome Outcome)> _ended = [];
    private DateTimeOffset _deleteAt;
    private bool _isFailing;

    /// <summary>Called by the tick thread.</summary>
    public void Request(StoreReport request)
    {
        if (!migrations.IsOpen || !_queue.TryEnqueue(request))
            _ended.Enqueue((request, ReportOutcome.Unavailable));
        else
            _wake.Set();
    }

    /// <summary>Called by the tick thread.</summary>
    public void DrainInto(Simulation.Simulation simulation)
    {
        while (TryTakeEnded(out var ended))
            simulation.ReportEnded(ended.Request, ended.Outcome);
    }

    internal bool TryTakeEnded(out (StoreReport Request, ReportOutcome Outcome) ended) => _ended.TryDequeue(out ended);

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await migrations.WaitAsync(stoppingToken);
        await using var timer = new Timer(_ => _wake.Set(), null, RetentionInterval, RetentionInterval);
        await using var wakeAtEnd = stoppingToken.Register(_wake.Set);
        for (; !stoppingToken.IsCancellationRequested; await _wake.WaitAsync())
        {
            StoreReport? request = null;
            try
            {
                for (var left = QueuedMax; left > 0 && _queue.TryDequeue(out request); left--)
                    _ended.Enqueue((request, await StoreAsync(request, stoppingToken)));
                request = null;
                if (MeshClock.IsConfirmed(time) && time.GetUtcNow() >= _deleteAt)
                    await DeleteOldAsync(stoppingToken);
            }
            catch (Exception exception) when (exception is NpgsqlException or TimeoutException or IOException)
            {
                if (!_isFailing)
                    Log.Failed(logger, exception.Message);
                _isFailing = true;

                // Each of those that wait would take as long to fail.
                for (; request is not null || _queue.TryDequeue(out request); request = null)
                    _ended.Enqueue((request, ReportOutcome.Unavailable));
            }
        }
    }

    private async Task<ReportOutcome> StoreAsync(StoreReport request, CancellationToken cancellation)
    {
        var report = new StoredReport(
            Random.Shared.NextInt64(1, long.MaxValue), default, (long)request.Reporter.Value, (long)request.Report.Request,
            (long)request.Report.Player.Value, request.Report.Reason);
        var lines = request.Lines.Select(line => new StoredChatLine(
            DateTime.UnixEpoch.AddMilliseconds(line.UnixMilliseconds), (long)line.Speaker.Value, line.Text));
        var (outcome, isNew) = await database.RunSerializableAsync((open, token) => AddAsync(open, report, lines, token), cancellation);
        _isFailing = false;
        if (isNew)
            Log.Stored(logger, request.Reporter, request.Report.Player, report.Id);
        return outcome;
    }

    private async Task<(ReportOutcome Outcome, bool IsNew)> AddAsync(
        NpgsqlConnection connection, StoredReport report, IEnumerable<StoredChatLine> lines, CancellationToken token)
    {
        if (await connection.ReadRowsAsync(ReportsSql.ByRequest, [report.Reporter, report.Request], StoredReport.Read, token) is not [])
            return (ReportOutcome.Stored, false);

        var day = await connection.ReadRowsAsync(
            ReportsSql.CountOfDay, [report.Reporter], row => (Count: row.GetInt64(0), Now: row.GetDateTime(1)), token);
        if (day[0].Count >= options.Value.PerPlayerPerDay)
            return (ReportOutcome.TooMany, false);

        // A player who was heard cannot escape by deleting its account first.
        long[] players = lines.Any(line => line.Speaker == report.Reported) ? [report.Reporter] : [report.Reporter, report.Reported];
        if ((await connection.ReadRowsAsync(AccountsSql.Names, [players], row => row.GetInt64(0), token)).Count < players.Length)
            return (ReportOutcome.UnknownPlayer, false);

        await (report with { At = day[0].Now }).InsertAsync(connection, lines, token);
        return (ReportOutcome.Stored, true);
    }

    private async Task DeleteOldAsync(CancellationToken cancellation)
    {
        var now = time.GetUtcNow();
        _deleteAt = now + StorageLimits.BetweenDeletions;
        if (await Retention.CutoffAsync(database, now, options.Value.KeepFor, cancellation) is { } before &&
            await database.ChangeRowsAsync(ReportsSql.DeleteOlder, [before], cancellation) > 0)
            _deleteAt = now;
    }

    private static partial class Log
    {
        [LoggerMessage(2283, LogLevel.Information, "Player {Reporter} reported player {Reported}. 'ops reports {Report:x16}' shows why.")]
        public static partial void Stored(ILogger logger, PlayerId reporter, PlayerId reported, long report);

        [LoggerMessage(2284, LogLevel.Warning, "Cannot store players' reports, or delete old ones: {Problem}")]
        public static partial void Failed(ILogger logger, string problem);
    }
}
