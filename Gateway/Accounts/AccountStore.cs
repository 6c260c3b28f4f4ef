using System.Security.Cryptography;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Accounts;

/// <summary>The accounts in the database, in which passwords are sealed.</summary>
internal sealed class AccountStore(NpgsqlDataSource database, AccountSeal seal)
{
    /// <summary>The account of a name, in whatever case; null if there is none. Throws if its password cannot be opened: then nobody gets in.</summary>
    public Task<Account?> FindAsync(string nameKey, CancellationToken cancellation) => database.RunSerializableAsync(async (connection, token) =>
    {
        await using var command = connection.Command(AccountsSql.ByName, nameKey);
        await using var reader = await command.ExecuteReaderAsync(token);
        if (!await reader.ReadAsync(token))
            return null;

        var (player, stored) = (reader.GetInt64(0), reader.GetString(2));
        return new Account(new PlayerId((ulong)player), reader.GetString(1), seal.Open(player, stored), seal.IsNewest(stored));
    }, cancellation);

    /// <summary>Who has a name, in whatever case; null if nobody has.</summary>
    public Task<PlayerId?> FindPlayerAsync(string name, CancellationToken cancellation) =>
        database.RunSerializableAsync<PlayerId?>(async (connection, token) =>
        {
            await using var command = connection.Command(AccountsSql.IdByName, name.ToLowerInvariant());
            return await command.ExecuteScalarAsync(token) is long player ? new PlayerId((ulong)player) : null;
        }, cancellation);

    /// <summary>Makes an account; null if the name is taken.</summary>
    public Task<PlayerId?> TryCreateAsync(string name, string nameKey, string password, CancellationToken cancellation)
    {
        var player = DrawPlayer();
        return database.RunSerializableAsync<PlayerId?>(async (connection, token) =>
        {
            await using var command = connection.Command(AccountsSql.Insert, (long)player.Value, name, nameKey, seal.Seal((long)player.Value, password));
            return await command.ExecuteScalarAsync(token) is null ? null : player;
        }, cancellation);
    }

    /// <summary>Seals the password with the newest key.</summary>
    public Task SealAnewAsync(Account account, CancellationToken cancellation) => database.RunSerializableAsync(async (connection, token) =>
    {
        var player = (long)account.Player.Value;
        await using var command = connection.Command(AccountsSql.SetPassword, player, seal.Seal(player, account.Password));
        return await command.ExecuteNonQueryAsync(token);
    }, cancellation);

    /// <summary>Gives an account another password, and ends its logins everywhere.</summary>
    public Task ChangePasswordAsync(PlayerId player, string password, CancellationToken cancellation) =>
        database.RunSerializableAsync(async (connection, token) =>
        {
            var id = (long)player.Value;
            await using var batch = new NpgsqlBatch(connection);
            batch.BatchCommands.Add(Commands.ForBatch(AccountsSql.SetPassword, id, seal.Seal(id, password)));
            batch.BatchCommands.Add(Commands.ForBatch(LoginsSql.DeleteOfPlayer, id));
            return await batch.ExecuteNonQueryAsync(token);
        }, cancellation);

    /// <summary>Counts the player's next session, notes that a ticket is given for it, and returns it; null if there is no such player.</summary>
    public Task<ulong?> RaiseSessionAsync(PlayerId player, CancellationToken cancellation) => database.RunSerializableAsync<ulong?>(async (connection, token) =>
    {
        await using var command = connection.Command(AccountsSql.NextSession, (long)player.Value);
        return await command.ExecuteScalarAsync(token) is long session ? (ulong)session : null;
    }, cancellation);

    // 63 bits: the column is signed. 0 is nobody.
    private static PlayerId DrawPlayer()
    {
        while (true)
        {
            var bits = BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))) >> 1;
            if (bits != 0)
                return new PlayerId(bits);
        }
    }
}
