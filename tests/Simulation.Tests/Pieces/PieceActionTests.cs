using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Tests.Pieces;

public sealed class PieceActionTests
{
    [Fact]
    public void A_room_across_borders_costs_its_wood_once_and_gives_it_back()
    {
        var plot = new Plot();
        var builder = plot.BuildRoom();

        Assert.Equal(200u - 6 - 4 * 4 - 3, builder["wood"]);
        Assert.Equal(3, plot.Pieces.Select(piece => piece.Chunk.Region()).Distinct().Count());
        Assert.Equal(ActionRefusal.Blocked, plot.Place(builder, "window", 0, 0, 0, turn: 2));

        foreach (var piece in plot.Pieces.OrderBy(piece => piece.Centre.Z))
            Assert.Equal(ActionRefusal.None, builder.Do(PlayerActionKind.DismantlePiece, piece.Id).Refusal);

        Assert.Equal(200u, builder["wood"]);
        Assert.Empty(plot.Rig.Owner.Terrain.Chunks);
        Assert.Equal(ActionRefusal.Gone, builder.Do(PlayerActionKind.DismantlePiece, Plot.PieceAt("wall", 0, 0, 1).Id).Refusal);
        Assert.Equal(12, plot.Rig.Happenings.OfType<StructureEvent>().Count(happened => happened.IsOfPiece));
    }

    [Fact]
    public void A_piece_needs_its_cost_support_room_and_reach()
    {
        var plot = new Plot();
        var builder = plot.Join(1, -2);

        Assert.Equal(ActionRefusal.Unsupported, plot.Place(builder, "floor", 0, 0, 0));
        Assert.Equal(ActionRefusal.NotCarried, plot.Place(plot.Join(4, -2, wood: 5), "foundation", 0, 0, 0));
        Assert.Equal(ActionRefusal.Unsupported, builder.Do(PlayerActionKind.PlacePiece, 0, Plot.At(1, 1, 3), size: 1).Refusal);
        Assert.Equal(ActionRefusal.None, plot.Place(builder, "foundation", 0, 0, 0));
        Assert.Equal(ActionRefusal.Unsupported, plot.Place(builder, "floor", 0, 1, 0));
        Assert.Equal(ActionRefusal.Blocked, plot.Place(builder, "foundation", 0, 0, -1));
        Assert.Equal(ActionRefusal.Blocked, builder.Do(PlayerActionKind.PlacePiece, 9000, Plot.At(3, 3, 0.4), size: 1).Refusal);
        Assert.Equal(ActionRefusal.OutOfReach, plot.Place(builder, "foundation", 0, 0, 3));
        Assert.Equal(ActionRefusal.Impossible, builder.Do(PlayerActionKind.PlacePiece, 0, size: 200).Refusal);
        Assert.Equal(ActionRefusal.Impossible, builder.Do(PlayerActionKind.PlacePiece, ulong.MaxValue, size: 3).Refusal);
        Assert.Equal(194u, builder["wood"]);
    }

    [Fact]
    public void Friends_extend_and_mend_only_the_builder_dismantles_and_anybody_destroys()
    {
        var plot = new Plot();
        var builder = plot.Join(1, -2);
        var other = plot.Join(2, -2);
        plot.Place(builder, "foundation", 0, 0, 0);
        plot.Place(builder, "wall", 0, 0, 1);
        var wall = Plot.PieceAt("wall", 0, 0, 1);

        Assert.Equal(ActionRefusal.NotOwner, plot.Place(other, "wall", 0, 0, 0, turn: 1));
        Assert.Equal(ActionRefusal.NotOwner, plot.Build(other, "storage", Plot.At(2, 0, Plot.FloorMetres)).Refusal);
        Assert.Equal(1u, other.Do(PlayerActionKind.StrikePiece, wall.Id).Spent);
        Assert.Equal(ActionRefusal.NotOwner, other.Do(PlayerActionKind.MendPiece, wall.Id).Refusal);

        plot.Rig.Friends.Add((builder.Id, other.Id));
        plot.Rig.Run(90);
        Assert.Equal(ActionRefusal.None, plot.Place(other, "wall", 0, 0, 0, turn: 1));
        Assert.Equal(ActionRefusal.None, other.Do(PlayerActionKind.MendPiece, wall.Id).Refusal);
        Assert.Equal(ActionRefusal.NotOwner, other.Do(PlayerActionKind.DismantlePiece, wall.Id).Refusal);

        for (var blows = 0; blows < 300; blows++)
            Assert.Equal(ActionRefusal.None, other.Do(PlayerActionKind.StrikePiece, wall.Id).Refusal);

        Assert.Null(plot.Find(wall));
        Assert.Equal(4, plot.Rig.Units("wood"));
        Assert.Equal(400, plot.Wood);
    }

    [Fact]
    public void A_clans_base_is_open_to_its_present_members_only()
    {
        var members = new HashSet<EntityId>();
        var plot = new Plot(game => game.BuildsFor(c => members.Contains(c.Self.Id) ? new BodyId(77) : default(EntityId)));
        var (founder, member) = (plot.Join(1, -2), plot.Join(2, -2));
        members.UnionWith([founder.Id, member.Id]);
        plot.Place(founder, "foundation", 0, 0, 0);

        Assert.Equal(ActionRefusal.None, plot.Place(member, "wall", 0, 0, 1));
        Assert.All(plot.Pieces, piece => Assert.Equal(new BodyId(77), piece.Clan));

        members.Remove(founder.Id);
        var foundation = Plot.PieceAt("foundation", 0, 0, 0);
        Assert.Equal(ActionRefusal.NotOwner, plot.Place(founder, "wall", 0, 0, 0, turn: 1));
        Assert.Equal(ActionRefusal.NotOwner, founder.Do(PlayerActionKind.DismantlePiece, foundation.Id).Refusal);
        Assert.Equal(ActionRefusal.None, member.Do(PlayerActionKind.DismantlePiece, foundation.Id).Refusal);
    }

    [Fact]
    public void A_player_who_has_used_its_share_of_a_chunk_leaves_room_for_others()
    {
        var plot = new Plot(options: new SimulationOptions { PiecesPerOwnerMax = 16 });
        var (greedy, other) = (plot.Join(12, 12), plot.Join(12, 13));

        ActionRefusal Found(RigPlayer player, double x, double z) =>
            player.Do(PlayerActionKind.PlacePiece, 0, Plot.At(x, z, Plot.FloorMetres), size: 1).Refusal;

        Assert.Equal(
            [ActionRefusal.None, ActionRefusal.None, ActionRefusal.Full, ActionRefusal.None],
            [Found(greedy, 8, 12), Found(greedy, 16, 12), Found(greedy, 12, 17), Found(other, 12, 17)]);
    }

    [Fact]
    public void A_door_snaps_into_a_doorway_and_the_closed_room_keeps_hands_and_strangers_out()
    {
        var plot = new Plot();
        var stranger = plot.Join(1, 1);
        stranger.Leave();
        plot.Rig.RunUntil(() => !plot.Rig.Owner.Players.Contains(stranger.Id));
        var builder = plot.BuildRoom();
        var storage = plot.Build(builder, "storage", Plot.At(1, 2, Plot.FloorMetres));
        var door = plot.Build(builder, "door", Plot.At(1.3, -1.2, Plot.FloorMetres));

        Assert.Equal((ActionRefusal.None, ActionRefusal.None), (storage.Refusal, door.Refusal));
        Assert.InRange(plot.Rig.Entities.Single(one => one.Body.Id.Value == door.Body).Body.Place.DistanceMetres(Plot.At(1, -1, 1.5)), 0, 0.01);
        Assert.Equal(ActionRefusal.Blocked, builder.Do(PlayerActionKind.Store, storage.Body).Refusal);
        Assert.Equal(ActionRefusal.Blocked, builder.Do(PlayerActionKind.StrikePiece, Plot.PieceAt("wall", 0, 0, 1).Id).Refusal);
        Assert.Equal(ActionRefusal.Blocked, builder.Do(PlayerActionKind.Drop, place: Plot.At(2.5, -0.95, 1.5), size: 1).Refusal);
        Assert.Equal(ActionRefusal.Blocked, builder.Do(PlayerActionKind.Dig, place: Plot.At(1, -1.5), size: 16).Refusal);
        Assert.Equal(ActionRefusal.Blocked, builder.Do(PlayerActionKind.DismantlePiece, Plot.PieceAt("foundation", 0, 0, 0).Id).Refusal);

        stranger = plot.Rig.Rejoin(stranger, Plot.At(1, 0.5, 0.5));
        builder.Leave();
        builder = plot.Rig.Rejoin(builder, Plot.At(1, 0.5, 0.5));
        plot.Rig.Run(90);

        Assert.InRange(HeightOf(stranger.Place), 3.3, 3.5);
        Assert.InRange(HeightOf(builder.Place), 0.3, 0.5);
    }

    [Fact]
    public void Item_drops_lie_on_a_floor_and_fall_when_it_is_gone()
    {
        var plot = new Plot();
        var builder = plot.BuildRoom();
        builder.Put(Plot.At(0, 0.5, 3.5));
        plot.Rig.Run(30);
        var drop = builder.Do(new PlayerAction(PlayerActionKind.Drop, Hand.Right, Material.Soil, 1, 1500, 1000, 1000, 0)).Body;
        plot.Rig.Run(270);

        Assert.InRange(Height(), 3.4, 3.8);

        builder.Do(PlayerActionKind.DismantlePiece, Plot.PieceAt("floor", 0, 1, 0).Id);
        plot.Rig.Run(180);

        Assert.InRange(Height(), 0.4, 0.8);

        double Height() => HeightOf(plot.Rig.Entities.Single(one => one.Body.Id.Value == drop).Body.Place);
    }

    [Fact]
    public void A_build_that_knows_no_pieces_keeps_them_and_keeps_them_solid()
    {
        var grid = Town.GridAt(GameRig.Planet, 30, 30);
        var rig = new GameRig(new GameDefinition(new InlineGame(_ => { })), chunks: Town.Rows(Town.Base(grid)));
        var floor = grid.Out(new(0, 0, 0)).ToWorld();
        var player = rig.Join(GameRig.Beside(30, 30));

        player.Put(floor.Offset(0, 500, 0));
        rig.Run(ProtocolLimits.TickRate);

        Assert.InRange(player.Place.DistanceMetres(floor), 0, 0.05);
    }

    [Fact]
    public void A_server_that_has_pieces_before_it_activates_the_game_knows_their_kinds_afterwards()
    {
        var piece = Town.Base(Town.GridAt(GameRig.Planet, 30, 30)).First();
        var (server, row) = (new Plot().Rig.Replica, Town.Rows([piece])[0]);
        server.Terrain.TryTake(row.Chunk, row.Stamp, isChange: false, row.Delta);
        server.Plant(0);

        server.ActivateGame();

        Assert.Equal("floor", server.Solids.Scenery!.KindOf(piece).Name);
    }

    [Fact]
    public void A_client_that_names_the_game_must_read_scenery_and_one_without_a_game_gets_plain_terrain()
    {
        var plot = new Plot();
        var builder = plot.BuildRoom();
        plot.Rig.OffersScenery = false;
        var old = plot.Join(8, 8);
        plot.Rig.Run(4 * ProtocolLimits.TickRate);

        Assert.Equal(DenyReason.Version, old.Denied);

        var plain = plot.Rig.Join(Plot.At(8, 8), showsGame: false);
        var deltas = new List<byte[]>();
        plain.Received = message => deltas.AddRange(GroundDelta.TryRead(message, out var delta) ? [delta.Delta.ToArray()] : []);
        var hello = new byte[PlanetHello.Size];
        new PlanetHello(plot.Rig.Owner.Context.Planet.Key).Write(hello);
        plot.Rig.Owner.ClientMessage(plain.Connection, hello);
        plot.Rig.Run(30);
        plot.Rig.Owner.ClientMessage(plain.Connection, [(byte)MessageKind.GroundHeld, 0]);
        plot.Rig.Run(60);

        Assert.True(plain.IsWelcomed);
        Assert.Empty(deltas);

        Assert.Equal(ActionRefusal.None, plain.Do(PlayerActionKind.Dig, place: Plot.At(10, 10), size: 16).Refusal);
        builder.Do(PlayerActionKind.StrikePiece, Plot.PieceAt("floor", 0, 1, 0).Id);
        plot.Rig.Run(60);

        Assert.Contains(deltas, delta => delta.Length > 100);
        Assert.All(deltas, delta => Assert.Equal(1, delta[0]));
    }

    private static double HeightOf(WorldPosition place) => place.MetresFromCentre - GameRig.Planet.RadiusMetres;
}
