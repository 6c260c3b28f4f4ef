using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Simulation.Tests.Pieces;

public sealed class PieceRuleTests
{
    [Fact]
    public void An_order_damages_mends_and_destroys_each_piece_once_in_all_regions()
    {
        var plot = WithAction(c => c.DamagePieces(Plot.At(0, 0), 30, 100, by: default), c => c.MendPieces(Plot.At(0, 0), 30, 30, default));
        var builder = plot.BuildRoom();

        Order(plot, builder, first: true);
        Order(plot, builder, first: false);
        Assert.All(plot.Pieces, piece => Assert.Equal(70, piece.Damage));

        for (var blast = 0; blast < 3; blast++)
            Order(plot, builder, first: true);

        Assert.Equal(370, Assert.Single(plot.Pieces).Damage);
        Assert.Equal(19, plot.Rig.Units("wood"));
        Assert.Equal(200, plot.Wood);
    }

    [Fact]
    public void An_order_can_name_one_piece_or_one_builder_and_a_rule_can_refuse_it_for_each()
    {
        var wall = Plot.PieceAt("wall", 0, 0, 1);
        var plot = WithAction(
            c => c.RemovePieces(wall.Centre, 0, by: default),
            c =>
            {
                c.RemovePieces(c.Self.Place, 20, by: default, builder: new PlayerId(99));
                c.DamagePieces(c.Self.Place, 20, 5, by: default, builder: new PlayerId(c.Self.Id.Value));
            },
            game => game.BeforeAction((c, action) =>
            {
                if (action is { IsByRule: true, Kind: PlayerActionKind.Strike, Structure: not "doorway", Piece: not null })
                    c.Refuse(ActionRefusal.NotOwner);
            }));
        var builder = plot.BuildRoom();

        Order(plot, builder, first: true);
        Order(plot, builder, first: false);

        Assert.Null(plot.Find(wall));
        Assert.Equal([0, 0, 0, 0, 5], plot.Pieces.Select(piece => (int)piece.Damage).Order());
        Assert.Equal(196, plot.Wood);
    }

    [Fact]
    public void Rules_find_pieces_by_distance_and_by_rays_and_cannot_see_through_them()
    {
        var plot = WithAction(
            c =>
            {
                var near = c.PiecesNear(Plot.At(1, 3, 2), 3);
                var hit = c.Raycast(new GameRay(Plot.At(2.5, -5, 1.5), Vector3.UnitZ), 20)!.Value;
                c.Log($"{near.Length} {NameOf(c, near[0])} {NameOf(c, hit.Piece!.Value)} {hit.Metres:0.0} {c.Sees(c.NearestPlayer(20)!.Value)}");
            },
            _ => { });
        var builder = plot.BuildRoom();
        plot.Join(1, 6);

        Order(plot, builder, first: true);

        Assert.Equal(["5 wall doorway 3.9 False"], plot.Rig.Lines);

        static string NameOf(GameContext c, Piece piece) => c.Content.FindPiece(piece.Kind)!.Name;
    }

    [Fact]
    public void A_blueprint_is_placed_once_around_what_stands_there_and_plants_give_way()
    {
        var place = Plot.At(0, 0);
        var plot = WithAction(c => c.Place("hut.txt", place, 0, owner: default), _ => { }, game => game.Blueprint("hut.txt"));
        var plant = plot.PlantNear(0, 0);
        place = Plot.Beside(plant, 0.5f).Offset(0, 400, 0);
        var player = plot.Rig.Join(Plot.Beside(plant, -15), items: ("soil", 1024));
        Assert.Equal(ActionRefusal.None, plot.Build(player, "storage", Plot.Beside(plant, -11.5f)).Refusal);

        Order(plot, player, first: true);
        Order(plot, player, first: true);
        plot.Rig.RunUntil(() => plot.Scenery.FindPlant(plant.Id) is null);

        Assert.Equal(6, plot.Scenery.PiecesNear(DoubleVector.From(place), 30).Count);
        Assert.All(plot.Pieces, piece => Assert.True(piece.Builder.IsNone));
        Assert.Empty(plot.Rig.Failures);
    }

    [Fact]
    public void Population_keeps_away_from_a_players_pieces()
    {
        var isOn = false;
        var plot = new Plot(game => game.Blueprint("hut.txt").OnFirstVisit(1, (c, cell) =>
        {
            if (!isOn)
                c.Refuse(ActionRefusal.TooSoon);
            else if (cell.Centre.DistanceMetres(Plot.At(0, 0)) < 100)
                c.Place("hut.txt", cell.At(0.6, 0.6), 0, owner: default);
        }));
        plot.BuildRoom();
        isOn = true;
        plot.Rig.Run(5 * ProtocolLimits.TickRate);

        var town = plot.Pieces.FindAll(piece => piece.Builder.IsNone);
        Assert.NotEmpty(town);
        Assert.All(town, piece => Assert.True(piece.Centre.DistanceMetres(Plot.At(0, 0)) > 20));
    }

    private static Plot WithAction(Action<GameContext> first, Action<GameContext> second, Action<GameBuilder>? define = null) => new(game =>
    {
        game.OnAction<Command>((c, command) => (command.IsFirst ? first : second)(c));
        define?.Invoke(game);
    });

    private static void Order(Plot plot, RigPlayer player, bool first)
    {
        Assert.Equal(ActionRefusal.None, player.Perform(new Command(first)));
        plot.Rig.RunUntil(() => !plot.Rig.Messages.Any());
    }

    [Action(1)]
    private record struct Command(bool IsFirst);
}
