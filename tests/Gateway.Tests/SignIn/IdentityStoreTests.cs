using Npgsql;
using PlanetarySurvival.Gateway.Accounts;
using PlanetarySurvival.Gateway.Providers;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Tests.SignIn;

public sealed class IdentityStoreTests
{
    [Fact]
    [Trait("Tier", "2")]
    public async Task Identities_are_linked_unlinked_and_deleted_with_their_account_on_CockroachDB()
    {
        await using var cockroach = await CockroachServer.StartAsync();
        await using var database = NpgsqlDataSource.Create(cockroach.ConnectionString);
        await new MigrationRun(database, "Gateway", Migration.ReadAll(typeof(GatewayApp).Assembly)).ApplyAsync(default);
        var store = new IdentityStore(database);
        Identity steam = new("steam", "1"), meta = new("meta", "1");

        var (player, _) = await store.FindOrCreateAsync(steam, "ada", default);
        Assert.Equal(player, await store.LinkAsync(player, meta, default));
        Assert.Null(await store.LinkAsync(player, meta with { Subject = "2" }, default));
        Assert.Equal(player, await store.LinkAsync(player, meta with { Issuer = "7" }, default));
        var linked = (await store.ListAsync(player, default)).ToLookup(identity => identity.Provider);
        Assert.True(await store.UnlinkAsync(player, [.. linked["meta"]], remaining: steam, keptLogin: null, default));
        Assert.False(await store.UnlinkAsync(player, [.. linked["steam"]], remaining: meta, keptLogin: null, default));
        Assert.Single(await store.ListAsync(player, default));

        await using var delete = database.Command("DELETE FROM accounts WHERE player = $1", (long)player.Value);
        await delete.ExecuteNonQueryAsync();
        Assert.Empty(await store.ListAsync(player, default));
    }
}
