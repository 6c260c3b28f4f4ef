using CsCheck;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World.Meshing;
using PlanetarySurvival.World.Terrain;

namespace PlanetarySurvival.World.Tests.Meshing;

/// <summary>Bounds and batches give the bits of single voxels, with vectors and without.</summary>
public class CubeSamplerTests
{
    private const int Edge = VoxelBlock.Edge;

    private static readonly Gen<Place> Places =
        from seed in Gen.ULong
        from radius in Gen.OneOf(Gen.Int[1000, 3000], Gen.Int[3000, 200_000], Gen.Const(1_000_000))
        from x in Gen.Int[-1000, 1000]
        from y in Gen.OneOf(Gen.Int[-1000, 1000], Gen.Const(10_000))
        from z in Gen.Int[-1000, 1000]
        from level in Gen.Int[0, ChunkMesher.LevelMax]
        from depthMetres in Gen.OneOf(Gen.Const(0), Gen.Int[0, 200])
        select new Place(seed, radius, new WorldPosition(x, y, z), level, depthMetres);

    [Fact]
    [Trait("Tier", "2")]
    public void A_cube_has_the_densities_and_crossings_of_single_voxels() => Places.Sample(AssertCube, iter: Soak.Or(30, 2000));

    [Theory]
    [InlineData(0)]
    [InlineData(3)]
    [InlineData(ChunkMesher.LevelMax)]
    public void So_has_a_cube_at_the_planets_centre(int level) => AssertCube(new Place(5, 1000, new WorldPosition(1, 1, 1), level, 1000));

    [Fact]
    public void Noise_in_a_list_has_the_bits_of_single_voxels() =>
        Gen.Select(Gen.ULong, Gen.Int[3, 20], Gen.Int[-1 << 25, 1 << 25].Array[3], Gen.Int[0, 10]).Sample((seed, cellShift, at, level) =>
        {
            var layer = new NoiseLayer(seed, cellShift, 4.2f);
            var voxels = new VoxelList();
            voxels.Begin((at[0], at[1], at[2]));
            var expected = new int[VoxelList.Capacity];
            for (var i = 0; i < expected.Length; i++)
            {
                voxels.Add(i % 7 << level, i / 7 % 9 << level, i / 63 << level, i);
                var value = layer.At(at[0] + (i % 7 << level), at[1] + (i / 7 % 9 << level), at[2] + (i / 63 << level));
                expected[i] = BitConverter.SingleToInt32Bits(value);
            }

            var values = new float[VoxelList.PaddedCapacity];
            layer.At<Lanes1>(voxels, ref values[0]);
            Assert.Equal(expected, values[..expected.Length].Select(BitConverter.SingleToInt32Bits));
            Array.Clear(values);
            layer.At<Lanes4>(voxels, ref values[0]);
            Assert.Equal(expected, values[..expected.Length].Select(BitConverter.SingleToInt32Bits));
        });

    [Fact]
    public void A_cube_without_caves_has_only_more_rock()
    {
        var planet = new Planet(20261123, 8000);
        var sampler = CubeSampler.Create();
        var hollow = new sbyte[Edge * Edge * Edge];
        var solid = new sbyte[hollow.Length];
        var origin = (X: 5600, Y: 6900, Z: -4800);

        sampler.Sample(planet, origin, level: 4, hasCaves: true, hollow);
        sampler.Sample(planet, origin, level: 4, hasCaves: false, solid);

        Assert.DoesNotContain(hollow.Zip(solid), pair => pair.First > pair.Second);
        Assert.Contains(hollow.Zip(solid), pair => pair is { First: < 0, Second: VoxelDensity.Max });
        Assert.Contains(VoxelDensity.Min, solid);
    }

    private static void AssertCube(Place place)
    {
        var planet = new Planet(place.Seed, place.RadiusMetres);
        var surface = planet.SurfaceRoughly(place.Towards);
        var down = surface.RelativeTo(default) * (float)(-place.DepthMetres / surface.MetresFromCentre);
        var chunk = ChunkId.At(WorldPosition.From(surface, down));
        var level = place.Level;
        var origin = (X: First(chunk.X), Y: First(chunk.Y), Z: First(chunk.Z));
        var expected = Enumerable.Range(0, Edge * Edge * Edge).Select(index => DensityOf(planet, Voxel(index))).ToArray();
        foreach (var sampler in new CubeSampler[] { new CubeSampler<Lanes1>(), new CubeSampler<Lanes4>(), new CubeSampler<Lanes8>() })
        {
            var density = new sbyte[expected.Length];
            sampler.Sample(planet, origin, level, hasCaves: true, density);
            Assert.Equal(expected.Length, expected.AsSpan().CommonPrefixLength(density));
            for (var axis = 0; axis < 3 && level > 0; axis++)
            {
                var stride = axis == 0 ? 1 : axis == 1 ? Edge : Edge * Edge;
                var crossed = Enumerable.Range(0, density.Length)
                    .Where(index => index / stride % Edge < Edge - 1 && density[index] > 0 != density[index + stride] > 0);
                foreach (var index in crossed)
                    Assert.Equal(Crossing(planet, Voxel(index), axis, level), sampler.Crossing(index, axis));
            }
        }

        int First(int chunks) => (chunks >> level) * ChunkId.EdgeVoxels - 1 << level;

        int[] Voxel(int index) =>
            [origin.X + (index % Edge << level), origin.Y + (index / Edge % Edge << level), origin.Z + (index / Edge / Edge << level)];
    }

    private static (int Units, Material Material) Crossing(Planet planet, int[] start, int axis, int level)
    {
        var low = 0;
        var high = 1 << level;
        var isRockLow = At(low) > 0;
        while (high - low > 1)
        {
            var middle = (low + high) / 2;
            if (At(middle) > 0 == isRockLow)
                low = middle;
            else
                high = middle;
        }

        var rock = Along(isRockLow ? low : high);
        var share = (low + At(low) / (double)(At(low) - At(high))) / (1 << level);
        return (Math.Clamp((int)(share * 800 + 0.5), 3, 797), planet.MaterialOfVoxel(rock[0], rock[1], rock[2]));

        int At(int steps) => DensityOf(planet, Along(steps));

        int[] Along(int steps) =>
            [start[0] + (axis == 0 ? steps : 0), start[1] + (axis == 1 ? steps : 0), start[2] + (axis == 2 ? steps : 0)];
    }

    private static sbyte DensityOf(Planet planet, int[] voxel) => planet.DensityOfVoxel(voxel[0], voxel[1], voxel[2]);

    private sealed record Place(ulong Seed, int RadiusMetres, WorldPosition Towards, int Level, int DepthMetres);
}
