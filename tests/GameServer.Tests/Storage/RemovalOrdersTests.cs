using Microsoft.Extensions.Logging.Abstractions;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Tests.Storage;

/// <summary>The owners of item drops, and orders to remove bodies.</summary>
public sealed class RemovalOrdersTests(WorldDatabase world) : IClassFixture<WorldDatabase>
{
    private static int s_nextRegion;

    private readonly RegionId _here = new(0, Interlocked.Increment(ref s_nextRegion), 3, 0);
    private readonly RegionId _there = new(0, Interlocked.Increment(ref s_nextRegion), 3, 0);

    [Fact]
    public async Task The_owner_of_a_drop_survives_a_checkpoint_that_is_held_first()
    {
        var (table, ada) = (Table(), new PlayerId(long.MaxValue));
        var save = Save(_here, 1, Row(1, _here) with { DroppedBy = ada }, Row(2, _here)) with { Needs = [new LogPosition(_there, 1, 1)] };

        var held = await table.SaveAsync(save, default);
        await table.SaveAsync(Save(_there, 1) with { Needs = [save.Position] }, default);
        var load = await table.LoadAsync(new LoadRegion(_here, 1), default);

        Assert.Equal(SaveOutcome.Held, held.Outcome);
        Assert.Equal([ada, default], load.Entities.Select(lump => lump.DroppedBy));
        Assert.Equal(1, await world.ScalarAsync<long>("SELECT count(*) FROM region_lumps WHERE lump = 2 AND dropped_by IS NULL"));
    }

    [Fact]
    public async Task An_order_follows_a_drop_into_another_region_and_ends_with_its_row()
    {
        var table = Table();
        await table.SaveAsync(Save(_here, 1, Row(ulong.MaxValue, _here), Row(11, _here)), default);
        await world.ExecuteAsync("INSERT INTO removal_orders VALUES (-1, now())");

        Assert.Equal([ulong.MaxValue], await PollAsync(_here));
        Assert.Empty(await PollAsync(_there));

        await table.SaveAsync(Save(_here, 2, Gone(ulong.MaxValue)), default);
        Assert.Empty(await PollAsync(_here));
        await table.SaveAsync(Save(_there, 1, Row(ulong.MaxValue, _there)), default);
        Assert.Equal([ulong.MaxValue], await PollAsync(_there.Child(0)));
        Assert.Empty(await PollAsync(_there.Child(1)));

        await table.SaveAsync(Save(_there, 2, Gone(ulong.MaxValue)), default);
        Assert.Empty(await PollAsync(_there));
    }

    [Fact]
    public async Task Only_old_orders_whose_body_is_gone_are_deleted()
    {
        await Table().SaveAsync(Save(_here, 1, Row(21, _here)), default);
        await world.ExecuteAsync("INSERT INTO removal_orders VALUES (21, '2001-01-01'), (22, '2001-01-01'), (23, now())");
        await world.ExecuteAsync($"UPDATE removal_orders SET region = {Row(21, _here).Cell.Packed} WHERE lump BETWEEN 21 AND 23");

        await PollAsync(_there);

        Assert.Equal(21 + 23, await world.ScalarAsync<decimal>("SELECT sum(lump) FROM removal_orders WHERE lump BETWEEN 21 AND 23"));
    }

    private async Task<IReadOnlyList<ulong>> PollAsync(RegionId region)
    {
        using var orders = new RemovalOrders(world.Source, new MigrationGate(), TimeProvider.System, NullLogger<RemovalOrders>.Instance);
        orders.Follow([region]);
        await orders.PollAsync(default);
        return orders.Follow([region]);
    }

    private PlayerTable Table() => new(world.Source, "game-server-0", Guid.NewGuid());

    private static SaveRegion Save(RegionId region, ulong number, params EntitySave[] lumps) => new(region, 1, number, []) { Entities = lumps };

    private static EntitySave Row(ulong id, RegionId region) => new(id, [1], region.Child(0).Child(0));

    private static EntitySave Gone(ulong id) => new(id, null, default);
}
