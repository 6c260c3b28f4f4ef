using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Gateway.Tokens;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Sessions;

/// <summary>
/// Logins in the database. A <see cref="RefreshToken"/> that comes back after <see cref="LoginSecrets"/> counts it as spent has two
/// holders, and either may be the thief. The login then ends for both.
/// </summary>
internal sealed partial class LoginStore(NpgsqlDataSource database, ILogger<LoginStore> logger)
{
    /// <summary>Logins that one player has at a time. The one that was not renewed for longest gives way.</summary>
    public const int LoginsMax = 10;

    /// <summary>Begins a login. Throws what the database throws.</summary>
    public async Task<RefreshToken> BeginAsync(PlayerId player, CancellationToken cancellation)
    {
        var first = RefreshToken.Draw(Guid.NewGuid());
        await ExecuteAsync(LoginsSql.Insert, [first.Login, (long)player.Value, first.Hash], cancellation);

        // In a transaction of its own, so that players who log in at once do not stop each other.
        await ExecuteAsync(LoginsSql.CleanUp, [(long)player.Value, LoginsMax], cancellation);
        return first;
    }

    /// <summary>Whose login it is, and what renews it the next time; null if it is over.</summary>
    public async Task<(PlayerId Player, string Name, RefreshToken Next)?> RenewAsync(RefreshToken shown, CancellationToken cancellation)
    {
        var next = RefreshToken.Draw(shown.Login);
        var (login, isRenewed) = await database.RunSerializableAsync<(Login?, bool)>(async (connection, token) =>
        {
            if (await connection.ReadRowsAsync(LoginsSql.Read, [shown.Login], Read, token) is not [var found])
                return (null, false);

            var renewed = found.Secrets.Renew(shown.Hash, next.Hash);
            await using var change = renewed is null
                ? connection.Command(LoginsSql.Delete, shown.Login)
                : connection.Command(LoginsSql.Renew, shown.Login, renewed.Newest, renewed.Former, renewed.Successors);
            await change.ExecuteNonQueryAsync(token);
            return (found, renewed is not null);
        }, cancellation);

        if (login is null)
            return null;
        if (isRenewed)
            return (login.Player, login.Name, next);

        Log.CameBack(logger, login.Player);
        return null;
    }

    /// <summary>Ends a login, whichever of its tokens is shown.</summary>
    public Task EndAsync(RefreshToken shown, CancellationToken cancellation) =>
        ExecuteAsync(LoginsSql.Delete, [shown.Login], cancellation);

    private Task<int> ExecuteAsync(string sql, object[] values, CancellationToken cancellation) => database.RunSerializableAsync(async (connection, token) =>
    {
        await using var command = connection.Command(sql, values);
        return await command.ExecuteNonQueryAsync(token);
    }, cancellation);

    private static Login Read(NpgsqlDataReader row) => new(
        new PlayerId((ulong)row.GetInt64(0)), row.GetString(1),
        new LoginSecrets((byte[])row[2], row[3] as byte[] ?? [], row[4] as byte[] ?? []));

    private sealed record Login(PlayerId Player, string Name, LoginSecrets Secrets);

    private static partial class Log
    {
        [LoggerMessage(4100, LogLevel.Warning, "A refresh token of player {Player} was reused and may have been stolen. Revoked that login.")]
        public static partial void CameBack(ILogger logger, PlayerId player);
    }
}
