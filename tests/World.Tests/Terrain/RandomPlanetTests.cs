using CsCheck;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World.Meshing;
using PlanetarySurvival.World.Terrain;

namespace PlanetarySurvival.World.Tests.Terrain;

/// <summary>On planets of random formulas, bounds are sound, and every way to a voxel gives what the formulas say as written.</summary>
public class RandomPlanetTests
{
    [Fact]
    public void Every_step_stays_within_its_bounds() => ForRandomPlanets(Soak.Or(300, 20_000), (planet, random) =>
    {
        var (tape, bounds) = (planet.Voxels.Tape, new BoxBounds());
        var edge = random.Next(3) == 0 ? random.Next(1, 3000) : 1 << random.Next(7);
        var chunk = random.Next(10) == 0 ? new ChunkId(-1, -1, -1) : NearSurface(planet, random);
        var across = random.Next(2) == 0 ? 1 : BoxBounds.Across;
        bounds.Find(tape, (32 * chunk.X - edge, 32 * chunk.Y - edge, 32 * chunk.Z - edge), edge, across, Output.FirstField + 7);
        for (var i = 0; i < 100; i++)
        {
            var box = random.Next(across * across * across);
            var (x, y, z) = bounds.OriginOf(box);
            var values = PlainValues(planet, x + Step(), y + Step(), z + Step());
            for (var output = Output.Height; output <= Output.FirstField + 7; output++)
                Assert.InRange(values[(int)output], bounds.Low(tape[output], box), bounds.High(tape[output], box));
        }

        int Step() => random.Next(3) == 0 ? random.Next(2) * edge : random.Next(edge + 1);
    });

    [Fact]
    public void All_widths_and_single_voxels_give_the_same_chunk() => ForRandomPlanets(Soak.Or(60, 5_000), (planet, random) =>
    {
        var chunk = NearSurface(planet, random);
        var (density, material) = Generate(planet, chunk, lanes: 1);
        foreach (var lanes in (int[])[4, 8, 16])
        {
            var wide = Generate(planet, chunk, lanes);
            Assert.True(density.SequenceEqual(wide.Density) && material.SequenceEqual(wide.Material), $"{lanes} lanes differ.");
        }

        if (planet.Classify(chunk) is not ChunkKind.Mixed and var kind)
            Assert.Equal(-1, density.AsSpan().IndexOfAnyExcept(kind == ChunkKind.Air ? VoxelDensity.Min : VoxelDensity.Max));
        for (var i = random.Next(97); i < ChunkId.Voxels; i += 97)
        {
            var (x, y, z) = (32 * chunk.X + (i & 31), 32 * chunk.Y + (i >> 5 & 31), 32 * chunk.Z + (i >> 10));
            var values = PlainValues(planet, x, y, z);
            var expected = (Rounded(values[(int)Output.Density]), (Material)values[(int)Output.Material]);
            Assert.Equal(expected, (density[i], (Material)material[i]));
            Assert.Equal(expected, (planet.DensityOfVoxel(x, y, z), planet.MaterialOfVoxel(x, y, z)));
            Assert.Equal(values[(int)Output.FirstField], planet.FieldAt("0", new WorldPosition(800L * x, 800L * y, 800L * z)));
        }
    });

    [Fact]
    public void A_cell_has_the_voxels_at_its_corners_also_beyond_its_chunk() => ForRandomPlanets(Soak.Or(60, 5_000), (planet, random) =>
    {
        var chunk = NearSurface(planet, random);
        for (var i = 0; i < 20; i++)
        {
            var (x, y, z) = (32 * chunk.X + Step(), 32 * chunk.Y + Step(), 32 * chunk.Z + Step());
            var expected = Enumerable.Range(0, 8).Select(corner => PlainValues(planet, x + corner % 2, y + corner / 2 % 2, z + corner / 4))
                .Select(values => (byte)Rounded(values[(int)Output.Density])).ToArray();
            Assert.Equal(expected, BitConverter.GetBytes(VoxelProbe.Mine.CellOf<Lanes4>(planet.Voxels.Tape, x, y, z)));
            Assert.Equal(expected, BitConverter.GetBytes(VoxelProbe.Mine.CellOf<Lanes8>(planet.Voxels.Tape, x, y, z)));
        }

        int Step() => random.Next(2) == 0 ? 31 : random.Next(32);
    });

    [Fact]
    public void A_distant_cube_has_the_same_voxels() => ForRandomPlanets(Soak.Or(30, 2_000), (planet, random) =>
    {
        const int edge = VoxelBlock.Edge;
        var (chunk, level) = (NearSurface(planet, random), random.Next(8));
        var origin = (X: 32 * chunk.X - (16 << level), Y: 32 * chunk.Y - (16 << level), Z: 32 * chunk.Z - (16 << level));
        var sampler = (CubeSampler[])[new CubeSampler<Lanes1>(), new CubeSampler<Lanes4>(), new CubeSampler<Lanes8>()];
        var density = new sbyte[edge * edge * edge];
        sampler[random.Next(3)].Sample(planet, origin, level, hasCaves: true, density);
        for (var i = random.Next(53); i < density.Length; i += 53)
        {
            var values = PlainValues(
                planet, origin.X + (i % edge << level), origin.Y + (i / edge % edge << level), origin.Z + (i / edge / edge << level));
            Assert.Equal(Rounded(values[(int)Output.Density]), density[i]);
        }
    });

    [Fact]
    public void The_surface_has_rock_below_it_and_none_above() => ForRandomPlanets(Soak.Or(60, 5_000), (planet, random) =>
    {
        var surface = planet.Surface(Direction(random));
        var solid = Enumerable.Range(0, 3000).Select(i => DensityAbove(0.01 + i * 0.1) > 0).ToArray();

        // An overhang that is thinner than a step may be missed.
        Assert.DoesNotContain(Enumerable.Range(3, solid.Length - 3), i => solid[i] && solid[i - 1] && solid[i - 2] && solid[i - 3]);
        Assert.True(Math.Abs(DensityAbove(0)) < 0.02 || surface.MetresFromCentre < planet.RadiusMetres / 2 + 1);

        float DensityAbove(double metres)
        {
            var factor = 1 + metres / surface.MetresFromCentre;
            return planet.Density(new((long)(surface.X * factor), (long)(surface.Y * factor), (long)(surface.Z * factor)), default);
        }
    });

    [Fact]
    public void A_plan_outlasts_a_look_at_a_planet_with_more_formulas()
    {
        var (small, large) = (new PlanetBuilder(8000), new PlanetBuilder(8000));
        large.Height += Formula.Noise(100, metres: 50);
        var (first, second) = (new Planet(1, small).Voxels.Tape, new Planet(1, large).Voxels.Tape);
        var probe = new VoxelProbe();
        var height = probe.ValueOf(first, Output.Height, 5000, 9000, 0);

        probe.MaterialOf(second, 0, 10_240, 0);

        Assert.Equal(height, probe.ValueOf(first, Output.Height, 5000, 9000, 0));
    }

    // Each planet goes through its bytes, as it does for a client.
    private static void ForRandomPlanets(int count, Action<Planet, Random> check) => Gen.Int.Sample(
        seed =>
        {
            var random = new Random(seed);
            var planet = new PlanetBuilder(random.GetItems([1000, 8000, 1_000_000], 1)[0]);
            var formulas = RandomFormulas(planet, random);
            planet.Height = (Any() * 20 + Formula.Noise(1, 50, 9)).Clamp(-250, 250);
            planet.Caves = random.Next(3) switch { 0 => null, 1 => planet.Caves, _ => Any() * 9 + Formula.Max(Formula.Depth - 60, 0) };
            planet.AddMaterial((Material)9, Any() > Any() & Formula.Depth < 9 | Any() < -1);
            for (var i = 0; i < 8; i++)
                planet.Fields[$"{i}"] = Any();
            check(Planet.Read((ulong)seed, DesignFormat.Write(PlanetDesign.Of(planet))), random);

            Formula Any() => formulas[random.Next(formulas.Count / 2, formulas.Count)];
        },
        iter: count);

    private static List<Formula> RandomFormulas(PlanetBuilder planet, Random random)
    {
        var (width, height) = (random.Next(2, 70), random.Next(2, 70));
        var map = new HeightMap(width, height, [.. Enumerable.Range(0, width * height).Select(_ => (ushort)random.Next(65536))]);
        List<Formula> all = [Noise(), Noise(), Noise(), Formula.AwayFromPoles(random.Next(500), random.Next(1, 900))];
        for (var i = 0; i < 40; i++)
        {
            all.Add(random.Next(24) switch
            {
                0 => Noise(),
                1 => (random.GetItems([Formula.X, Formula.Y, Formula.Z, Formula.Altitude], 1)[0] * (0.1 * random.NextDouble())).Wrap(),
                2 => (Shape.Capsule(planet.At(-60, 0), planet.At(50, 30, 20), 9) * 0.1).Clamp(-9, 9),
                3 => new Formula(Operation.Map, Any() * 9 + 20, Any() * -30) { Map = map } * 1e-4,
                4 or 5 => Any() + Any(),
                6 or 7 => Any() - Any(),
                8 or 9 => (Any() * Any()).Clamp(-50, 50),
                10 => all[^1].Clamp(-7, 7) is var one ? one * one : 0,
                11 => Any() / (Any().Abs() + 0.5),
                12 => Formula.Min(Any(), Any()),
                13 => Formula.Max(Any(), Any()),
                14 => Any().Clamp(Any(), Any()),
                15 => Formula.Where(Any() > Any(), Any(), Any()),
                16 => Formula.Mix(Any(), Any(), Any()),
                17 => Any().Abs(),
                18 => Any().Sqrt(),
                19 => Any().Smoothstep(random.NextDouble(), -random.NextDouble() - 0.01),
                20 => Any().Wrap().Abs(),
                21 => Number() - all[^1],
                22 => all[^1] * Number(),
                _ => all[^1] + Number(),
            });
        }

        return all;

        Formula Noise() => Formula.Noise(random.Next(), Math.Pow(2, random.Next(3, 13)), 6 * random.NextDouble() - 3);

        Formula Number() => random.Next(2) == 0 ? random.Next(-1, 2) : 4 * random.NextDouble() - 2;

        Formula Any() => random.Next(5) == 0 ? Number() : all[random.Next(all.Count)];
    }

    private static WorldPosition Direction(Random random) =>
        new(random.Next(-999, 999), random.Next(2) == 0 ? 100_000 : random.Next(-999, 999), random.Next(-999, 999));

    private static ChunkId NearSurface(Planet planet, Random random) =>
        ChunkId.At(planet.SurfaceRoughly(Direction(random))).Neighbour(random.Next(-1, 2), random.Next(-1, 2), random.Next(-1, 2));

    private static (sbyte[] Density, byte[] Material) Generate(Planet planet, ChunkId chunk, int lanes)
    {
        var (density, material) = (new sbyte[ChunkId.Voxels], new byte[ChunkId.Voxels]);
        planet.Voxels.Generate(lanes, chunk, density, material);
        return (density, material);
    }

    private static sbyte Rounded(float units) => (sbyte)(units + (units < 0 ? -0.5f : 0.5f));

    // The outputs by the design's nodes, one operation at a time.
    private static float[] PlainValues(Planet planet, int x, int y, int z)
    {
        var (nodes, frame, noises) = (planet.Design.Nodes, new ChunkFrame(planet.RadiusMetres, x, y, z), 0);
        var values = new float[nodes.Length];
        foreach (var (i, node) in nodes.Index())
        {
            var (a, b, c) = (values[Math.Max(node.A, 0)], values[Math.Max(node.B, 0)], values[Math.Max(node.C, 0)]);
            var (step, share) = (Math.Clamp(a, 0, 1), Math.Clamp(c, 0, 1));
            values[i] = node.Operation switch
            {
                Operation.Constant => (float)node.Parameters.First,
                Operation.X => x,
                Operation.Y => y,
                Operation.Z => z,
                Operation.Noise => planet.Voxels.Tape.Noises[noises++].At(x, y, z),
                Operation.AwayFromPoles => new PolarRamp(node.Parameters.First, node.Parameters.Second).At(x, z),
                Operation.Depth => a - frame.Height -
                    ChunkFrame.Outward<Lanes1>(new(frame.TermsOf(x, y, z)), new(frame.PerMiddleMetres)).Value,
                Operation.Abs => Math.Abs(a),
                Operation.Sqrt => MathF.Sqrt(Math.Max(a, 0)),
                Operation.Smoothstep => step * step * (3 - step * 2),
                Operation.Wrap => Math.Abs(a) < 4e6 ? a - MathF.Round(a) : 0,
                Operation.Add => a + b,
                Operation.Subtract => a - b,
                Operation.Multiply => a * b,
                Operation.Divide => a / b,
                Operation.Min => Math.Min(a, b),
                Operation.Max => Math.Max(a, b),
                Operation.Map => planet.Design.Maps[0].At(a, b),
                Operation.Clamp => Math.Min(Math.Max(a, b), c),
                Operation.Where => a > 0 ? b : c,
                Operation.Mix => a * (1 - share) + b * share,
                _ => throw new InvalidOperationException($"{node.Operation} is stored."),
            };
        }

        return Array.ConvertAll(planet.Design.Outputs, output => values[output]);
    }
}
