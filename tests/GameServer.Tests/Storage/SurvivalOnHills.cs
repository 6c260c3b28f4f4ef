using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Game;
using PlanetarySurvival.Samples;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Terrain;

namespace PlanetarySurvival.GameServer.Tests.Storage;

/// <summary>The game of the stored world of 2.0. It adds a planet, bases of clans, a blueprint and an entity that players hold.</summary>
internal sealed class SurvivalOnHills : IGame
{
    public const string Blueprint = "cabin.txt";

    private const int MapEdge = 65;

    public string Name => nameof(Survival);

    public void Define(GameBuilder game)
    {
        new SurvivalWithClans().Define(game);
        game.Planet(Declare);
        game.Players.With<Allegiance>();
        game.BuildsFor(c => c.Get<Allegiance>().Clan);
        game.Blueprint(Blueprint);
        game.Rigid(201, "lantern", BodyShape.Box(0.1f, 0.15f, 0.1f), kilograms: 1)
            .With<Flame>().With<SurvivalWithClans.Gifts>().ExpiresAfter(TimeSpan.FromDays(2)).CanBeHeld();
    }

    private static void Declare(PlanetBuilder planet)
    {
        var pixels = from y in Enumerable.Range(0, MapEdge)
                     from x in Enumerable.Range(0, MapEdge)
                     select (ushort)(3000 * Math.Abs(x % 16 - 8) + 2500 * Math.Abs(y % 12 - 6) + 200 * ((7 * x + 13 * y) % 11));
        planet.AddHeightMap(new HeightMap(MapEdge, MapEdge, [.. pixels]), planet.At(0, 0), widthMetres: 1024, blackMetres: 0, whiteMetres: 10);
        planet.AddMaterial(Material.Soil, Formula.Depth < 1);
        planet.Fields["warmth"] = Formula.Noise(100, 400);
        planet.SeaLevel = -20;
        planet.Gravity = 9;
    }

    [Component(201, Seen.BySelf)]
    public record struct Allegiance(EntityId Clan);

    [Component(202, Seen.Nearby)]
    public record struct Flame(int Oil, bool IsLit);
}
