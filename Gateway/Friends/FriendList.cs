using Npgsql;
using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Friends;

/// <summary>A player's friends with their presence. Adding a friend needs no consent, so only mutual friends see who is online.</summary>
internal sealed class FriendList(NpgsqlDataSource database, SharedCache cache)
{
    public async Task<FriendsReply> ReadAsync(PlayerId player, CancellationToken cancellation)
    {
        var friends = await database.ReadRowsAsync(
            PlayerListSql.FriendDetails, [(long)player.Value],
            row => (Name: row.GetString(0), Id: new PlayerId((ulong)row.GetInt64(1)), IsMutual: row.GetBoolean(2)), cancellation);
        var online = await cache.AskAsync(
            redis => Task.WhenAll(friends.Select(
                async friend => friend.IsMutual ? await redis.KeyExistsAsync(CacheKeys.ServerOf(friend.Id)) : (bool?)null)),
            new bool?[friends.Count]);
        return new FriendsReply(
            friends.ConvertAll(friend => friend.Name),
            [.. friends.Zip(online, (friend, isOnline) => new FriendReply(friend.Name, $"{friend.Id}", isOnline))]);
    }
}

/// <summary>A player's friends.</summary>
/// <param name="Friends">Their names.</param>
/// <param name="Details">In the same order.</param>
internal sealed record FriendsReply(IReadOnlyList<string> Friends, IReadOnlyList<FriendReply> Details);

/// <summary>One friend.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Player">Its id.</param>
/// <param name="IsOnline">Null if it has not added the player as a friend too, or Redis is away.</param>
internal sealed record FriendReply(string Name, string Player, bool? IsOnline);
