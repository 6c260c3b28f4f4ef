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

    /// <summary>
    /// Creates an account without a password if the identity has none. Concurrent calls return the same one. Returns what to tell the
    /// player instead if the identity's previous account is banned.
    /// </summary>
    public Task<(IdentityOwner? Owner, string? Ban)> FindOrCreateAsync(
        Identity identity, string? wantedName, CancellationToken cancellation) =>
        database.RunSerializableAsync<(IdentityOwner?, string?)>(async (connection, token) =>
        {
            if (await OwnerAsync(connection, identity, token) is { } owner)
                return (owner, null);

            var player = AccountStore.DrawPlayer();
            if (await PassSanctionsOnAsync(connection, identity, player, token) is { } ban)
                return (null, ban);

            for (var attempt = 0; ; attempt++)
            {
                var name = GeneratedName.From(wantedName, attempt);
                var key = Credentials.KeyOf(name);
                await using var create = connection.Command(AccountsSql.Insert, (long)player.Value, name, key, AccountsSql.NoPassword);
                if (await SanctionKeys.HoldersAsync(connection, SanctionKeys.OfName(key), token) is not [] ||
                    await create.ExecuteScalarAsync(token) is null)
                    continue;

                await InsertAsync(connection, player, identity, token);
                return (new IdentityOwner(player, name), null);
            }
        }, cancellation);

    /// <summary>Links the identity, if the login that asks still exists.</summary>
    public Task<LinkOutcome> LinkAsync(PlayerId player, Guid login, Identity identity, CancellationToken cancellation) =>
        database.RunSerializableAsync(async (connection, token) =>
        {
            if (!await AccountStore.IsLiveAsync(connection, login, token))
                return LinkOutcome.LoginEnded;
            if (await OwnerAsync(connection, identity, token) is { } owner)
                return owner.Player == player ? LinkOutcome.Linked : LinkOutcome.OtherAccount;

            var linked = await PlayerRows.ReadIdentitiesAsync(connection, (long)player.Value, token);
            if (linked.Exists(one => (one.Provider, one.Issuer) == (identity.Provider, identity.Issuer)))
                return LinkOutcome.OtherIdentity;
            if (await PassSanctionsOnAsync(connection, identity, player, token) is not null)
                return LinkOutcome.Banned;

            var column = linked.Exists(one => one.Provider == identity.Provider)
                ? $"{identity.Provider} {identity.Issuer}"
                : identity.Provider;
            await InsertAsync(connection, player, identity with { Provider = column }, token);
            return (await OwnerAsync(connection, identity, token))?.Player == player ? LinkOutcome.Linked : LinkOutcome.OtherAccount;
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

            await SanctionKeys.KeepAsync(connection, (long)player.Value, linked, nameKey: null, token);
            await using var logOut = connection.Command(LoginsSql.DeleteOthersOfPlayer, (long)player.Value, keptLogin ?? Guid.Empty);
            await logOut.ExecuteNonQueryAsync(token);
            return true;
        }, cancellation);

    public Task<List<PlayerIdentity>> ListAsync(PlayerId player, CancellationToken cancellation) =>
        database.RunSerializableAsync((connection, token) => PlayerRows.ReadIdentitiesAsync(connection, (long)player.Value, token), cancellation);

    public static async Task<IdentityOwner?> OwnerAsync(NpgsqlConnection connection, Identity identity, CancellationToken cancellation)
    {
        await using var command = connection.Command(IdentitiesSql.Owner, identity.Provider, identity.Issuer, identity.Subject);
        await using var row = await command.ExecuteReaderAsync(cancellation);
        return await row.ReadAsync(cancellation) ? new IdentityOwner(new PlayerId((ulong)row.GetInt64(0)), row.GetString(1)) : null;
    }

    // Returns the ban of an account that had the identity. Without one, the identity's next account takes over a mute.
    private static async Task<string?> PassSanctionsOnAsync(
        NpgsqlConnection connection, Identity identity, PlayerId next, CancellationToken cancellation)
    {
        var key = SanctionKeys.OfIdentity(identity.Provider, identity.Issuer, identity.Subject);
        if (await SanctionKeys.HoldersAsync(connection, key, cancellation) is not [_, ..] holders)
            return null;
        if ((await BanStore.AmongAsync(connection, holders, cancellation)).Values.FirstOrDefault() is { } ban)
            return ban;

        await SanctionKeys.InheritMuteAsync(connection, key, holders, (long)next.Value, cancellation);
        return null;
    }

    private static async Task InsertAsync(NpgsqlConnection connection, PlayerId player, Identity identity, CancellationToken cancellation)
    {
        await using var command = connection.Command(IdentitiesSql.Insert, identity.Provider, identity.Issuer, identity.Subject, (long)player.Value);
        await command.ExecuteNonQueryAsync(cancellation);
    }
}

/// <summary>How <see cref="IdentityStore.LinkAsync"/> has ended.</summary>
internal enum LinkOutcome
{
    Linked,

    /// <summary>The identity signs in as another player.</summary>
    OtherAccount,

    /// <summary>The player has another identity of that issuer.</summary>
    OtherIdentity,

    /// <summary>The identity's previous account is banned.</summary>
    Banned,

    LoginEnded,
}

/// <summary>The account of an identity.</summary>
internal sealed record IdentityOwner(PlayerId Player, string Name);
