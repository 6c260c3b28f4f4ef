using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Journals;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Storage;

/// <summary>The players' rows on a real PostgreSQL.</summary>
public sealed class PlayerTableTests(WorldDatabase world) : IClassFixture<WorldDatabase>
{
    private static readonly Progress Learned = new(uint.MaxValue, 1UL << 63 | 5);
    private static ulong s_nextPlayer = 1000;

    private readonly PlayerId _player = new(Interlocked.Increment(ref s_nextPlayer));

    // Of each test its own, as the player.
    private RegionId Region => new(0, (int)_player.Value, 4, 0);

    [Fact]
    public async Task A_new_player_is_claimed_with_nothing_and_found_again_as_saved()
    {
        var (server, table) = Server();

        var first = await table.ClaimAsync(Load(session: 1), default);
        await Fence(Region, 1, server);
        var saved = await table.SaveAsync(Save(1, first.Epoch, online: false), default);
        var second = await table.ClaimAsync(Load(session: 2), default);

        Assert.Equal((LoadOutcome.Claimed, 1ul, (WorldPosition?)null), (first.Outcome, first.Epoch, first.Place));
        Assert.Equal(SaveOutcome.Committed, saved.Outcome);
        Assert.Empty(saved.Stale);
        Assert.Equal((LoadOutcome.Claimed, 2ul), (second.Outcome, second.Epoch));
        Assert.Equal(new WorldPosition(-5, 8_200_000, 7), second.Place);
        Assert.Equal((uint.MaxValue, Learned), (second.Inventory[3], second.Progress));
        Assert.Equal(second.Place, (await table.ReadAsync(_player, default)).Place);
    }

    [Fact]
    public async Task Of_two_servers_that_claim_at_once_whoever_owns_the_region_gets_the_player()
    {
        var (_, a) = Server();
        var (_, b) = Server();

        for (ulong session = 1; session <= 20; session++)
        {
            var load = Load(session);
            var outcomes = await Task.WhenAll(a.ClaimAsync(load, default), b.ClaimAsync(load, default));

            Assert.Equal(1, outcomes.Count(outcome => outcome.Outcome == LoadOutcome.Claimed));
            Assert.Equal(1, outcomes.Count(outcome => outcome.Outcome == LoadOutcome.Elsewhere));
        }
    }

    [Fact]
    public async Task Whoever_does_not_act_for_the_players_region_leaves_the_row_as_it_is()
    {
        var (server, table) = Server();
        var (_, neighbour) = Server();
        await table.ClaimAsync(Load(session: 1), default);
        await table.SaveAsync(Save(1, 1, online: true), default);
        var elsewhere = new RegionId(0, 7, 7, 7);

        var refused = await neighbour.ClaimAsync(new LoadPlayer(1, _player, 2, elsewhere, new Dictionary<RegionId, ulong> { [elsewhere] = 1 }), default);

        Assert.Equal((LoadOutcome.Elsewhere, Region), (refused.Outcome, refused.Region.Around(0)));
        Assert.Equal(1, await world.ScalarAsync<long>($"SELECT epoch FROM players WHERE player = {_player.Value}"));
        Assert.Equal(server, await world.ScalarAsync<Guid>($"SELECT online_incarnation FROM players WHERE player = {_player.Value}"));
    }

    [Fact]
    public async Task The_next_owner_of_a_region_can_claim_its_players_and_the_former_one_cannot_write_any_more()
    {
        var (dead, deadTable) = Server();
        var (_, heir) = Server();
        var old = await deadTable.ClaimAsync(Load(session: 1), default);
        var other = new RegionId(0, 9, 9, 9);
        await Fence(other, 1, dead);

        var elsewhere = await heir.ClaimAsync(Load(session: 1), default);
        var claimed = await heir.ClaimAsync(Load(session: 1, regionEpoch: 2), default);
        await heir.SaveAsync(Save(2, claimed.Epoch, online: true), default);
        var late = await deadTable.SaveAsync(Save(1, old.Epoch, online: true, region: other), default);

        Assert.Equal(LoadOutcome.Elsewhere, elsewhere.Outcome);
        Assert.Equal((LoadOutcome.Claimed, old.Epoch + 1), (claimed.Outcome, claimed.Epoch));
        Assert.Equal([_player], late.Stale);
    }

    [Fact]
    public async Task An_older_session_does_not_get_the_player_back()
    {
        var (_, table) = Server();
        await table.ClaimAsync(Load(session: 5), default);

        Assert.Equal(LoadOutcome.Replaced, (await table.ClaimAsync(Load(session: 4), default)).Outcome);
        Assert.Equal(LoadOutcome.Claimed, (await table.ClaimAsync(Load(session: 5), default)).Outcome);
    }

    [Fact]
    public async Task A_save_raises_a_lower_fence_and_is_refused_by_a_higher_one_or_anothers()
    {
        var region = new RegionId(0, 1, 2, 3);
        var (older, a) = Server();
        var (newer, b) = Server();
        var epoch = (await a.ClaimAsync(Load(session: 1), default)).Epoch;

        Assert.Equal(SaveOutcome.Committed, (await a.SaveAsync(Save(3, epoch, online: true, region), default)).Outcome);
        Assert.Equal(SaveOutcome.Fenced, (await b.SaveAsync(Save(3, epoch, online: true, region), default)).Outcome);
        Assert.Equal(SaveOutcome.Committed, (await b.SaveAsync(Save(4, epoch + 1, online: true, region), default)).Outcome);
        Assert.Equal(SaveOutcome.Fenced, (await a.SaveAsync(Save(3, epoch + 9, online: true, region), default)).Outcome);

        Assert.NotEqual(older, newer);
        Assert.Equal((long)epoch + 1, await world.ScalarAsync<long>($"SELECT epoch FROM players WHERE player = {_player.Value}"));
        Assert.Equal(newer, await world.ScalarAsync<Guid>($"SELECT incarnation FROM region_fences WHERE region = {(long)region.Packed}"));
    }

    [Fact]
    public async Task A_fenced_save_writes_nothing_and_stale_players_do_not_hold_up_the_others()
    {
        var region = new RegionId(0, 4, 4, 4);
        var (_, table) = Server();
        var mine = (await table.ClaimAsync(Load(session: 1), default)).Epoch;
        var lost = new PlayerId(Interlocked.Increment(ref s_nextPlayer));
        await table.ClaimAsync(Load(session: 1) with { Player = lost }, default);
        await world.ExecuteAsync($"UPDATE players SET epoch = 2 WHERE player = {lost.Value}");

        var result = await table.SaveAsync(
            new SaveRegion(region, 1, 42, [Row(lost, 1, true, region), Row(_player, mine, true, region)]), default);

        Assert.Equal((SaveOutcome.Committed, 42ul), (result.Outcome, result.Number));
        Assert.Equal([lost], result.Stale);
        Assert.Equal(7, await world.ScalarAsync<long>($"SELECT z FROM players WHERE player = {_player.Value}"));
    }

    [Fact]
    public async Task Owners_that_save_one_region_at_once_never_both_succeed_after_the_higher_epoch_did()
    {
        var region = new RegionId(0, 5, 5, 5);
        var (_, a) = Server();
        var (_, b) = Server();
        await a.ClaimAsync(Load(session: 1), default);

        for (ulong epoch = 10; epoch < 40; epoch += 2)
        {
            var results = await Task.WhenAll(
                a.SaveAsync(Save(epoch, 1, true, region), default), b.SaveAsync(Save(epoch + 1, 1, true, region), default));
            Assert.Equal(SaveOutcome.Committed, results[1].Outcome);
            Assert.Equal(SaveOutcome.Fenced, (await a.SaveAsync(Save(epoch, 1, true, region), default)).Outcome);
        }
    }

    [Fact]
    public async Task An_inventory_from_before_items_were_added_has_none_of_the_new_ones()
    {
        var (_, table) = Server();
        await table.ClaimAsync(Load(session: 1), default);
        await world.ExecuteAsync($"UPDATE players SET inventory = '\\x010000000200000003000000ffffffff' WHERE player = {_player.Value}");

        var loaded = (await table.ClaimAsync(Load(session: 2), default)).Inventory;

        Assert.Equal([1, 2, 3, uint.MaxValue, .. new uint[Inventory.ItemCount - 4]], ((ReadOnlySpan<uint>)loaded).ToArray());
    }

    [Fact]
    public async Task An_inventory_with_items_of_a_newer_build_is_refused_and_kept()
    {
        var (_, table) = Server();
        await table.ClaimAsync(Load(session: 1), default);
        await world.ExecuteAsync($"UPDATE players SET inventory = inventory || '\\x05000000' WHERE player = {_player.Value}");

        var refusal = await Assert.ThrowsAsync<InvalidDataException>(() => table.ClaimAsync(Load(session: 2), default));

        Assert.Contains(_player.ToString(), refusal.Message, StringComparison.Ordinal);
        Assert.Equal(4 * Inventory.ItemCount + 4, await world.ScalarAsync<int>($"SELECT length(inventory) FROM players WHERE player = {_player.Value}"));
    }

    [Fact]
    public async Task A_claim_that_lands_late_does_not_make_a_live_player_stale()
    {
        var (_, table) = Server();
        var epoch = (await table.ClaimAsync(Load(session: 1), default)).Epoch;
        await table.ClaimAsync(Load(session: 1), default);

        Assert.Empty((await table.SaveAsync(Save(1, epoch, online: true), default)).Stale);
    }

    [Fact]
    public async Task An_heir_is_read_back_unless_an_older_build_has_saved_the_region_since()
    {
        var (_, table) = Server();
        var heir = new Heir("game-server-1", Guid.NewGuid());
        await table.SaveAsync(new SaveRegion(Region, 1, 1, []) { Journal = JournalUse.Needed, Heir = heir }, default);
        Assert.Equal(heir, (await JournalTable.ReadAsync(world.Source, [Region], default))[Region].Heir);

        await world.ExecuteAsync($"UPDATE region_journals SET epoch = 2 WHERE region = {(long)Region.Packed}");

        Assert.Null((await JournalTable.ReadAsync(world.Source, [Region], default))[Region].Heir);
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task A_save_with_many_rows_may_take_longer_than_a_small_one()
    {
        var (incarnation, patient) = Server();
        await patient.ClaimAsync(Load(session: 1), default);
        await using var impatient = NpgsqlDataSource.Create($"{world.ConnectionString};Timeout=5");
        var table = new PlayerTable(impatient, "game-server-0", incarnation);
        await using var postgresOnly = NpgsqlDataSource.Create($"{world.ConnectionString};Application Name=PostgreSQL only");
        await using var slowDown = postgresOnly.CreateCommand(
            $"""
            CREATE FUNCTION slow() RETURNS trigger AS 'BEGIN PERFORM pg_sleep(5.2); RETURN NEW; END' LANGUAGE plpgsql;
            CREATE TRIGGER slow BEFORE UPDATE ON players FOR EACH ROW WHEN (NEW.player = {_player.Value}) EXECUTE FUNCTION slow();
            """);
        await slowDown.ExecuteNonQueryAsync();
        var save = Save(1, 1, online: true) with { Entities = [.. Enumerable.Range(1, 2000).Select(id => new EntitySave((ulong)id, null, default))] };

        Assert.Equal(SaveOutcome.Committed, (await table.SaveAsync(save, default)).Outcome);
    }

    [Fact]
    public async Task A_save_that_a_later_one_has_overtaken_changes_nothing()
    {
        var (_, table) = Server();
        var epoch = (await table.ClaimAsync(Load(session: 1), default)).Epoch;
        await table.SaveAsync(Save(1, epoch, online: false) with { Number = 9 }, default);

        var late = await table.SaveAsync(Save(1, epoch, online: true) with { Number = 8 }, default);

        Assert.Equal(SaveOutcome.Committed, late.Outcome);
        Assert.Equal(0, await world.ScalarAsync<long>(
            $"SELECT count(*) FROM players WHERE player = {_player.Value} AND online_incarnation IS NOT NULL"));
    }

    [Fact]
    public async Task A_save_does_not_lock_the_checkpoints_of_other_regions()
    {
        var (_, table) = Server();
        var save = new SaveRegion(Region, 1, 1, []);
        await table.SaveAsync(save, default);
        await using var postgresOnly = NpgsqlDataSource.Create($"{world.ConnectionString};Application Name=PostgreSQL only");
        await using var other = await postgresOnly.OpenConnectionAsync();

        // With statistics the planner scans a small table. Predicate locks last as long as an overlapping transaction does.
        await using var begin = new NpgsqlCommand("ANALYZE region_journals; COMMIT; BEGIN ISOLATION LEVEL SERIALIZABLE; SELECT 1", other);
        await begin.ExecuteNonQueryAsync();
        await table.SaveAsync(save with { Number = 2 }, default);

        await using var locks = new NpgsqlCommand(
            "SELECT count(*) FROM pg_locks WHERE mode = 'SIReadLock' AND locktype = 'relation' AND relation = 'region_journals'::regclass", other);
        Assert.Equal(0L, await locks.ExecuteScalarAsync());
    }

    [Fact]
    public async Task Players_of_a_journal_are_taken_unless_somebody_has_them_since()
    {
        var (_, former) = Server();
        var (_, heir) = Server();
        var gone = new PlayerId(Interlocked.Increment(ref s_nextPlayer));
        await former.ClaimAsync(Load(session: 1), default);
        await former.ClaimAsync(Load(session: 1) with { Player = gone }, default);
        await world.ExecuteAsync($"UPDATE players SET epoch = 2 WHERE player = {gone.Value}");
        var next = new RegionId(0, (int)_player.Value, 5, 0);

        var stale = await heir.TakeAsync([new PlayerWhereabouts(_player, 1, next), new PlayerWhereabouts(gone, 1, next)], default);

        Assert.Equal([gone], stale);
        Assert.Equal(LoadOutcome.Elsewhere, (await former.ClaimAsync(Load(session: 2), default)).Outcome);
        var claimed = await heir.ClaimAsync(Load(session: 2) with { Regions = new Dictionary<RegionId, ulong> { [next] = 1 } }, default);
        Assert.Equal((LoadOutcome.Claimed, next), (claimed.Outcome, claimed.Region));
    }

    [Fact]
    public async Task A_save_locks_players_in_the_order_of_their_ids_so_that_two_saves_cannot_deadlock()
    {
        var (server, table) = Server();
        var higher = new PlayerId(Interlocked.Increment(ref s_nextPlayer));
        await table.ClaimAsync(Load(session: 1), default);
        await table.ClaimAsync(Load(session: 1) with { Player = higher }, default);
        await Fence(Region, 1, server);
        await using var postgresOnly = NpgsqlDataSource.Create($"{world.ConnectionString};Application Name=PostgreSQL only");
        await using var otherSave = await postgresOnly.OpenConnectionAsync();
        await using var transaction = await otherSave.BeginTransactionAsync();
        await LockAsync(_player);

        var save = table.SaveAsync(new SaveRegion(Region, 1, 1, [Row(higher, 1, true, Region), Row(_player, 1, true, Region)]), default);
        await using var blocked = postgresOnly.CreateCommand($"SELECT count(*) FROM pg_stat_activity WHERE {otherSave.ProcessID} = ANY(pg_blocking_pids(pid))");
        await Wait.UntilAsync(async () => await blocked.ExecuteScalarAsync() is > 0L, "the save waits for the lower id");
        await LockAsync(higher);
        await transaction.CommitAsync();

        Assert.Equal(SaveOutcome.Committed, (await save).Outcome);

        async Task LockAsync(PlayerId player)
        {
            await using var command = new NpgsqlCommand($"SELECT 1 FROM players WHERE player = {player.Value} FOR UPDATE NOWAIT", otherSave);
            await command.ExecuteNonQueryAsync();
        }
    }

    [Fact]
    public async Task A_flight_is_held_and_saved_but_not_resumed_after_an_earlier_release_has_had_the_player()
    {
        var (_, table) = Server();
        var flight = new Flight(new(1, -26, 3), Fuel: 9);
        var save = Save(1, (await table.ClaimAsync(Load(session: 1), default)).Epoch, online: false);
        var held = HeldCheckpointFormat.Write(save with { Players = [save.Players[0] with { Flight = flight }] });

        await table.SaveAsync(HeldCheckpointFormat.TryRead(held)!, default);
        Assert.Equal(flight, (await table.ClaimAsync(Load(session: 2), default)).Flight);

        await world.ExecuteAsync($"UPDATE players SET epoch = 2 WHERE player = {_player.Value}");
        Assert.Equal(default, (await table.ClaimAsync(Load(session: 3), default)).Flight);
    }

    private (Guid Incarnation, PlayerTable Table) Server()
    {
        var incarnation = Guid.NewGuid();
        return (incarnation, new PlayerTable(world.Source, "game-server-0", incarnation));
    }

    private LoadPlayer Load(ulong session, ulong regionEpoch = 1) =>
        new(1, _player, session, Region, new Dictionary<RegionId, ulong> { [Region] = regionEpoch });

    private SaveRegion Save(ulong regionEpoch, ulong epoch, bool online, RegionId region = default)
    {
        region = region.IsNone ? Region : region;
        return new SaveRegion(region, regionEpoch, 1, [Row(_player, epoch, online, region)]);
    }

    private static PlayerSave Row(PlayerId player, ulong epoch, bool online, RegionId region)
    {
        var inventory = new Inventory();
        inventory[3] = uint.MaxValue;
        return new PlayerSave(player, epoch, 1, region, new WorldPosition(-5, 8_200_000, 7), inventory, Learned, online);
    }

    private Task Fence(RegionId region, ulong epoch, Guid incarnation) => world.ExecuteAsync(
        $"""
        INSERT INTO region_fences VALUES ({(long)region.Packed}, {epoch}, '{incarnation}', now())
        ON CONFLICT (region) DO UPDATE SET epoch = excluded.epoch, incarnation = excluded.incarnation
        """);
}
