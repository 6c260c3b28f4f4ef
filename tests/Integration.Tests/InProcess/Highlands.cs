using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Terrain;
using static PlanetarySurvival.World.Terrain.Formula;

namespace PlanetarySurvival.Integration.Tests.InProcess;

/// <summary>A game on a planet with three biomes, a height map of 2,048 pixels around the spawn, and the standard caves.</summary>
internal sealed class Highlands : IGame
{
    private const int MapEdge = 2048;

    public void Define(GameBuilder game)
    {
        game.Content(GameContent.Standard.Extend("""
            {
              "items": [{ "number": 8, "name": "slate", "grams": 250, "stack": 1024, "hardness": 8, "colour": "#56606e" }],
              "technologies": [{ "number": 40, "name": "quarrying", "taught": true }],
            }
            """));
        game.Planet(planet => Declare(planet, game.MaterialNamed("slate")));
        game.Players.With<Purse>();
        game.Named(1, "bank").With<Vault>();
        game.OnMessage<Pay, Purse>((c, pay, ref purse) =>
        {
            purse = new Purse(purse.Coins + pay.Coins, c.FieldAt("warmth", c.Self.Place));
            c.Teach("quarrying");
        });
        game.OnMessage<Transfer, Vault>((c, transfer, ref _) => c.Post(new PlayerId(transfer.Player), new Pay(transfer.Coins)));
    }

    private static void Declare(PlanetBuilder planet, Material slate)
    {
        var warmth = Noise(100, 1600) + Noise(101, 200, 0.1);
        var tundra = Noise(102, 800, 60).Abs() + Noise(103, 100, 7) + Noise(104, 12.5, 0.5);
        var dunes = 9 - Noise(105, 100, 14).Abs() + Noise(106, 25, 0.6);
        planet.Height = Mix(Mix(tundra, planet.Height, warmth.Smoothstep(-0.25, -0.1)), dunes, warmth.Smoothstep(0.1, 0.25));
        planet.AddHeightMap(Hills(), planet.At(0, 0), widthMetres: 4096, blackMetres: -150, whiteMetres: 150);
        planet.AddMaterial(Material.Sand, warmth > 0.2 & Depth < 5);
        planet.AddMaterial(Material.Ice, warmth < -0.2 & Depth < 2);
        planet.AddMaterial(slate, Shape.Column(planet.At(0, 0), 100) < 0 & Depth < 4);
        planet.Fields["warmth"] = warmth;
        planet.SeaLevel = null;
        planet.Gravity = 7;
    }

    // Midpoint displacement, which is as rough at every scale as eroded land is.
    private static HeightMap Hills()
    {
        var random = new Random(1);
        var heights = new int[MapEdge * MapEdge];
        for (var half = MapEdge / 8; half > 0; half /= 2)
        {
            for (var y = 0; y < MapEdge; y += half)
            {
                for (var x = 0; x < MapEdge; x += half)
                {
                    var (dx, dy) = (x & half, y & half);
                    var around = At(x - dx, y - dy) + At(x + dx, y - dy) + At(x - dx, y + dy) + At(x + dx, y + dy);
                    heights[y * MapEdge + x] = around / 4 + (dx + dy > 0 ? random.Next(-50 * half, 50 * half + 1) : 0);
                }
            }
        }

        return new HeightMap(MapEdge, MapEdge, Array.ConvertAll(heights, height => (ushort)Math.Clamp(32768 + height, 0, 65535)));

        int At(int x, int y) => heights[y % MapEdge * MapEdge + x % MapEdge];
    }

    [Component(1, Seen.BySelf)]
    public record struct Purse(int Coins, float Warmth);

    [Component(2, Seen.Never)]
    public record struct Vault(int Coins);

    [Message(1, MayExpire = true)]
    public record struct Pay(int Coins);

    [Message(2, MayExpire = true)]
    public record struct Transfer(ulong Player, int Coins);
}
