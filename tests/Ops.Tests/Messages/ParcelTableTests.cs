using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Ops.Tests.Backups;
using PlanetarySurvival.Ops.Tests.Structures;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Ops.Tests.Messages;

/// <summary>Rule G11 on a real database. <see cref="CockroachModerationTests"/> runs the same on CockroachDB.</summary>
public sealed class ParcelTableTests(BackedUpWorld worlds) : IClassFixture<BackedUpWorld>
{
    private static readonly WorldPosition Home = WorldPosition.FromMetres(-10, 7990, 5);

    [Fact]
    public async Task A_parcel_belongs_to_one_region_and_cannot_be_deposited_again()
    {
        await using var world = await LitteredWorld.FillAsync(await worlds.CreateAsync());

        await ClaimAndForgetAsync(world);
    }

    internal static async Task ClaimAndForgetAsync(LitteredWorld world)
    {
        var (home, abroad, other) = (LitteredWorld.Region, new RegionId(0, 2, 3, 0), new RegionId(0, 3, 3, 0));
        EntitySave[] rows = [Parcel(21, LitteredWorld.Ada, 1000), Parcel(22, LitteredWorld.Ada, 2000), Parcel(23, LitteredWorld.Ben, 3000)];
        await world.SaveAsync(rows);
        var table = new ParcelTable(world.Source);

        Assert.Equal("", await CollectAsync(home, now: 0));
        Assert.Equal("21", await CollectAsync(abroad, now: 0, LitteredWorld.Ada.Value));
        Assert.Equal("22", await CollectAsync(other, now: 0, LitteredWorld.Ada.Value));
        Assert.Equal("21", await CollectAsync(abroad, now: 1));
        Assert.Equal("23", await CollectAsync(home, now: 3000));
        Assert.Equal("", await CollectAsync(new RegionId(0, 4, 3, 0), now: 3000, LitteredWorld.Ben.Value));
        var due = await new DirectiveTables(world.Source).ReadAsync(new([], [], []) { Deadlines = new(0, 3000, default) }, default);
        Assert.Equal([home, abroad, other], due.DueCells.Select(cell => cell.Around(0)).Order());

        await world.SaveAsync([.. rows.Select(row => LitteredWorld.Row(new Receipt(new BodyId(row.Id), Home).ToEntity()))]);
        await world.SaveAsync([rows[0], rows[1] with { State = null }, rows[2] with { State = null }]);
        Assert.Equal("", await CollectAsync(abroad, now: 3000, LitteredWorld.Ada.Value));

        // Only the first still has a row in its source.
        await world.ScalarAsync("UPDATE parcels SET collected_at = '2001-01-01'");
        await CollectAsync(home, now: long.MaxValue / 2);
        Assert.Equal(21L, await world.ScalarAsync("SELECT max(id) FROM parcels"));

        async Task<string> CollectAsync(RegionId region, long now, params ulong[] recipients) => string.Join(
            ' ', (await table.CollectAsync(new([new(region, 1, Room: 2, recipients)], now), default))[region].Select(row => row.Id));
    }

    private static EntitySave Parcel(ulong id, PlayerId to, long expiresAt)
    {
        var message = new Message(new BodyId(id), MessagePurpose.Posted, 1, to, EntityAddress.Of(new BodyId(1), Home), expiresAt);
        return LitteredWorld.Row(new Parcel(new PendingMessage(message), ParcelCause.Absence, expiresAt).ToEntity());
    }
}
