using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.GameServer.Journals;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>
/// Loads and saves players and regions beside the tick. Every request is answered, also when the database does not answer: the simulation decides
/// what to ask again.
/// </summary>
internal sealed partial class PlayerStore(
    ServerIdentity identity, NpgsqlDataSource database, MigrationGate migrations, RegionRecovery recovery, Leaderboard leaderboard,
    RemovalOrders removals, ServerMetrics metrics, ILogger<PlayerStore> logger) : BackgroundService, IStorage
{
    private readonly PlayerTable _table = new(database, identity.Name, identity.Incarnation);
    private readonly DirectiveTables _directives = new(database);
    private readonly ParcelTable _parcels = new(database);
    private readonly BoundedQueue<LoadPlayer> _loads = new(StorageLimits.LoadsQueuedMax);
    private readonly BoundedQueue<SaveRegion> _saves = new(StorageLimits.SavesQueuedMax);
    private readonly BoundedQueue<LoadRegion> _regionLoads = new(StorageLimits.RegionLoadsQueuedMax);
    private readonly BoundedQueue<FinishTeleport> _teleports = new(StorageLimits.TeleportsQueuedMax);
    // A region has at most one request in flight, and the server one probe and one of each poll.
    private readonly BoundedQueue<LoadChunks> _chunkLoads = new(int.MaxValue);
    private readonly BoundedQueue<ProbeDatabase> _probes = new(int.MaxValue);
    private readonly BoundedQueue<LoadDirectives> _directiveLoads = new(int.MaxValue);
    private readonly BoundedQueue<CollectParcels> _collections = new(int.MaxValue);
    private readonly AsyncSignal _collectionAdded = new();
    private readonly AsyncSignal _probeAdded = new();
    private readonly AsyncSignal _chunkLoadAdded = new();
    private readonly AsyncSignal _directiveLoadAdded = new();
    private readonly AsyncSignal _teleportAdded = new();
    private readonly AsyncSignal _loadAdded = new();
    private readonly AsyncSignal _regionLoadAdded = new();
    private readonly AsyncSignal _saveAdded = new();
    // Bounded by the queues of requests.
    private readonly BoundedQueue<object> _results = new(int.MaxValue);
    private readonly HashSet<(PlayerId Player, ulong Number)> _unreadableMail = [];
    private readonly HashSet<ulong> _unreadableParcels = [];
    private readonly DatabaseFailures _failures = new(TimeProvider.System, logger);

    /// <summary>Whether the last operation found the database; null before the first.</summary>
    public bool? Works { get; private set; }

    /// <summary>Answers that wait for the next tick.</summary>
    public int Answers => _results.Count;

    /// <summary>Asks for a player's record. Called by the tick thread.</summary>
    public void Request(LoadPlayer request)
    {
        if (_loads.TryEnqueue(request))
            _loadAdded.Set();
        else
            _results.EnqueueAlways(Failed(request));
    }

    /// <summary>Asks for a region's ground and entities. Called by the tick thread.</summary>
    public void Request(LoadRegion request)
    {
        if (_regionLoads.TryEnqueue(request))
            _regionLoadAdded.Set();
        else
            _results.EnqueueAlways(Failed(request));
    }

    /// <summary>Asks for paged-out chunks. Called by the tick thread.</summary>
    public void Request(LoadChunks request)
    {
        _chunkLoads.EnqueueAlways(request);
        _chunkLoadAdded.Set();
    }

    /// <summary>Asks whether the database answers. Called by the tick thread.</summary>
    public void Request(ProbeDatabase request)
    {
        _probes.EnqueueAlways(request);
        _probeAdded.Set();
    }

    /// <summary>Asks for directives. Called by the tick thread.</summary>
    public void Request(LoadDirectives request)
    {
        _directiveLoads.EnqueueAlways(request);
        _directiveLoadAdded.Set();
    }

    /// <summary>Asks for parcels. Called by the tick thread.</summary>
    public void Request(CollectParcels request)
    {
        _collections.EnqueueAlways(request);
        _collectionAdded.Set();
    }

    /// <summary>Marks a teleport as carried out. Called by the tick thread, which repeats a request that finds the queue full or fails.</summary>
    public void Request(FinishTeleport request)
    {
        if (_teleports.TryEnqueue(request))
            _teleportAdded.Set();
    }

    /// <summary>Asks to write a region. Called by the tick thread.</summary>
    public void Request(SaveRegion request)
    {
        if (_saves.TryEnqueue(request))
            _saveAdded.Set();
        else
            _results.EnqueueAlways(Failed(request));
    }

    /// <summary>Gives the simulation the answers since the last tick. Called by the tick thread.</summary>
    public void DrainInto(Simulation.Simulation simulation)
    {
        while (_results.TryDequeue(out var result))
        {
            switch (result)
            {
                case PlayerLoad load:
                    simulation.PlayerLoaded(load);
                    break;
                case RegionLoad load:
                    simulation.RegionLoaded(load);
                    break;
                case ChunksLoad load:
                    simulation.ChunksLoaded(load);
                    break;
                case DatabaseProbed answer:
                    simulation.DatabaseProbed(answer);
                    break;

                case DirectivesLoad load:
                    simulation.DirectivesLoaded(load);
                    break;
                case ParcelsCollected answer:
                    simulation.ParcelsCollected(answer);
                    break;
                default:
                    simulation.RegionSaved((SaveResult)result);
                    break;
            }
        }
    }

    /// <summary>Reads where a player was last; null if the database does not answer.</summary>
    public async Task<StoredPlace?> ReadPlaceAsync(PlayerId player, CancellationToken cancellation) =>
        migrations.IsOpen ? await TryAsync(token => _table.ReadAsync(player, token), cancellation) : null;

    /// <inheritdoc/>
    protected override Task ExecuteAsync(CancellationToken stoppingToken) => Task.WhenAll(
        ServeAsync(_loads, _loadAdded, StorageLimits.LoadsAtOnceMax, LoadAsync, stoppingToken),
        ServeAsync(_regionLoads, _regionLoadAdded, StorageLimits.LoadsAtOnceMax, LoadAsync, stoppingToken),
        ServeAsync(_chunkLoads, _chunkLoadAdded, StorageLimits.LoadsAtOnceMax, LoadAsync, stoppingToken),
        ServeAsync(_directiveLoads, _directiveLoadAdded, atOnceMax: 1, LoadAsync, stoppingToken),
        ServeAsync(_collections, _collectionAdded, atOnceMax: 1, CollectAsync, stoppingToken),
        ServeAsync(_teleports, _teleportAdded, StorageLimits.SavesAtOnceMax, FinishAsync, stoppingToken),
        ServeAsync(_probes, _probeAdded, atOnceMax: 1, ProbeAsync, stoppingToken),
        ServeAsync(_saves, _saveAdded, StorageLimits.SavesAtOnceMax, SaveAsync, stoppingToken));

    private static async Task ServeAsync<T>(
        BoundedQueue<T> queue, AsyncSignal added, int atOnceMax, Func<T, CancellationToken, Task> serve, CancellationToken cancellation)
    {
        await using var wakeAtEnd = cancellation.Register(added.Set);
        using var free = new SemaphoreSlim(atOnceMax);
        while (!cancellation.IsCancellationRequested)
        {
            while (queue.TryDequeue(out var request))
            {
                await free.WaitAsync(CancellationToken.None);
                _ = ServeOneAsync(request);
            }

            await added.WaitAsync();
        }

        for (var i = 0; i < atOnceMax; i++)
            await free.WaitAsync(CancellationToken.None);

        async Task ServeOneAsync(T request)
        {
            try
            {
                await serve(request, cancellation);
            }
            finally
            {
                free.Release();
            }
        }
    }

    private async Task LoadAsync(LoadPlayer request, CancellationToken cancellation)
    {
        var load = migrations.IsOpen ? await TryAsync(token => _table.ClaimAsync(request, token), cancellation) : null;
        _results.EnqueueAlways(load ?? Failed(request));
    }

    private async Task LoadAsync(LoadRegion request, CancellationToken cancellation)
    {
        var load = migrations.IsOpen ? await TryAsync(LoadAsync, cancellation) : null;
        Count(load?.Outcome);
        _results.EnqueueAlways(load ?? Failed(request));

        async Task<RegionLoad> LoadAsync(CancellationToken token) =>
            await recovery.CompleteAsync(await _table.LoadAsync(request, token), _table.TakeAsync, token);
    }

    private async Task LoadAsync(LoadChunks request, CancellationToken cancellation) =>
        _results.EnqueueAlways(new ChunksLoad(request, await TryAsync(token => _table.LoadAsync(request, token), cancellation)));

    private async Task LoadAsync(LoadDirectives request, CancellationToken cancellation)
    {
        var removed = removals.Follow(request.Regions);
        var directives = request is { Players: [], Owners: [], Deadlines: null } ? new Directives()
            : migrations.IsOpen ? await TryAsync(token => _directives.ReadAsync(request, token), cancellation)
            : null;
        foreach (var mail in (directives?.Mail ?? []).Where(mail => mail.Items is null && _unreadableMail.Add((mail.Player, mail.Number))))
            Log.Unreadable(logger, $"Mail {mail.Number} of player {mail.Player} in player_mail is malformed. Later mail to that player waits.");
        _results.EnqueueAlways(new DirectivesLoad(request, directives is null ? null : directives with { Removals = removed }));
    }

    private async Task CollectAsync(CollectParcels request, CancellationToken cancellation)
    {
        var rows = migrations.IsOpen ? await TryAsync(token => _parcels.CollectAsync(request, token), cancellation) : null;
        foreach (var row in rows?.SelectMany(region => region).Where(row => StoredRows.ParcelOf(row) is null) ?? [])
        {
            if (_unreadableParcels.Add(row.Id))
                Log.Unreadable(logger, $"Row {(long)row.Id} of parcels is malformed.");
        }

        _results.EnqueueAlways(new ParcelsCollected(request, rows));
    }

    private Task FinishAsync(FinishTeleport request, CancellationToken cancellation) => TryAsync(
        async token =>
        {
            await _directives.FinishAsync(request, token);
            return request;
        },
        cancellation);

    private async Task ProbeAsync(ProbeDatabase request, CancellationToken cancellation)
    {
        var answer = migrations.IsOpen ? await TryAsync(token => _table.ProbeAsync(request, token), cancellation) : null;
        _results.EnqueueAlways(answer ?? new DatabaseProbed(Missing: null));
    }

    private async Task SaveAsync(SaveRegion request, CancellationToken cancellation)
    {
        var result = migrations.IsOpen ? await TryAsync(SaveAsync, cancellation) : null;
        Count(result?.Outcome);
        _results.EnqueueAlways(result ?? Failed(request));
        if (result is { Outcome: SaveOutcome.Committed })
            leaderboard.Tell(request, result);

        async Task<SaveResult> SaveAsync(CancellationToken token)
        {
            if (request.IsRewrite)
                await _directives.RewriteMailAsync(request, token);
            return await _table.SaveAsync(request, token);
        }
    }

    private void Count(SaveOutcome? outcome)
    {
        if (outcome == SaveOutcome.Fenced)
            metrics.FenceRefused();
    }

    // Null if the database did not answer.
    private async Task<T?> TryAsync<T>(Func<CancellationToken, Task<T>> ask, CancellationToken cancellation) where T : class
    {
        var followsFailure = _failures.HasRecent;
        try
        {
            var answer = await ask(cancellation);
            Works = true;
            return answer;
        }
        catch (Exception exception) when (exception is NpgsqlException or TimeoutException or IOException)
        {
            Works = false;
            _failures.Add(exception, followsFailure);
            return null;
        }
        catch (InvalidDataException exception)
        {
            Log.Unreadable(logger, exception.Message);
            return null;
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            return null;
        }
    }

    private static PlayerLoad Failed(LoadPlayer request) =>
        new(request.Connection, request.Player, request.Session, LoadOutcome.Failed, 0, default, null, default);

    private static RegionLoad Failed(LoadRegion request) => new(request.Region, request.Epoch, SaveOutcome.Failed, IsNew: false, [], []);

    private static SaveResult Failed(SaveRegion request) =>
        new(request.Region, request.Epoch, request.Number, SaveOutcome.Failed, []);

    private static partial class Log
    {
        [LoggerMessage(2261, LogLevel.Error, "Refused to load an unreadable database row, and left the row unchanged: {Problem}")]
        public static partial void Unreadable(ILogger logger, string problem);
    }
}
