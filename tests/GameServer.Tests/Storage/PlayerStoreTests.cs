using System.Data;
using Microsoft.Extensions.Logging;
using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;
using StackExchange.Redis;

namespace PlanetarySurvival.GameServer.Tests.Storage;

public sealed class PlayerStoreTests(WorldDatabase world) : IClassFixture<WorldDatabase>
{
    [Fact]
    public async Task Requests_are_answered_while_the_database_is_away()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        var store = server.Get<PlayerStore>();

        for (var i = 0; i < StorageLimits.LoadsQueuedMax + 100; i++)
            store.Request(new LoadPlayer(i, new PlayerId(5), 1, default, new Dictionary<RegionId, ulong>()));
        store.Request(new SaveRegion(new RegionId(0, 0, 3, 0), 1, 1, []));

        await Wait.UntilAsync(() => store.Answers == StorageLimits.LoadsQueuedMax + 101, "an answer to each request");
        Assert.Null(await store.ReadPlaceAsync(new PlayerId(5), default));
    }

    [Fact]
    public async Task A_server_makes_its_tables_and_serves_loads_and_saves_from_them()
    {
        Assert.NotNull(world.Source);
        await using var server = await TestServer.StartAsync(ticks: false, database: world.ConnectionString);
        var store = server.Get<PlayerStore>();
        await Wait.UntilAsync(() => server.Get<MigrationGate>().IsOpen, "the tables");

        var region = new RegionId(0, 0, 3, 0);
        store.Request(new LoadPlayer(1, new PlayerId(90), 1, region, new Dictionary<RegionId, ulong> { [region] = 1 }));
        store.Request(new SaveRegion(region, 1, 1, []));

        await Wait.UntilAsync(() => store.Answers == 2, "two answers");
        Assert.True(store.Works);
        Assert.Equal(1, await world.ScalarAsync<long>("SELECT epoch FROM players WHERE player = 90"));
        Assert.NotNull(await store.ReadPlaceAsync(new PlayerId(90), default));
    }

    [Fact]
    public async Task A_region_that_the_fence_refuses_is_counted()
    {
        Assert.NotNull(world.Source);
        await using var server = await TestServer.StartAsync(ticks: false, database: world.ConnectionString);
        using var http = new HttpClient { BaseAddress = server.Http };
        var (store, region) = (server.Get<PlayerStore>(), new RegionId(0, 5, 3, 0));
        await Wait.UntilAsync(() => server.Get<MigrationGate>().IsOpen, "the tables");
        await world.ExecuteAsync($"INSERT INTO region_fences VALUES ({(long)region.Packed}, 2, '{Guid.NewGuid()}', now())");

        store.Request(new SaveRegion(region, 1, 1, []));
        store.Request(new LoadRegion(region, 1));

        await Wait.UntilAsync(async () => (await http.GetStringAsync("/metrics")).Contains("\nfence_refusals_total{} 2"), "two refusals");
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task A_save_that_times_out_is_a_warning_and_an_error_if_its_retry_does_too()
    {
        await using var other = await world.Source.OpenConnectionAsync();
        await using var server = await TestServer.StartAsync(ticks: false, database: $"{world.ConnectionString};Timeout=5");
        var (store, region) = (server.Get<PlayerStore>(), new RegionId(0, 6, 3, 0));
        await Wait.UntilAsync(() => server.Get<MigrationGate>().IsOpen, "the tables");
        await using var transaction = await other.BeginTransactionAsync(IsolationLevel.Serializable);
        await using var lockFence = other.Command(FencesSql.RaiseAll, new[] { (long)region.Packed }, new[] { 1L }, new[] { Guid.Empty });
        await lockFence.ExecuteNonQueryAsync();

        await SaveAsync();
        await SaveAsync();
        Assert.Equal([LogLevel.Warning, LogLevel.Error], server.Logs.Of(nameof(PlayerStore)).Select(line => line.Level));

        await transaction.RollbackAsync();
        await Wait.UntilAsync(
            async () =>
            {
                await SaveAsync();
                return await world.ScalarAsync<long>($"SELECT count(*) FROM region_journals WHERE region = {(long)region.Packed} AND number = 1") == 1;
            },
            "a retry is saved");

        Task SaveAsync()
        {
            var before = store.Answers;
            store.Request(new SaveRegion(region, 1, 1, []));
            return Wait.UntilAsync(() => store.Answers > before, "an answer");
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task What_players_have_learned_is_told_to_the_leaderboard_once_it_is_saved(bool isEmbedded)
    {
        Assert.NotNull(world.Source);
        await using var cache = await AnyCache.StartAsync(isEmbedded);
        await using var server = await TestServer.StartAsync(ticks: false, database: world.ConnectionString, cache: cache.ConnectionString);
        await using var redis = await ConnectionMultiplexer.ConnectAsync(cache.ConnectionString);
        await Wait.UntilAsync(() => server.Get<MigrationGate>().IsOpen, "the tables");
        await Wait.UntilAsync(() => server.Get<SharedCache>().Connection is not null, "Redis is connected");
        var (store, region) = (server.Get<PlayerStore>(), new RegionId(0, isEmbedded ? 1 : 2, 3, 0));
        var players = Enumerable.Range(isEmbedded ? 200 : 300, 3).Select(number => new PlayerId((ulong)number)).ToArray();
        foreach (var player in players[..2])
            store.Request(new LoadPlayer(1, player, 1, region, new Dictionary<RegionId, ulong> { [region] = 1 }));
        await Wait.UntilAsync(() => store.Answers == 2, "the players are claimed");

        // The third one was never here: its row is not written.
        store.Request(Save(1, 50, 70, 90));
        await Wait.UntilAsync(() => store.Answers == 3, "the first save");
        store.Request(Save(2, 60, 0, 0));

        await Wait.UntilAsync(async () => await ShownAsync() == $"{players[1]} 70, {players[0]} 60", "both with the highest that they had");

        async Task<string> ShownAsync() => string.Join(
            ", ", (await redis.GetDatabase().SortedSetRangeByRankWithScoresAsync(CacheKeys.Leaderboard, order: Order.Descending))
                .Select(entry => $"{entry.Element} {entry.Score}"));

        SaveRegion Save(ulong number, params uint[] experience) => new(region, 1, number, [.. players.Select((player, i) => new PlayerSave(
            player, 1, 1, region, new WorldPosition(0, 8_200_000, 0), new Inventory(), new Progress(experience[i], 0), Online: true))]);
    }

    [Fact]
    public async Task Ended_transfers_are_written_down_and_old_ones_deleted()
    {
        Assert.NotNull(world.Source);
        await using var server = await TestServer.StartAsync(ticks: false, database: world.ConnectionString);
        await Wait.UntilAsync(() => server.Get<MigrationGate>().IsOpen, "the tables");
        var (source, target) = (new RegionId(0, 0, 3, 0), new RegionId(0, -1, 3, 0));
        await world.ExecuteAsync(
            "INSERT INTO authority_transfers SELECT 1, 1, n, 1, 'a', 'b', 1, true, 1, now() - n * INTERVAL '1 day' FROM generate_series(1, 40) AS n");

        server.Get<TransferLog>().Add(
            new TransferEnded(new TransferId(source, 3, 9), new PlayerId(1), target, "game-server-1", Arrived: true, IntentTicks: 3, Ticks: 9));

        await Wait.UntilAsync(
            async () => await world.ScalarAsync<long>("SELECT count(*) FROM authority_transfers WHERE duration_ms = 100 AND arrived") == 1,
            "the row");
        await Wait.UntilAsync(
            async () => await world.ScalarAsync<long>("SELECT count(*) FROM authority_transfers WHERE from_server = 'a'") == 29, "a month of old rows");
    }
}
