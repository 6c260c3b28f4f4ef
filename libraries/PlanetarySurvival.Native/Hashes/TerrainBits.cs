using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Terrain;

namespace PlanetarySurvival.Native.Hashes;

/// <summary>
/// Hashes of the terrain of a few planets: whole chunks at, over and under the surface, voxels asked for alone, and the surface itself.
/// </summary>
internal static class TerrainBits
{
    private const int DirectionsOfAPlanet = 24;

    private static readonly (ulong Seed, int RadiusMetres)[] s_planets = [(20261123, 8000), (0, 1000), (ulong.MaxValue, 1_000_000), (7, 63_000)];

    public static void Print(TextWriter output)
    {
        foreach (var (seed, radius) in s_planets)
        {
            var planet = new Planet(seed, radius);
            output.WriteLine($"chunks {seed} {radius} {Chunks(planet)}");
            output.WriteLine($"voxels {seed} {radius} {Voxels(planet)}");
            output.WriteLine($"surface {seed} {radius} {Surfaces(planet)}");
        }

        var declared = Declared();
        output.WriteLine($"declared {declared.Fingerprint:x16} {Chunks(declared)}");
        output.WriteLine($"declared voxels {Voxels(declared)}");
    }

    // It has every operation, and the standard planet's formulas, so its fingerprint shows if a stored design would change.
    private static Planet Declared()
    {
        var planet = new PlanetBuilder(radiusMetres: 2000);
        var pixels = Enumerable.Range(0, 33 * 17).Select(i => (ushort)(i * i * 37)).ToArray();
        planet.AddHeightMap(new HeightMap(33, 17, pixels), planet.At(100, -50), widthMetres: 3500, blackMetres: -20, whiteMetres: 70);
        planet.Height += (Formula.X * 0.02).Wrap() * 3 + Formula.Noise(100, 200).Sqrt() / (Formula.Z.Abs() * 0.001 + 0.2);
        planet.AddRock(Shape.Sphere(planet.At(10, 10, 30), 12));
        planet.AddCave(Shape.Capsule(planet.At(-40, 0, 5), planet.At(40, 9, 40), 6));
        planet.AddMaterial((Material)15, Formula.Y < 0 | Shape.Box(planet.At(0, 0, 20), 9, 50, 20) < 0);
        return new Planet(seed: 5, planet);
    }

    private static string Chunks(Planet planet)
    {
        var hash = new Digest();
        var (density, material) = (new sbyte[ChunkId.Voxels], new byte[ChunkId.Voxels]);
        foreach (var chunk in ChunksOf(planet))
        {
            planet.Generate(chunk, density, material);
            hash.AddAll<sbyte>(density);
            hash.AddAll<byte>(material);
        }

        return hash.ToString();
    }

    private static string Voxels(Planet planet)
    {
        var hash = new Digest();
        foreach (var chunk in ChunksOf(planet))
        {
            for (var i = 0; i < ChunkId.EdgeVoxels; i++)
            {
                var (x, y, z) = ((chunk.X << 5) + i, (chunk.Y << 5) + ((i * 7) & 31), (chunk.Z << 5) + ((i * 13) & 31));
                hash.Add(planet.DensityOfVoxel(x, y, z));
                hash.Add(planet.MaterialOfVoxel(x, y, z));
            }
        }

        return hash.ToString();
    }

    private static string Surfaces(Planet planet)
    {
        var hash = new Digest();
        foreach (var direction in Directions())
        {
            var place = planet.Surface(direction);
            hash.Add(place);
            var origin = RegionId.At(place).Origin;
            hash.Add(planet.Density(origin, place.RelativeTo(origin) + new System.Numerics.Vector3(0.3f, -0.7f, 0.9f)));
        }

        for (ulong player = 1; player <= 50; player++)
            hash.Add(planet.SpawnPlace(new PlayerId(player)));
        return hash.ToString();
    }

    private static IEnumerable<ChunkId> ChunksOf(Planet planet)
    {
        yield return ChunkId.At(planet.SpawnPlace(new PlayerId(1)));
        foreach (var direction in Directions())
        {
            var chunk = ChunkId.At(planet.Surface(direction));
            yield return chunk;
            yield return chunk.Neighbour(0, chunk.Y < 0 ? -1 : 1, 0);
            yield return chunk.Neighbour(chunk.X < 0 ? 2 : -2, chunk.Y < 0 ? 2 : -2, chunk.Z < 0 ? 2 : -2);
        }
    }

    private static IEnumerable<WorldPosition> Directions()
    {
        // A linear congruential generator: the same numbers in every runtime.
        var state = 0x5EEDUL;
        for (var i = 0; i < DirectionsOfAPlanet; i++)
            yield return new WorldPosition(Next(), Next(), Next());

        long Next()
        {
            state = state * 6364136223846793005 + 1442695040888963407;
            return (long)(state >> 43) - (1 << 20);
        }
    }
}
