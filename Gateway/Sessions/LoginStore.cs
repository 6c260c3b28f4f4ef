using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Sessions;

/// <summary>
/// Logins in the database. A <see cref="RefreshToken"/> renews one and is used up by that. One that comes back was stolen, by whom it came from now or before:
/// then the login is over for both. Only for half a minute it is taken for that of a client that did not get its answer, and asks again.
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
        var (player, name) = await database.RunSerializableAsync(async (connection, token) =>
        {
            await using (var renew = connection.Command(LoginsSql.Renew, shown.Login, shown.Hash, next.Hash))
            await using (var reader = await renew.ExecuteReaderAsync(token))
            {
                if (await reader.ReadAsync(token))
                    return (reader.GetInt64(0), reader.GetString(1));
            }

            await using var end = connection.Command(LoginsSql.Revoke, shown.Login);
            return (await end.ExecuteScalarAsync(token) as long?, (string?)null);
        }, cancellation);

        if (name is not null)
            return (new PlayerId((ulong)player!.Value), name, next);
        if (player is { } victim)
            Log.CameBack(logger, new PlayerId((ulong)victim));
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

    private static partial class Log
    {
        [LoggerMessage(4100, LogLevel.Warning, "A refresh token of player {Player} was reused and may have been stolen. Revoked that login.")]
        public static partial void CameBack(ILogger logger, PlayerId player);
    }
}
