using Npgsql;
using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Storage;
using StackExchange.Redis;

namespace PlanetarySurvival.Gateway.Rankings;

/// <summary>
/// The players with the most experience. Game servers tell a sorted set in Redis; the database fills it when it is lost, and answers itself while Redis is
/// away. The set lives for a minute, so that whatever it was not told is missing no longer than that.
/// </summary>
internal sealed class Leaderboard(SharedCache cache, NpgsqlDataSource database, TimeProvider time)
{
    /// <summary>Players that can be asked for.</summary>
    public const int TopMax = 100;

    private static readonly TimeSpan AnswerLifetime = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan NamesLifetime = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan SetLifetime = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private Task<RankedPlayer[]>? _answer;
    private long _answerAsked;

    // Only touched by the one search that is under way. Null for who has no account any more.
    private Dictionary<PlayerId, string?> _names = [];
    private long _namesRead;

    /// <summary>The first ones, at most <see cref="TopMax"/>. All who ask within two seconds get one answer. Throws what the database throws.</summary>
    public Task<RankedPlayer[]> ReadAsync()
    {
        lock (_lock)
        {
            if (_answer is null or { IsFaulted: true } || (_answer.IsCompleted && time.GetElapsedTime(_answerAsked) > AnswerLifetime))
            {
                _answerAsked = time.GetTimestamp();
                _answer = Task.Run(FindAsync);
            }

            return _answer;
        }
    }

    private async Task<RankedPlayer[]> FindAsync()
    {
        var set = await cache.AskAsync(redis => redis.SortedSetRangeByRankWithScoresAsync(CacheKeys.Leaderboard, 0, TopMax, Order.Descending), []);
        var players = set is [var first, .. var others] && first.Element == CacheKeys.LeaderboardFilled ? others : await FillAsync();
        var best = players.Select(entry => (Player: Parse(entry.Element), Experience: (long)entry.Score))
            .Where(entry => !entry.Player.IsNone).Take(TopMax).ToArray();

        var isStale = time.GetElapsedTime(_namesRead) > NamesLifetime;
        if (isStale || !best.All(entry => _names.ContainsKey(entry.Player)))
        {
            _names = await ReadNamesAsync([.. best.Select(entry => entry.Player)]);
            _namesRead = time.GetTimestamp();
        }

        return [.. from entry in best where _names[entry.Player] is not null select new RankedPlayer(_names[entry.Player]!, entry.Experience)];
    }

    private static PlayerId Parse(RedisValue text) => PlayerId.TryParse(text, out var player) ? player : default;

    /// <summary>Who is saved after the set was emptied is told to the new one; who was saved before is in the database's answer: nobody is missed.</summary>
    private async Task<SortedSetEntry[]> FillAsync()
    {
        await cache.AskAsync(redis => redis.KeyDeleteAsync(CacheKeys.Leaderboard), otherwise: false);
        var players = await ReadPlayersAsync();
        await cache.AskAsync(redis =>
        {
            var filling = redis.CreateTransaction();
            _ = filling.SortedSetAddAsync(
                CacheKeys.Leaderboard, [.. players, new SortedSetEntry(CacheKeys.LeaderboardFilled, double.PositiveInfinity)], SortedSetWhen.GreaterThan);
            _ = filling.KeyExpireAsync(CacheKeys.Leaderboard, SetLifetime);
            return filling.ExecuteAsync();
        }, otherwise: false);
        return players;
    }

    private Task<SortedSetEntry[]> ReadPlayersAsync() => database.RunSerializableAsync(async (connection, token) =>
    {
        await using var command = connection.Command(PlayersSql.ByExperience, CacheKeys.LeaderboardPlayersMax);
        var players = new List<SortedSetEntry>();
        await using var reader = await command.ExecuteReaderAsync(token);
        while (await reader.ReadAsync(token))
            players.Add(new SortedSetEntry(new PlayerId((ulong)reader.GetInt64(0)).ToString(), reader.GetInt64(1)));
        return players.ToArray();
    }, CancellationToken.None);

    private Task<Dictionary<PlayerId, string?>> ReadNamesAsync(PlayerId[] players) => database.RunSerializableAsync(async (connection, token) =>
    {
        await using var command = connection.Command(AccountsSql.Names, players.Select(player => (long)player.Value).ToArray());
        var names = players.ToDictionary(player => player, _ => (string?)null);
        await using var reader = await command.ExecuteReaderAsync(token);
        while (await reader.ReadAsync(token))
            names[new PlayerId((ulong)reader.GetInt64(0))] = reader.GetString(1);
        return names;
    }, CancellationToken.None);
}
