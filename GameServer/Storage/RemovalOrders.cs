using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>Polls the removal orders for this server's regions, and deletes finished orders.</summary>
/// <remarks>
/// An order is matched with the region that <c>region_lumps</c> names now, so it follows an item drop that moves. On CockroachDB that read waits for
/// checkpoints in progress, which is why it is not part of the poll for friend lists.
/// </remarks>
internal sealed class RemovalOrders(NpgsqlDataSource database, MigrationGate migrations, TimeProvider time, ILogger<RemovalOrders> logger)
    : BackgroundService
{
    private const int CleanUpSecondsMax = 60;

    /// <summary>After so many polls without news, only one in so many matches the orders with the regions.</summary>
    private const int QuietPolls = 60;
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly DatabaseFailures _failures = new(time, logger);
    private volatile IReadOnlyList<RegionId> _regions = [];
    private volatile IReadOnlyList<ulong> _ids = [];
    private DateTimeOffset _cleanUpAt;
    private (IReadOnlyList<RegionId>? Regions, DateTime Newest) _last;
    private int _quietPolls;

    /// <summary>Names the regions for the next poll, and returns the ids that the last one found.</summary>
    public IReadOnlyList<ulong> Follow(IReadOnlyList<RegionId> regions)
    {
        _regions = regions;
        return _ids;
    }

    /// <summary>One poll. Throws what the database throws.</summary>
    internal async Task PollAsync(CancellationToken cancellation)
    {
        _ids = await ReadAsync(_regions, cancellation);
        if (!MeshClock.IsConfirmed(time) || time.GetUtcNow() < _cleanUpAt)
            return;

        _cleanUpAt = time.GetUtcNow() + StorageLimits.BetweenDeletions;
        await CleanUpAsync(cancellation);
    }

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval);
        try
        {
            await migrations.WaitAsync(stoppingToken);
            while (await timer.WaitForNextTickAsync(stoppingToken))
                await TryPollAsync(stoppingToken);
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The server stops.
        }
    }

    private async Task TryPollAsync(CancellationToken cancellation)
    {
        var followsFailure = _failures.HasRecent;
        try
        {
            await PollAsync(cancellation);
        }
        catch (Exception exception) when (exception is NpgsqlException or TimeoutException or IOException)
        {
            _failures.Add(exception, followsFailure);
        }
    }

    private async Task<List<ulong>> ReadAsync(IReadOnlyList<RegionId> regions, CancellationToken cancellation)
    {
        var ids = new List<ulong>();
        await using var newestTime = database.Command(RemovalsSql.NewestTime);
        if (regions.Count == 0 || await newestTime.ExecuteScalarAsync(cancellation) is not DateTime newest)
            return ids;

        // Orders for regions that nobody visits stay for good.
        _quietPolls = _last == (regions, newest) && _ids.Count == 0 ? _quietPolls + 1 : 0;
        _last = (regions, newest);
        if (_quietPolls > QuietPolls && _quietPolls % QuietPolls != 0)
            return ids;

        await using var command = database.Command(RemovalsSql.InRegions, regions.SelectMany(RegionTable.Inside).ToArray());
        await using var row = await command.ExecuteReaderAsync(cancellation);
        while (await row.ReadAsync(cancellation))
            ids.Add((ulong)row.GetInt64(0));
        return ids;
    }

    private async Task CleanUpAsync(CancellationToken cancellation)
    {
        if (await Retention.CutoffAsync(database, time.GetUtcNow(), StorageLimits.RemovalsKeptFor, cancellation) is not { } before)
            return;

        await using var command = database.Command(RemovalsSql.DeleteFinished, before);
        command.CommandTimeout = CleanUpSecondsMax;
        await command.ExecuteNonQueryAsync(cancellation);
    }
}
