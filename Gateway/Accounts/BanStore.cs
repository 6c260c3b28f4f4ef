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
        database.ReadRowsAsync(BansSql.All, [], row => new Ban(row.GetString(0), row.GetDateTime(1), row.GetString(2)), cancellation);

    /// <summary>What to tell a player who is shut out; null if it is not.</summary>
    public Task<string?> FindAsync(PlayerId player, CancellationToken cancellation) => database.RunSerializableAsync(async (connection, token) =>
    {
        await using var command = connection.Command(BansSql.Current, (long)player.Value);
        await using var reader = await command.ExecuteReaderAsync(token);
        return await reader.ReadAsync(token) ? $"You are banned until {reader.GetDateTime(0):yyyy-MM-dd HH:mm} UTC: {reader.GetString(1)}" : null;
    }, cancellation);
}

/// <summary>A banned player's name, the end of the ban, and its reason. A permanent ban ends in the year 9999.</summary>
internal sealed record Ban(string Name, DateTime Until, string Reason);
