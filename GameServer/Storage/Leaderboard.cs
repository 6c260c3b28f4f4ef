using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Storage;
using StackExchange.Redis;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>
/// Tells the leaderboard in Redis what experience players have, as soon as it is in their rows. What gets lost the Gateway fills in from those.
/// </summary>
internal sealed class Leaderboard(SharedCache cache)
{
    /// <summary>Takes the players of a save that was committed.</summary>
    public void Tell(SaveRegion saved, SaveResult result)
    {
        if (cache.Connection is not { } redis)
            return;

        var players = saved.Players
            .Where(player => player.Progress.Experience > 0 && !result.Stale.Contains(player.Player))
            .Select(player => new SortedSetEntry(player.Player.ToString(), player.Progress.Experience))
            .ToArray();
        if (players.Length == 0)
            return;

        // Experience never falls, so the higher number is the newer one, whichever server is heard last.
        var database = redis.GetDatabase();
        database.SortedSetAdd(CacheKeys.Leaderboard, players, SortedSetWhen.GreaterThan, CommandFlags.FireAndForget);
        database.SortedSetRemoveRangeByRank(CacheKeys.Leaderboard, 0, -(CacheKeys.LeaderboardPlayersMax + 2), CommandFlags.FireAndForget);
    }
}
