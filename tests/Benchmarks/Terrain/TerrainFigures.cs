using System.Diagnostics;
using System.Reflection;
using System.Runtime.Loader;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Meshing;
using PlanetarySurvival.World.Terrain;

namespace PlanetarySurvival.Benchmarks.Terrain;

/// <summary>The standard planet beside that of another checkout, in one process: its voxels, and what each way to them costs.</summary>
internal static class TerrainFigures
{
    private const int Rounds = 9;

    private static readonly (ulong Seed, int RadiusMetres)[] Planets = [(20261123, 8000), (41, 1000), (42, 63_000), (43, 1_000_000)];

    public static int Run(string checkout)
    {
        if (!Checkout.HasBuilt(checkout, ["GameServer"]))
            return 1;

        var other = new Libraries(Path.GetDirectoryName(Checkout.ProgramOf(checkout, "GameServer"))!)
            .LoadFromAssemblyPath(typeof(TerrainFigures).Assembly.Location).GetType(typeof(TerrainFigures).FullName!)!
            .GetMethod(nameof(Work), BindingFlags.NonPublic | BindingFlags.Static)!
            .CreateDelegate<Func<ulong, int, Dictionary<string, Func<long[], byte[], int>>>>();
        var differences = Planets.Sum(planet => Differences(other(planet.Seed, planet.RadiusMetres), planet.Seed, planet.RadiusMetres));

        var (seed, radius) = Planets[0];
        var (before, now) = (other(seed, radius), Work(seed, radius));
        var places = Places(new Planet(seed, radius), count: 300, spreadMetres: 0);
        Console.WriteLine($"{"µs for",-40}{"before",9}{"now",9}{"ratio",9}");
        var ratios = now.Keys.ToDictionary(name => name, name => Compare(name, before[name], now[name], places));
        return Figure.Print([
            new("voxels that differ", differences, Max: 0),
            new("CPU for a surface chunk, ratio (at most 1.15)", ratios["a surface chunk"], Max: 1.15),
            new("lines of World/Terrain, ratio (at most 1.2)", Lines(Testing.SourceRoot.Find()) / Lines(checkout), Max: 1.2),
        ]);
    }

    private static double Lines(string checkout) => Directory
        .GetFiles(Path.Combine(checkout, "libraries/PlanetarySurvival.World/Terrain"), "*.cs", SearchOption.AllDirectories)
        .Sum(file => File.ReadLines(file).Count());

    private static long[][] Places(Planet planet, int count, int spreadMetres)
    {
        var random = new Random(count);
        return [.. Enumerable.Range(0, count).Select(_ => Place())];

        long[] Place()
        {
            // A tenth lie near the north pole, where the gentle land ends.
            var north = random.Next(10) == 0 && spreadMetres > 0 ? planet.RadiusMetres : random.Next(-1000, 1000);
            var ground = planet.Surface(WorldPosition.FromMetres(random.Next(-1000, 1000), north, random.Next(-1000, 1000)));
            var factor = 1 + spreadMetres * Math.Pow(2 * random.NextDouble() - 1, 3) / ground.MetresFromCentre;
            return [(long)(ground.X * factor), (long)(ground.Y * factor), (long)(ground.Z * factor)];
        }
    }

    private static long Differences(Dictionary<string, Func<long[], byte[], int>> other, ulong seed, int radiusMetres)
    {
        var own = Work(seed, radiusMetres);
        var (before, now) = (new byte[2 * ChunkId.Voxels], new byte[2 * ChunkId.Voxels]);
        var (differences, voxels, mixedBefore, mixedNow) = (0L, 0L, 0, 0);
        foreach (var place in Places(new Planet(seed, radiusMetres), count: 4000, spreadMetres: 400))
        {
            other["a surface chunk"](place, before);
            own["a surface chunk"](place, now);
            differences += before.AsSpan().SequenceEqual(now) ? 0 : before.Zip(now).Count(pair => pair.First != pair.Second);
            voxels += ChunkId.Voxels;
            mixedBefore += other["classifying it"](place, before);
            mixedNow += own["classifying it"](place, now);
        }

        Console.WriteLine(
            $"radius {radiusMetres}: {differences} of {voxels} voxels differ; {mixedBefore} chunks were mixed, now {mixedNow}");
        return differences;
    }

    // The best of alternating rounds, because only other work on the machine makes a round slower.
    private static double Compare(string name, Func<long[], byte[], int> before, Func<long[], byte[], int> now, long[][] places)
    {
        var voxels = new byte[2 * ChunkId.Voxels];
        places = name.Contains("cube", StringComparison.Ordinal) ? places[..40] : places;
        var times = Enumerable.Range(0, Rounds).Select(_ => (Before: Time(before), Now: Time(now))).ToArray();
        var (best, bestNow) = (times.Min(time => time.Before), times.Min(time => time.Now));
        Console.WriteLine(FormattableString.Invariant($"{name,-40}{best,9:0.#}{bestNow,9:0.#}{bestNow / best,9:0.00}"));
        return bestNow / best;

        double Time(Func<long[], byte[], int> work)
        {
            var (watch, count) = (Stopwatch.StartNew(), 0);
            for (; watch.ElapsedMilliseconds < 100; count += places.Length)
                Array.ForEach(places, place => work(place, voxels));
            return watch.Elapsed.TotalMicroseconds / count;
        }
    }

    // It also runs with the other checkout's libraries, so only their public API of release 1.3 is used, and none of their types leaves.
    private static Dictionary<string, Func<long[], byte[], int>> Work(ulong seed, int radiusMetres)
    {
        var planet = new Planet(seed, radiusMetres);
        var (mesher, vertices, indices) = (new ChunkMesher(), new MeshVertex[ChunkMesher.VerticesMax], new int[ChunkMesher.IndicesMax]);
        return new()
        {
            ["a surface chunk"] = (place, voxels) =>
            {
                var density = System.Runtime.InteropServices.MemoryMarshal.Cast<byte, sbyte>(voxels.AsSpan());
                planet.Generate(ChunkId.At(At(place)), density, voxels.AsSpan(ChunkId.Voxels));
                return 0;
            },
            ["classifying it"] = (place, _) => planet.Classify(ChunkId.At(At(place))) == ChunkKind.Mixed ? 1 : 0,
            ["a cube of 50 m"] = (place, _) => Mesh(place, level: 1),
            ["a cube of 200 m"] = (place, _) => Mesh(place, level: 3),
            ["a cube of 1,600 m"] = (place, _) => Mesh(place, level: 6),
            ["eight voxels in a new place"] = (place, _) => (int)planet.Density(At(place), default),
            ["160 voxels there"] = (place, _) => Enumerable.Range(0, 20).Sum(i => (int)planet.Density(At(place), new(0.1f * i))),
            ["finding the surface"] = (place, _) => (int)planet.Surface(At(place)).X,
            ["finding it roughly"] = (place, _) => (int)planet.SurfaceRoughly(At(place)).X,
            ["creating the planet"] = (_, _) => new Planet(seed, radiusMetres).RadiusMetres,
        };

        static WorldPosition At(long[] place) => new(place[0], place[1], place[2]);

        int Mesh(long[] place, int level)
        {
            var chunk = ChunkId.At(At(place));
            mesher.TryMesh(planet, chunk.X >> level, chunk.Y >> level, chunk.Z >> level, level, vertices, indices, out var size);
            return size.Vertices;
        }
    }

    private sealed class Libraries(string folder) : AssemblyLoadContext
    {
        protected override Assembly? Load(AssemblyName name) => name.Name is "PlanetarySurvival.World" or "PlanetarySurvival.Contracts"
            ? LoadFromAssemblyPath(Path.Combine(folder, name.Name + ".dll"))
            : null;
    }
}
