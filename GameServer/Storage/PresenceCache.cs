using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Simulation.Status;
using PlanetarySurvival.Storage;
using StackExchange.Redis;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>
/// Keeps the name of this server in Redis for every player here, so that the Gateway asks the right server first. A hint only: entries die by
/// themselves after a minute, and nothing is lost without Redis.
/// </summary>
internal sealed class PresenceCache(ServerIdentity identity, StatusWatch watch, SharedCache cache) : BackgroundService
{
    /// <summary>An entry that is not renewed is gone after this time.</summary>
    public static readonly TimeSpan Expiry = TimeSpan.FromSeconds(60);

    // LockRelease would do the same, but below Redis 8.4 as a transaction, which blocks the connection while Redis hangs.
    private const string DeleteIfEqual = "if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('DEL', KEYS[1]) end";

    private static readonly TimeSpan Renewal = TimeSpan.FromSeconds(20);

    // The players that Redis knows to be here, and when that was last written.
    private readonly Dictionary<PlayerId, long> _written = [];

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await foreach (var status in watch.WatchAsync(stoppingToken))
            Update(status.Present);
        Update(new Dictionary<PlayerId, PlayerPresence>());
    }

    private void Update(IReadOnlyDictionary<PlayerId, PlayerPresence> present)
    {
        if (cache.Connection is not { } redis)
        {
            _written.Clear();
            return;
        }

        var database = redis.GetDatabase();
        foreach (var player in present.Keys)
        {
            if (_written.TryGetValue(player, out var at) && TimeProvider.System.GetElapsedTime(at) < Renewal)
                continue;

            database.StringSet(Key(player), identity.Name, Expiry, flags: CommandFlags.FireAndForget);
            _written[player] = TimeProvider.System.GetTimestamp();
        }

        foreach (var player in _written.Keys.Where(player => !present.ContainsKey(player)).ToArray())
        {
            // Deletes the entry only while it names this server: the next server may have written already.
            database.ScriptEvaluate(DeleteIfEqual, [Key(player)], [identity.Name], CommandFlags.FireAndForget | CommandFlags.NoScriptCache);
            _written.Remove(player);
        }
    }

    private static RedisKey Key(PlayerId player) => CacheKeys.ServerOf(player);
}
