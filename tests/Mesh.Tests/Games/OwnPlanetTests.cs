using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Terrain;

namespace PlanetarySurvival.Mesh_Tests.Games;

[Trait("Tier", "2")]
public sealed class OwnPlanetTests
{
    // The simulator's own players dig and fill on the border. Its count of matter covers the game's material.
    [Fact]
    public void A_games_own_material_is_neither_lost_nor_doubled() => MeshSimulator.For<Saltpan>()
        .Sometimes("salt is dug", world => world.Units("salt") > 0)
        .Always("the ground is the game's", world => world.GroundAt(0, -300) is { HeightMetres: > 39 and < 41, WaterDepthMetres: 0 })
        .Run(seeds: Testing.Soak.Or(3, 200));

    private sealed class Saltpan : IGame
    {
        public void Define(GameBuilder game)
        {
            game.Content(GameContent.Standard.Extend("""{ "items": [{ "number": 15, "name": "salt", "grams": 250, "stack": 1024 }] }"""));
            game.Planet(planet =>
            {
                planet.Height = 40 + Formula.Noise(100, 25, 0.5);
                planet.Material = Formula.Where(Formula.Noise(101, 6.25) > 0, game.MaterialNamed("salt"), Material.Stone);
                planet.SeaLevel = null;
            });
        }
    }
}
