using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Friends;

/// <summary>The players' friend lists or block lists, in the database. Game servers poll the same tables.</summary>
internal sealed class PlayerListStore(NpgsqlDataSource database, PlayerListSql sql)
{
    /// <summary>The most players in one list.</summary>
    public const int PlayersMax = 100;

    /// <summary>The names in a player's list, in alphabetical order.</summary>
    public Task<List<string>> NamesAsync(PlayerId player, CancellationToken cancellation) =>
        database.ReadRowsAsync(sql.Names, [(long)player.Value], row => row.GetString(0), cancellation);

    /// <summary>Adds a player to the list, unless it is there already.</summary>
    public Task<ListAddition> AddAsync(PlayerId player, string nameKey, CancellationToken cancellation) =>
        database.RunSerializableAsync(async (connection, token) =>
        {
            // The account may have been deleted since the request began.
            await using var own = connection.Command(AccountsSql.Names, new[] { (long)player.Value });
            if (await own.ExecuteScalarAsync(token) is null)
                return ListAddition.NoAccount;

            await using var find = connection.Command(AccountsSql.IdByName, nameKey);
            if (await find.ExecuteScalarAsync(token) is not long other || other == (long)player.Value)
                return ListAddition.NobodyElse;

            await using var insert = connection.Command(sql.Insert, (long)player.Value, other);
            if (await insert.ExecuteNonQueryAsync(token) == 0)
                return ListAddition.Done;

            await using var count = connection.Command(sql.Count, (long)player.Value);
            if ((long)(await count.ExecuteScalarAsync(token))! <= PlayersMax)
                return ListAddition.Done;

            await using var delete = connection.Command(sql.Delete, (long)player.Value, other);
            await delete.ExecuteNonQueryAsync(token);
            return ListAddition.TooMany;
        }, cancellation);

    /// <summary>Removes a player from the list. False if it was not there.</summary>
    public async Task<bool> RemoveAsync(PlayerId player, string nameKey, CancellationToken cancellation) =>
        await database.ChangeRowsAsync(sql.DeleteByName, [(long)player.Value, nameKey], cancellation) > 0;
}

/// <summary>The outcome of <see cref="PlayerListStore.AddAsync"/>.</summary>
internal enum ListAddition
{
    /// <summary>The player is in the list.</summary>
    Done,

    /// <summary>The list's owner has been deleted.</summary>
    NoAccount,

    /// <summary>No other player has that name.</summary>
    NobodyElse,

    /// <summary>The list already has <see cref="PlayerListStore.PlayersMax"/> players.</summary>
    TooMany,
}
