using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Friends;

/// <summary>Whom players let use what they have built, in the database. Game servers read the same table.</summary>
internal sealed class FriendStore(NpgsqlDataSource database)
{
    /// <summary>Friends of one player.</summary>
    public const int FriendsMax = 100;

    /// <summary>The names of a player's friends, in their order.</summary>
    public Task<List<string>> NamesAsync(PlayerId player, CancellationToken cancellation) => database.RunSerializableAsync(async (connection, token) =>
    {
        await using var command = connection.Command(FriendsSql.Names, (long)player.Value);
        await using var reader = await command.ExecuteReaderAsync(token);
        var names = new List<string>();
        while (await reader.ReadAsync(token))
            names.Add(reader.GetString(0));
        return names;
    }, cancellation);

    /// <summary>Makes somebody a friend. Who is one already stays one.</summary>
    public Task<FriendAnswer> AddAsync(PlayerId player, string nameKey, CancellationToken cancellation) =>
        database.RunSerializableAsync(async (connection, token) =>
        {
            await using var find = connection.Command(AccountsSql.IdByName, nameKey);
            if (await find.ExecuteScalarAsync(token) is not long friend || friend == (long)player.Value)
                return FriendAnswer.NobodyElse;

            await using var insert = connection.Command(FriendsSql.Insert, (long)player.Value, friend);
            if (await insert.ExecuteNonQueryAsync(token) == 0)
                return FriendAnswer.Done;

            await using var count = connection.Command(FriendsSql.Count, (long)player.Value);
            if ((long)(await count.ExecuteScalarAsync(token))! <= FriendsMax)
                return FriendAnswer.Done;

            await using var delete = connection.Command(FriendsSql.Delete, (long)player.Value, friend);
            await delete.ExecuteNonQueryAsync(token);
            return FriendAnswer.TooMany;
        }, cancellation);

    /// <summary>Makes somebody a friend no more. False if it was none.</summary>
    public Task<bool> RemoveAsync(PlayerId player, string nameKey, CancellationToken cancellation) =>
        database.RunSerializableAsync(async (connection, token) =>
        {
            await using var command = connection.Command(FriendsSql.DeleteByName, (long)player.Value, nameKey);
            return await command.ExecuteNonQueryAsync(token) > 0;
        }, cancellation);
}

/// <summary>What became of the wish to make somebody a friend.</summary>
internal enum FriendAnswer
{
    /// <summary>It is one.</summary>
    Done,

    /// <summary>There is nobody else of that name.</summary>
    NobodyElse,

    /// <summary>There are <see cref="FriendStore.FriendsMax"/> already.</summary>
    TooMany,
}
