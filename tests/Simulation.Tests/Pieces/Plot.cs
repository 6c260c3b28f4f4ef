using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Tests.Rules;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Plants;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Tests.Pieces;

/// <summary>
/// A <see cref="GameRig"/> with the survival game's content on a level planet of soil, and a grid whose cells lie on both sides of the
/// borders at the pole. Places are metres from the pole, and from the ground.
/// </summary>
internal sealed class Plot
{
    public const double FloorMetres = 0.4;

    public Plot(Action<GameBuilder>? define = null, SimulationOptions? options = null, Func<GameDefinition, EntityRecord[]>? stored = null)
    {
        var game = Define(define);
        Rig = new GameRig(game, stored?.Invoke(game), options: options, populates: true);
    }

    public static GameContent Content => Town.Content;

    public static PieceGrid Grid { get; } = new(At(1, 1, FloorMetres), yaw: 0);

    public GameRig Rig { get; }

    public Scenery Scenery => Rig.Owner.Solids.Scenery!;

    public List<Piece> Pieces => Scenery.PiecesNear(DoubleVector.From(At(0, 0)), 120);

    /// <summary>The wood that players carry, that lies about and that is built.</summary>
    public long Wood => Rig.Units("wood") + Rig.Owner.Players.All.ToArray().Sum(player => player.Items[WoodItem]) +
        Pieces.Sum(piece => Scenery.KindOf(piece).Cost[WoodItem]);

    private static ItemId WoodItem => Content.ItemNamed("wood").Id;

    public static GameDefinition Define(Action<GameBuilder>? define) => new(new InlineGame(game =>
    {
        game.Content(Content).Planet(planet =>
        {
            planet.Height = 0;
            planet.Caves = null;
            planet.SeaLevel = null;
            planet.Material = Material.Soil;
        });
        define?.Invoke(game);
    }));

    public static WorldPosition At(double x, double z, double height = 0) =>
        (new DoubleVector(x, GameRig.Planet.RadiusMetres, z).NormalizedOr(default) * (GameRig.Planet.RadiusMetres + height)).ToWorld();

    public static Piece PieceAt(string kind, int x, int y, int z, int turn = 0) =>
        new(Grid, GridSpot.Of(x, y, z, Content.PieceNamed(kind).Slot, turn)!.Value, Content.PieceNamed(kind).Number);

    public RigPlayer Join(double x, double z, uint wood = 200) => Rig.Join(At(x, z, 0.1), items: [("wood", wood), ("brick", 20), ("soil", 1024)]);

    public ActionRefusal Place(RigPlayer player, string kind, int x, int y, int z, int turn = 0)
    {
        var piece = PieceAt(kind, x, y, z, turn);
        var target = PieceRules.TargetOf(piece, beginsGrid: Pieces.TrueForAll(other => other.Grid != Grid));
        return player.Do(PlayerActionKind.PlacePiece, target, Grid.Origin, piece.Kind).Refusal;
    }

    /// <summary>A player south of the first cell builds a room with a roof on it. The doorway faces the player.</summary>
    public RigPlayer BuildRoom()
    {
        var builder = Join(1, -2);
        Assert.Equal(ActionRefusal.None, Place(builder, "foundation", 0, 0, 0));
        Assert.Equal(ActionRefusal.None, Place(builder, "wall", 0, 0, 1));
        Assert.Equal(ActionRefusal.None, Place(builder, "wall", 0, 0, 0, turn: 1));
        Assert.Equal(ActionRefusal.None, Place(builder, "wall", 1, 0, 0, turn: 1));
        Assert.Equal(ActionRefusal.None, Place(builder, "doorway", 0, 0, 0));
        Assert.Equal(ActionRefusal.None, Place(builder, "floor", 0, 1, 0));
        return builder;
    }

    public ActionAnswer Build(RigPlayer player, string structure, WorldPosition place) =>
        player.Do(PlayerActionKind.Build, Content.Structures.Single(kind => kind.Name == structure).Item.Number, place);

    public Piece? Find(in Piece piece) => Scenery.FindPiece(piece.Id, piece.Middle, 0);

    /// <summary>Lets the plants grow, and returns the one that is nearest to a place.</summary>
    public Plant PlantNear(double x, double z)
    {
        Rig.Owner.Plant(Content.AllPlants);
        var plants = new List<Plant>();
        Scenery.Plants!.AddNear(DoubleVector.From(At(x, z)), 40, plants);
        return plants.MinBy(plant => plant.Foot.DistanceMetres(At(x, z)))!;
    }

    public static WorldPosition Beside(Plant plant, float x, float z = 0) =>
        (DoubleVector.From(plant.Foot) + new FloatVector(x, 0, z).ToDouble()).ToWorld();
}
