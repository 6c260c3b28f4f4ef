using System.Numerics;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World;

namespace PlanetarySurvival.Client.Tests.Meshes;

/// <summary>Finds places of different kinds on a planet.</summary>
internal static class Landscapes
{
    /// <summary>The highest ground at a distance from the spawn point.</summary>
    public static WorldPosition Mountain(Planet planet, float metres) => Enumerable.Range(0, 90)
        .Select(i => float.DegreesToRadians(4 * i))
        .Select(angle => planet.Surface(WorldPosition.From(Spawn(planet), metres * new Vector3(MathF.Cos(angle), 0, MathF.Sin(angle)))))
        .MaxBy(place => place.MetresFromCentre);

    public static WorldPosition Spawn(Planet planet) => planet.Surface(WorldPosition.FromMetres(7, planet.RadiusMetres, 11));

    /// <summary>Endless rounds of a random place on the ground, a mountain, a coast, a cave and a place in the air.</summary>
    public static IEnumerable<WorldPosition> All(Planet planet)
    {
        var random = new Random(1);
        yield return Spawn(planet);
        while (true)
        {
            yield return Ground().First();
            yield return Ground().Take(30).MaxBy(place => place.MetresFromCentre);
            yield return Ground().First(place => Math.Abs(place.MetresFromCentre - planet.WaterMetres) < 2);
            yield return Ground().Select(place => Raised(place, -random.Next(8, 60))).First(place => planet.Density(place, default) < -1);
            yield return Raised(Ground().First(), random.Next(10, 200));
        }

        IEnumerable<WorldPosition> Ground()
        {
            while (true)
                yield return planet.Surface(new WorldPosition(random.Next(-999, 999), random.Next(-999, 999), random.Next(-999, 999)));
        }
    }

    private static WorldPosition Raised(WorldPosition place, float metres) =>
        WorldPosition.From(place, metres * Vector3.Normalize(place.RelativeTo(default)));
}
