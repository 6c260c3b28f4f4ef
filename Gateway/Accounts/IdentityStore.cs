using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Gateway.Providers;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Accounts;

/// <summary>Which identity signs in as which player. A player has at most one identity of each provider and issuer.</summary>
internal sealed class IdentityStore(NpgsqlDataSource database)
{
    /// <summary>The account that the identity is linked to; null if there is none.</summary>
    public Task<IdentityOwner?> FindAsync(Identity identity, CancellationToken cancellation) =>
        database.RunSerializableAsync((connection, token) => OwnerAsync(connection, identity, token), cancellation);

    /// <summary>Creates an account without a password if the identity has none. Concurrent calls return the same one.</summary>
    public Task<IdentityOwner> FindOrCreateAsync(Identity identity, string? wantedName, CancellationToken cancellation) =>
        database.RunSerializableAsync(async (connection, token) =>
        {
            if (await OwnerAsync(connection, identity, token) is { } owner)
                return owner;

            var player = AccountStore.DrawPlayer();
            for (var attempt = 0; ; attempt++)
            {
                var name = GeneratedName.From(wantedName, attempt);
                await using var create = connection.Command(AccountsSql.Insert, (long)player.Value, name, Credentials.KeyOf(name), AccountsSql.NoPassword);
                if (await create.ExecuteScalarAsync(token) is null)
                    continue;

                await InsertAsync(connection, player, identity, token);
                return new IdentityOwner(player, name);
            }
        }, cancellation);

    /// <summary>Links the identity, and returns the player that has it afterwards. Null if this player has another of its issuer.</summary>
    public Task<PlayerId?> LinkAsync(PlayerId player, Identity identity, CancellationToken cancellation) =>
        database.RunSerializableAsync(async (connection, token) =>
        {
            if (await OwnerAsync(connection, identity, token) is { } owner)
                return owner.Player;

            var linked = await PlayerRows.ReadIdentitiesAsync(connection, (long)player.Value, token);
            if (linked.Exists(one => (one.Provider, one.Issuer) == (identity.Provider, identity.Issuer)))
                return null;

            var column = linked.Exists(one => one.Provider == identity.Provider)
                ? $"{identity.Provider} {identity.Issuer}"
                : identity.Provider;
            await InsertAsync(connection, player, identity with { Provider = column }, token);
            return (await OwnerAsync(connection, identity, token))?.Player;
        }, cancellation);

    /// <summary>
    /// Unlinks identities, and ends all logins. False if there is none, or if <paramref name="remaining"/> has been unlinked
    /// meanwhile: two requests that confirm each other's removal would leave no way to sign in.
    /// </summary>
    public Task<bool> UnlinkAsync(
        PlayerId player, List<PlayerIdentity> linked, Identity? remaining, Guid? keptLogin, CancellationToken cancellation) =>
        database.RunSerializableAsync(async (connection, token) =>
        {
            if (remaining is not null && (await OwnerAsync(connection, remaining, token))?.Player != player)
                return false;

            await using var unlink = new NpgsqlBatch(connection);
            foreach (var one in linked)
                unlink.BatchCommands.Add(Commands.ForBatch(IdentitiesSql.DeleteOfIssuer, (long)player.Value, one.Provider, one.Issuer));
            if (linked.Count == 0 || await unlink.ExecuteNonQueryAsync(token) == 0)
                return false;

            await using var logOut = connection.Command(LoginsSql.DeleteOthersOfPlayer, (long)player.Value, keptLogin ?? Guid.Empty);
            await logOut.ExecuteNonQueryAsync(token);
            return true;
        }, cancellation);

    public Task<List<PlayerIdentity>> ListAsync(PlayerId player, CancellationToken cancellation) =>
        database.RunSerializableAsync((connection, token) => PlayerRows.ReadIdentitiesAsync(connection, (long)player.Value, token), cancellation);

    private static async Task<IdentityOwner?> OwnerAsync(NpgsqlConnection connection, Identity identity, CancellationToken cancellation)
    {
        await using var command = connection.Command(IdentitiesSql.Owner, identity.Provider, identity.Issuer, identity.Subject);
        await using var row = await command.ExecuteReaderAsync(cancellation);
        return await row.ReadAsync(cancellation) ? new IdentityOwner(new PlayerId((ulong)row.GetInt64(0)), row.GetString(1)) : null;
    }

    private static async Task InsertAsync(NpgsqlConnection connection, PlayerId player, Identity identity, CancellationToken cancellation)
    {
        await using var command = connection.Command(IdentitiesSql.Insert, identity.Provider, identity.Issuer, identity.Subject, (long)player.Value);
        await command.ExecuteNonQueryAsync(cancellation);
    }
}

/// <summary>The account of an identity.</summary>
internal sealed record IdentityOwner(PlayerId Player, string Name);
