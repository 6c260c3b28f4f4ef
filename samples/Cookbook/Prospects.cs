using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Samples.Cookbook;

[Component(19, Seen.Nearby)]
public record struct Vein(Material Ore, int Units);

[Component(20, Seen.Nearby)]
public record struct Merchant(uint Price);

/// <summary>
/// Fills the planet with ore nodes, a trader at each spawn point, and a ruin now and then. A region has about 1,000 cells, and population
/// may use 512 of its places for entities, so most cells get nothing.
/// </summary>
public static class Prospects
{
    public const string Node = "ore node";

    public static void Define(GameBuilder game)
    {
        game.Static(9, Node, BodyShape.Sphere(0.6f)).With<Vein>();
        game.Static(10, "trader", BodyShape.Box(0.4f, 0.9f, 0.4f)).With<Merchant>();
        game.OnFirstVisit(2, Populate);
    }

    private static void Populate(GameContext c, Cell cell)
    {
        if (cell.HasSpawnPoint && c.GroundAt(cell.Centre) is { } square)
            c.Spawn("trader", square.Place, new Merchant(Price: 3));

        // The same numbers on every server, so a world of the same seed has the same nodes.
        var place = cell.At(c.Random(100) / 100.0, c.Random(100) / 100.0);
        var luck = c.Random(100);
        if (luck >= 40 || c.GroundAt(place) is not { WaterDepthMetres: 0 } ground)
            return;

        if (luck < 2)
            c.Build(Upkeep.Wall, ground.Place, degrees: c.Random(360), owner: default);
        else
            c.Spawn(Node, ground.Place, new Vein(OreIn(ground), 100 + (int)ground.HeightMetres));
    }

    private static Material OreIn(Ground ground) => ground.Material == Material.Soil ? Material.Copper : Material.Iron;
}
