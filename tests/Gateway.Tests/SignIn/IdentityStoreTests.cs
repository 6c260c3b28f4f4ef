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

        var player = (await store.FindOrCreateAsync(steam, "ada", default)).Owner!.Player;
        var login = Guid.NewGuid();
        await database.ChangeRowsAsync(LoginsSql.Insert, [login, (long)player.Value, new byte[1]], default);
        Assert.Equal(LinkOutcome.Linked, await store.LinkAsync(player, login, meta, default));
        Assert.Equal(LinkOutcome.OtherIdentity, await store.LinkAsync(player, login, meta with { Subject = "2" }, default));
        Assert.Equal(LinkOutcome.Linked, await store.LinkAsync(player, login, meta with { Issuer = "7" }, default));
        var linked = (await store.ListAsync(player, default)).ToLookup(identity => identity.Provider);
        Assert.True(await store.UnlinkAsync(player, [.. linked["meta"]], remaining: steam, keptLogin: null, default));
        Assert.False(await store.UnlinkAsync(player, [.. linked["steam"]], remaining: meta, keptLogin: null, default));
        Assert.Single(await store.ListAsync(player, default));

        await database.ChangeRowsAsync(MutesSql.Save, [(long)player.Value, DateTime.UtcNow.AddDays(1), "spam"], default);
        await PlayerDeletion.RunAsync(database, (long)player.Value, default);
        Assert.Empty(await store.ListAsync(player, default));

        var next = (await store.FindOrCreateAsync(steam, "ada", default)).Owner!;
        Assert.NotEqual("ada", next.Name);
        Assert.Single(await database.ReadRowsAsync(MutesSql.Latest, [(long)next.Player.Value], _ => true, default));
    }
}
