using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Contracts.Cache;

/// <summary>The Redis keys and channels that the services share. Any entry can be missing or evicted at any time.</summary>
internal static class CacheKeys
{
    /// <summary>A sorted set of the players with the most experience. The member is the player id as 16 hex digits, the score is the experience.</summary>
    public const string Leaderboard = "leaderboard";

    /// <summary>
    /// A sentinel member with the highest score, which marks the <see cref="Leaderboard"/> as complete. It is lost together with the set, so a partial set that
    /// game servers write after a loss is not mistaken for the full leaderboard.
    /// </summary>
    public const string LeaderboardFilled = "filled";

    /// <summary>The maximum number of players in the <see cref="Leaderboard"/>; those with less experience are removed.</summary>
    public const int LeaderboardPlayersMax = 1000;

    /// <summary>A pub/sub channel for each <see cref="Announcement"/>, which game servers forward to all their players.</summary>
    public const string Announcements = "announcements";

    /// <summary>The key that holds the name of the game server on which a player was last seen.</summary>
    public static string ServerOf(PlayerId player) => $"player:{player}";

    /// <summary>The key of a region's overlap zones and their entities. It includes the epoch, so a former owner cannot overwrite its successor.</summary>
    public static string BoundaryOf(RegionId region, ulong epoch) => FormattableString.Invariant($"boundary:{region}:{epoch}");
}
