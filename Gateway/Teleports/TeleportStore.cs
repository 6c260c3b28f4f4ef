using Microsoft.Extensions.Options;
using Npgsql;
using NpgsqlTypes;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Teleports;

/// <summary>Each player's latest teleport order, in the database. The game server that has the player polls it and marks it as finished.</summary>
internal sealed class TeleportStore(NpgsqlDataSource database, IOptions<ReturnOptions> options)
{
    /// <summary>Orders a player's own return to its spawn point, unless an order is pending or the cool-down runs.</summary>
    public Task<(ReturnOutcome Outcome, TimeSpan Left)> ReturnAsync(PlayerId player, CancellationToken cancellation) =>
        database.RunSerializableAsync(async (connection, token) =>
        {
            if (await ReadStateAsync(connection, player, token) is not { } state)
                return (ReturnOutcome.NoAccount, TimeSpan.Zero);
            if (state.PendingDueAt is { } pending)
                return (state.IsByOperator ? ReturnOutcome.OperatorOrderPending : ReturnOutcome.Pending, pending - state.Now);
            if (state.CoolDownUntil > state.Now)
                return (ReturnOutcome.CoolingDown, state.CoolDownUntil.Value - state.Now);

            var due = state.Now + options.Value.Delay;
            await using var save = connection.Command(TeleportsSql.SaveByPlayer, (long)player.Value, NewId(), due, due + options.Value.CoolDown);
            await save.ExecuteNonQueryAsync(token);
            return (ReturnOutcome.Pending, options.Value.Delay);
        }, cancellation);

    /// <summary>Stores an operator's order, which is due at once and replaces any other. Null if the account does not exist.</summary>
    public Task<StoredTeleport?> OrderAsync(PlayerId player, PlayerPlace? place, CancellationToken cancellation) =>
        database.RunSerializableAsync(async (connection, token) =>
        {
            await using var save = connection.Command(
                TeleportsSql.SaveByOperator, (long)player.Value, NewId(), Metres(place?.X), Metres(place?.Y), Metres(place?.Z));
            await using var row = await save.ExecuteReaderAsync(token);
            return await row.ReadAsync(token) ? StoredTeleport.Read(row) : null;
        }, cancellation);

    /// <summary>The player's latest order; null if there was none.</summary>
    public async Task<StoredTeleport?> FindAsync(PlayerId player, CancellationToken cancellation) =>
        (await database.ReadRowsAsync(TeleportsSql.Latest, [(long)player.Value], StoredTeleport.Read, cancellation)).FirstOrDefault();

    /// <summary>The planet's radius in metres; null until a game server has recorded it.</summary>
    public Task<int?> ReadRadiusAsync(CancellationToken cancellation) => database.RunSerializableAsync(async (connection, token) =>
    {
        await using var exists = connection.Command(WorldSettingsSql.TableExists);
        await using var radius = connection.Command(WorldSettingsSql.Radius);
        return await exists.ExecuteScalarAsync(token) is null ? null : (int?)await radius.ExecuteScalarAsync(token);
    }, cancellation);

    private static async Task<State?> ReadStateAsync(NpgsqlConnection connection, PlayerId player, CancellationToken cancellation)
    {
        await using var command = connection.Command(TeleportsSql.State, (long)player.Value);
        await using var row = await command.ExecuteReaderAsync(cancellation);
        return await row.ReadAsync(cancellation)
            ? new State(row.GetDateTime(0), row.GetFieldValue<DateTime?>(1), row.GetFieldValue<bool?>(2) is true, row.GetFieldValue<DateTime?>(3))
            : null;
    }

    // Not a counter: after a restore it would repeat ids that game servers have seen.
    private static long NewId() => Random.Shared.NextInt64(1, long.MaxValue);

    private static NpgsqlParameter Metres(double? value) => new() { Value = value ?? (object)DBNull.Value, NpgsqlDbType = NpgsqlDbType.Double };

    private sealed record State(DateTime Now, DateTime? PendingDueAt, bool IsByOperator, DateTime? CoolDownUntil);
}

/// <summary>The outcome of <see cref="TeleportStore.ReturnAsync"/>.</summary>
internal enum ReturnOutcome
{
    /// <summary>The player's order is stored, and due after the time left.</summary>
    Pending,

    /// <summary>An operator's order has not been carried out yet.</summary>
    OperatorOrderPending,

    /// <summary>The player may ask again after the time left.</summary>
    CoolingDown,

    /// <summary>The account has been deleted.</summary>
    NoAccount,
}
