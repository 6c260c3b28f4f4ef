using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Accounts;

/// <summary>Who is shut out, in the database. Game servers look there, too, before they let somebody in.</summary>
internal sealed class BanStore(NpgsqlDataSource database)
{
    /// <summary>Shuts a player out, and ends its logins.</summary>
    public Task BanAsync(PlayerId player, DateTimeOffset until, string reason, CancellationToken cancellation) =>
        database.RunSerializableAsync(async (connection, token) =>
        {
            await using var ban = connection.Command(BansSql.Save, (long)player.Value, until.UtcDateTime, reason);
            await ban.ExecuteNonQueryAsync(token);
            await using var end = connection.Command(LoginsSql.DeleteOfPlayer, (long)player.Value);
            return await end.ExecuteNonQueryAsync(token);
        }, cancellation);

    /// <summary>Lets a player in again. False if it was not shut out.</summary>
    public Task<bool> LiftAsync(PlayerId player, CancellationToken cancellation) => database.RunSerializableAsync(async (connection, token) =>
    {
        await using var command = connection.Command(BansSql.Lift, (long)player.Value);
        return await command.ExecuteNonQueryAsync(token) > 0;
    }, cancellation);

    /// <summary>The bans that are in force, by name.</summary>
    public Task<List<Ban>> ListAsync(CancellationToken cancellation) =>
        database.ReadRowsAsync(
            BansSql.All, [], row => new Ban(row[0] as string ?? $"{row.GetInt64(3):x16}", row.GetDateTime(1), row.GetString(2)),
            cancellation);

    /// <summary>What to tell those of some players who are shut out.</summary>
    public static async Task<Dictionary<PlayerId, string>> AmongAsync(
        NpgsqlConnection connection, long[] players, CancellationToken token) =>
        (await connection.ReadRowsAsync(BansSql.Among, [players], ReadNotice, token)).ToDictionary();

    /// <summary>Reads a row of <see cref="BansSql.Among"/>.</summary>
    public static (PlayerId, string) ReadNotice(NpgsqlDataReader row) =>
        (new PlayerId((ulong)row.GetInt64(0)), $"You are banned until {row.GetDateTime(1):yyyy-MM-dd HH:mm} UTC: {row.GetString(2)}");
}

/// <summary>A banned player's name, or its id once it is deleted, the end and the reason. A permanent ban ends in the year 9999.</summary>
internal sealed record Ban(string Name, DateTime Until, string Reason);
