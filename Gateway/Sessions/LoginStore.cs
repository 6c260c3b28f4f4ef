using System.Security.Cryptography;
using System.Text;
using Npgsql;
using NpgsqlTypes;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Gateway.Accounts;
using PlanetarySurvival.Gateway.Tokens;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Sessions;

/// <summary>
/// Logins in the database. A <see cref="RefreshToken"/> that comes back, other than in a repetition of its request, has two holders, and
/// either may be the thief. The login then ends for both.
/// </summary>
internal sealed partial class LoginStore(NpgsqlDataSource database, ILogger<LoginStore> logger)
{
    /// <summary>Logins that one player has at a time. The one that was not renewed for longest gives way.</summary>
    public const int LoginsMax = 10;

    /// <summary>Begins a login, or returns what to tell a banned player, or neither. Throws what the database throws.</summary>
    /// <param name="player">Whose.</param>
    /// <param name="isStillValid">Checks the credential again, so that no reset during its first check misses this login.</param>
    /// <param name="cancellation">Gives up.</param>
    public async Task<(RefreshToken? First, string? Ban)> BeginAsync(
        PlayerId player, Func<NpgsqlConnection, CancellationToken, Task<bool>> isStillValid, CancellationToken cancellation)
    {
        var (id, first) = ((long)player.Value, RefreshToken.Draw(Guid.NewGuid()));
        var begun = await database.RunSerializableAsync<(RefreshToken? First, string?)>(async (connection, token) =>
        {
            if (!await isStillValid(connection, token))
                return (null, null);
            if ((await BanStore.AmongAsync(connection, [id], token)).TryGetValue(player, out var ban))
                return (null, ban);

            await using var insert = connection.Command(LoginsSql.Insert, first.Login, id, first.Hash);
            await insert.ExecuteNonQueryAsync(token);
            return (first, null);
        }, cancellation);

        // In a transaction of its own, so that players who log in at once do not stop each other.
        if (begun.First is not null)
            await database.ChangeRowsAsync(LoginsSql.CleanUp, [id, LoginsMax], cancellation);
        return begun;
    }

    /// <summary>Whose login it is, and what renews it the next time; null if it is over.</summary>
    /// <param name="shown">The token.</param>
    /// <param name="retry">The client's random value, which alone can repeat the request. Without one, anybody can for 30 s.</param>
    /// <param name="cancellation">Gives up.</param>
    public async Task<(PlayerId Player, string Name, RefreshToken Next)?> RenewAsync(
        RefreshToken shown, string? retry, CancellationToken cancellation)
    {
        var next = RefreshToken.Draw(shown.Login);
        var retryHash = retry is null ? null : SHA256.HashData(Encoding.UTF8.GetBytes(retry));
        var (login, isRenewed) = await database.RunSerializableAsync<(Login?, bool)>(async (connection, token) =>
        {
            if (await connection.ReadRowsAsync(LoginsSql.Read, [shown.Login], Read, token) is not [var found])
                return (null, false);

            var mayRepeat = found.Retry is null ? found.IsRecent : found.Retry.AsSpan().SequenceEqual(retryHash);
            var renewed = found.Secrets.Renew(shown.Hash, next.Hash);
            var repeated = mayRepeat ? found.Secrets.Repeat(shown.Hash, next.Hash) : null;
            var stored = new NpgsqlParameter { Value = (object?)retryHash ?? DBNull.Value, NpgsqlDbType = NpgsqlDbType.Bytea };
            await using var change = renewed is not null
                ? connection.Command(LoginsSql.Renew, shown.Login, renewed.Newest, renewed.Former, renewed.Successors, stored)
                : repeated is not null ? connection.Command(LoginsSql.Repeat, shown.Login, repeated.Newest, repeated.Successors)
                : connection.Command(LoginsSql.Delete, shown.Login);
            await change.ExecuteNonQueryAsync(token);
            return (found, (renewed ?? repeated) is not null);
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
        database.ChangeRowsAsync(LoginsSql.Delete, [shown.Login], cancellation);

    private static Login Read(NpgsqlDataReader row) => new(
        new PlayerId((ulong)row.GetInt64(0)), row.GetString(1),
        new LoginSecrets((byte[])row[2], row[3] as byte[] ?? [], row[4] as byte[] ?? []), row[5] as byte[], row.GetBoolean(6));

    private sealed record Login(PlayerId Player, string Name, LoginSecrets Secrets, byte[]? Retry, bool IsRecent);

    private static partial class Log
    {
        [LoggerMessage(4100, LogLevel.Warning, "A refresh token of player {Player} was reused and may have been stolen. Revoked that login.")]
        public static partial void CameBack(ILogger logger, PlayerId player);
    }
}
