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
            await using var command = connection.Command(AccountsSql.IdByName, Credentials.KeyOf(name));
            return await command.ExecuteScalarAsync(token) is long player ? new PlayerId((ulong)player) : null;
        }, cancellation);

    /// <summary>The same, or else the deleted player of that name or id whose ban or mute can be lifted.</summary>
    public async Task<PlayerId?> FindSanctionedAsync(string name, CancellationToken cancellation)
    {
        if (await FindPlayerAsync(name, cancellation) is { } player)
            return player;

        var key = SanctionKeys.OfName(Credentials.KeyOf(name));
        var holders = await database.RunSerializableAsync(
            (connection, token) => SanctionKeys.HoldersAsync(connection, key, token), cancellation);
        return holders is [var holder, ..] ? new PlayerId((ulong)holder) : PlayerId.TryParse(name.Trim(), out var id) ? id : null;
    }

    /// <summary>Makes an account; null if the name is taken, or was that of a deleted player who is still banned or muted.</summary>
    public Task<PlayerId?> TryCreateAsync(string name, string nameKey, string password, CancellationToken cancellation)
    {
        var player = DrawPlayer();
        return database.RunSerializableAsync<PlayerId?>(async (connection, token) =>
        {
            if (await SanctionKeys.HoldersAsync(connection, SanctionKeys.OfName(nameKey), token) is not [])
                return null;

            await using var command = connection.Command(AccountsSql.Insert, (long)player.Value, name, nameKey, seal.Seal((long)player.Value, password));
            return await command.ExecuteScalarAsync(token) is null ? null : player;
        }, cancellation);
    }

    /// <summary>Whether the account still has the password with which it was read.</summary>
    public async Task<bool> HasPasswordAsync(NpgsqlConnection connection, Account account, CancellationToken cancellation)
    {
        var player = (long)account.Player.Value;
        return await connection.ReadRowsAsync(AccountsSql.Password, [player], row => row.GetString(0), cancellation) is [var stored] &&
            seal.Open(player, stored) == account.Password;
    }

    /// <summary>Seals the password with the newest key, unless it has been changed.</summary>
    public Task SealAnewAsync(Account account, CancellationToken cancellation) => database.RunSerializableAsync(async (connection, token) =>
    {
        var player = (long)account.Player.Value;
        await using var command = connection.Command(AccountsSql.SetPassword, player, seal.Seal(player, account.Password));
        return await HasPasswordAsync(connection, account, token) ? await command.ExecuteNonQueryAsync(token) : 0;
    }, cancellation);

    /// <summary>
    /// Gives an account another password, and ends its logins except the kept one. False if the login that asks has ended meanwhile.
    /// </summary>
    public Task<bool> ChangePasswordAsync(PlayerId player, Guid login, string password, Guid? keptLogin, CancellationToken cancellation) =>
        database.RunSerializableAsync(
            async (connection, token) => await IsLiveAsync(connection, login, token) &&
                await SetPasswordAsync(connection, (long)player.Value, password, keptLogin, token) > 0,
            cancellation);

    /// <summary>Makes a password the only way into an account: a thief may have linked an identity of its own.</summary>
    public Task ResetPasswordAsync(PlayerId player, string password, CancellationToken cancellation) =>
        database.RunSerializableAsync(async (connection, token) =>
        {
            var id = (long)player.Value;
            await SanctionKeys.KeepAsync(connection, id, await PlayerRows.ReadIdentitiesAsync(connection, id, token), nameKey: null, token);
            await using var unlink = connection.Command(IdentitiesSql.DeleteOfPlayer, id);
            await unlink.ExecuteNonQueryAsync(token);
            return await SetPasswordAsync(connection, id, password, keptLogin: null, token);
        }, cancellation);

    /// <summary>Whether a login exists, for a change that would otherwise outlast a reset which overtook its request.</summary>
    public static async Task<bool> IsLiveAsync(NpgsqlConnection connection, Guid login, CancellationToken cancellation) =>
        await connection.ReadRowsAsync(LoginsSql.LiveAmong, [new[] { login }], _ => true, cancellation) is [_];

    /// <summary>The names of those players that exist.</summary>
    public async Task<Dictionary<PlayerId, string>> NamesAsync(IEnumerable<PlayerId> players, CancellationToken cancellation) =>
        (await database.ReadRowsAsync(
            AccountsSql.Names, [players.Select(player => (long)player.Value).ToArray()],
            row => (new PlayerId((ulong)row.GetInt64(0)), row.GetString(1)), cancellation)).ToDictionary();

    /// <summary>
    /// Starts the player's next session and returns it. Null if there is no such player, or if this is a reconnect and another client has started a session
    /// since. Sessions that this client started without receiving the response do not count.
    /// </summary>
    /// <param name="player">Whose session.</param>
    /// <param name="client">The requesting client's random id, if it has one.</param>
    /// <param name="resume">For a reconnect, the last session that the client knows; null for a deliberate login.</param>
    /// <param name="cancellation">Gives up.</param>
    public Task<ulong?> RaiseSessionAsync(PlayerId player, Guid? client, long? resume, CancellationToken cancellation) =>
        database.RunSerializableAsync<ulong?>(async (connection, token) =>
        {
            await using var command = connection.Command(AccountsSql.NextSession, (long)player.Value, client ?? Guid.NewGuid(), resume ?? long.MaxValue);
            return await command.ExecuteScalarAsync(token) is long session ? (ulong)session : null;
        }, cancellation);

    /// <summary>A new id of 63 bits, since the column is signed. Never 0, which means no player.</summary>
    public static PlayerId DrawPlayer()
    {
        while (true)
        {
            var bits = BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))) >> 1;
            if (bits != 0)
                return new PlayerId(bits);
        }
    }

    private async Task<int> SetPasswordAsync(
        NpgsqlConnection connection, long player, string password, Guid? keptLogin, CancellationToken cancellation)
    {
        await using var batch = new NpgsqlBatch(connection);
        batch.BatchCommands.Add(Commands.ForBatch(AccountsSql.SetPassword, player, seal.Seal(player, password)));
        batch.BatchCommands.Add(Commands.ForBatch(LoginsSql.DeleteOthersOfPlayer, player, keptLogin ?? Guid.Empty));
        return await batch.ExecuteNonQueryAsync(cancellation);
    }
}
