using System.Text.Json;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Ops.Tests.Backups;
using PlanetarySurvival.Ops.Tests.Structures;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Pieces;
using static PlanetarySurvival.Ops.Tests.Structures.LitteredWorld;

namespace PlanetarySurvival.Ops.Tests.Pieces;

public sealed class PieceRemovalTests(BackedUpWorld worlds) : IClassFixture<BackedUpWorld>
{
    // Ben has a row across a region's border, with a wall in its middle, and one far away. Ada's is beside his first.
    private static readonly Piece[] Border = BuiltWorld.Row(Ben, -2, 100, 15);
    private static readonly Piece[] Wall = [BuiltWorld.WallOn(Border[7])];
    private static readonly Piece[] Far = BuiltWorld.Row(Ben, -900, -900, 2);
    private static readonly Piece[] OfAda = BuiltWorld.Row(Ada, -2, 106, 5);
    private static readonly Piece[] All = [.. Border, .. Wall, .. Far, .. OfAda];

    /// <summary>Also for CockroachDB.</summary>
    internal static async Task RemoveAsync(LitteredWorld world)
    {
        await world.BuildAsync(All);
        await AssertOrdersAsync(world, All, Far, "--owner", "ben", "--near", "-900,7990,-900");
        await AssertOrdersAsync(world, All, [.. Border, .. Wall, .. Far], "--owner", "ben");
    }

    [Fact]
    public async Task Without_confirmation_it_lists_pieces_beside_structures()
    {
        await using var world = await CreateAsync(All);

        var run = await world.OpsAsync("remove", "--owner", "Ben");

        Assert.Contains("Removing 1 structure and 1 item drop, and 18 pieces cannot be undone", run.Errors, StringComparison.Ordinal);
        Assert.Matches(@"(?s)structure\W+storage\W+1.*piece\W+floor\W+17.*piece\W+low wall\W+1", run.Output);
        Assert.Empty(await OrdersAsync(world));
    }

    [Fact]
    public async Task The_orders_cover_what_was_selected_and_nothing_else()
    {
        await using var world = await CreateAsync(All);
        var region = Border[0].Chunk.Region(2);

        await RemoveAsync(world);
        await AssertOrdersAsync(world, All, [.. Border, .. Far], "--owner", "ben", "--type", "Floor");
        await AssertOrdersAsync(world, All, Wall, "--type", "low wall");
        await AssertOrdersAsync(world, All, [Border[3]], "--id", $"{Border[3].Id:x16}");
        await AssertOrdersAsync(world, All, [.. Border[..2], OfAda[0]], "--near", "-2,7990,100", "--radius", "6.5");
        await AssertOrdersAsync(world, All, [.. All.Where(piece => region.Contains(piece.Centre))], "--region", $"{region}");

        Assert.Equal(1L, await world.ScalarAsync("SELECT count(*) FROM audit_log WHERE detail = '1 piece of the type low wall'"));
        Assert.Empty(await world.OrderedAsync());
    }

    [Fact]
    public async Task One_type_among_others_takes_one_order_for_each_chunk()
    {
        Piece[] walls = Array.ConvertAll(Border, BuiltWorld.WallOn);
        await using var world = await CreateAsync([.. Border, .. walls]);

        await world.OpsAsync("remove", "--type", "low wall", "--yes", "--wait", "0");

        Assert.Equal(walls.DistinctBy(wall => wall.Chunk).Count(), (await OrdersAsync(world)).Count);
    }

    [Fact]
    public async Task A_clans_pieces_are_abandoned_only_when_all_of_its_builders_are_gone()
    {
        Piece[] shared = [OfAda[1] with { Clan = new BodyId(5) }, Far[0] with { Clan = new BodyId(5) }];
        Piece[] abandoned = [OfAda[0], OfAda[2] with { Clan = new BodyId(6) }];
        Piece[] all = [.. shared, .. abandoned, .. Border, .. BuiltWorld.Row(default, 50, 50, 2)];
        await using var world = await CreateAsync(all);
        await world.ScalarAsync(
            "INSERT INTO players (player, epoch, session, inventory, updated_at) VALUES (1, 1, 1, '', '2020-01-01'), (2, 1, 1, '', now())");

        await AssertOrdersAsync(world, all, abandoned, "--abandoned", "90d");
        await AssertOrdersAsync(world, all, abandoned, "--abandoned", "90d", "--near", "-2,7990,106");
    }

    [Fact]
    public async Task It_reads_on_after_a_full_page_and_reports_what_a_checkpoint_has_deleted()
    {
        await using var world = await CreateAsync(Far);
        var chunk = Far.Min(piece => piece.Chunk);
        await world.ScalarAsync(
            $"INSERT INTO region_chunks SELECT {(long)chunk.Region().Packed}, {(long)chunk.Packed} - n, 1, decode('01', 'hex') " +
            $"FROM generate_series(1, {TableScan.PageRows}) AS n");
        await AssertOrdersAsync(world, Far, Far, "--owner", "ben");

        var running = world.OpsAsync("remove", "--near", "-900,7990,-900", "--yes", "--wait", "600");
        await Wait.UntilAsync(async () => await OrdersAsync(world) is [_, ..], "the orders");
        await world.BuildAsync();

        Assert.EndsWith("Gone: 2 pieces.\n", (await running).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_players_pieces_are_exported_and_stay_under_the_id_after_a_deletion()
    {
        await using var world = await CreateAsync(All);

        var pieces = JsonElement.Parse((await world.OpsAsync("player", "export", "Ada")).Output).GetProperty("pieces");
        await world.OpsAsync("player", "delete", "Ada", "--yes");

        Assert.Equal((5, "floor"), (pieces.GetArrayLength(), pieces[0].GetProperty("name").GetString()));
        await AssertOrdersAsync(world, All, OfAda, "--owner", "0000000000000001");
    }

    [Theory]
    [InlineData("does not record when a piece has changed", "--only", "pieces", "--unchanged", "1d")]
    [InlineData("--ownerless applies only to item drops", "--only", "pieces", "--ownerless", "--near", "0,0,0")]
    [InlineData("It has floor, low wall.", "--only", "pieces", "--type", "storage")]
    [InlineData("of region_chunks is malformed", "--owner", "ben")]
    public async Task A_wrong_selection_or_row_is_refused_with_the_cause(string cause, params string[] selection)
    {
        await using var world = await CreateAsync(All);
        await world.StoreAsync(new ChunkId(7, 7, 7), [2, 1]);

        var run = await world.OpsAsync(["remove", .. selection, "--yes"]);

        Assert.Contains(cause, run.Errors, StringComparison.Ordinal);
        Assert.Empty(await OrdersAsync(world));
    }

    private static async Task AssertOrdersAsync(LitteredWorld world, Piece[] stored, Piece[] expected, params string[] selection)
    {
        var run = await world.OpsAsync(["remove", .. selection, "--only", "pieces", "--yes", "--wait", "0"]);
        var orders = await OrdersAsync(world);
        await world.ScalarAsync("DELETE FROM parcels WHERE true");

        Assert.Equal("", run.Errors);
        Assert.Contains($"Gone: 0 pieces.\nWaiting: {expected.Length} piece", run.Output, StringComparison.Ordinal);
        Assert.All(orders, order => Assert.True(order is { IsByOperator: true, Metres: < ChunkId.EdgeMetres }));
        var covered = stored.Where(piece => orders.Exists(order => order.Builder == piece.Builder && order.Takes(piece)));
        Assert.Equal(expected.Select(piece => piece.Id).Order(), covered.Select(piece => piece.Id).Order());
    }

    private static Task<List<PieceOrder>> OrdersAsync(LitteredWorld world) =>
        world.Source.ReadRowsAsync("SELECT id, state FROM parcels WHERE state IS NOT NULL", [], row =>
        {
            var payload = ((Parcel)StoredRows.ParcelOf(new EntitySave((ulong)row.GetInt64(0), (byte[])row[1], default))!).Message.Payload;
            return PieceOrder.Read(payload.Bytes);
        }, default);

    private async Task<LitteredWorld> CreateAsync(Piece[] pieces)
    {
        var world = await FillAsync(await worlds.CreateAsync());
        await world.BuildAsync(pieces);
        return world;
    }
}
