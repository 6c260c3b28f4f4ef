using System.Runtime.CompilerServices;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.World.Terrain;

/// <summary>
/// How far a chunk's voxels are from the planet's centre, to a few micrometres in single precision. With m the distance of the chunk's middle c and
/// d a voxel's place relative to it, |c + d| is m √(1 + 2 t/m), where t = (2 c·d + |d|²) / 2m is the sum of one term for each axis; the series of
/// the root to the fourth power leaves 0.05 mm at most in a chunk that is 400 m or more from the centre.
/// </summary>
internal readonly struct ChunkFrame
{
    private readonly double _x;
    private readonly double _y;
    private readonly double _z;
    private readonly double _perTwoMiddle;

    /// <summary>The frame of the chunk that a voxel is in.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ChunkFrame(int radiusMetres, int x, int y, int z)
    {
        (_x, _y, _z) = ((x & ~31) + 16, (y & ~31) + 16, (z & ~31) + 16);
        var middle = Math.Sqrt(_x * _x + _y * _y + _z * _z);
        var middleMetres = middle * ChunkId.VoxelMetres;
        _perTwoMiddle = 0.5 / middle;
        Height = (float)(middleMetres - radiusMetres);
        PerMiddleMetres = (float)(1 / middleMetres);
    }

    /// <summary>Metres of the chunk's middle over the mean surface.</summary>
    public float Height { get; }

    /// <summary>One by the distance of the middle.</summary>
    public float PerMiddleMetres { get; }

    /// <summary>The most by which <see cref="Height"/> plus <see cref="Outward"/> misses the altitude, this far from the centre.</summary>
    public static double ErrorMetres(double metres) => metres < 430 ? 100 : 0.001;

    /// <summary>Metres further from the planet's centre than the chunk's middle, from the sum of a voxel's terms.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static T Outward<T>(T terms, T perMiddleMetres)
        where T : struct, ILanes<T>
    {
        var q = terms * perMiddleMetres;
        return terms * (T.Of(1) + q * (T.Of(-0.5f) + q * (T.Of(0.5f) + q * T.Of(-0.625f))));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public float TermsOf(int x, int y, int z) => TermX(x & 31) + (TermY(y & 31) + TermZ(z & 31));

    /// <summary>The x axis's term of a voxel, from its number in the chunk.</summary>
    public float TermX(int i) => Term(_x, i - 16);

    /// <summary>The y axis's term of a voxel, from its number in the chunk.</summary>
    public float TermY(int j) => Term(_y, j - 16);

    /// <summary>The z axis's term of a voxel, from its number in the chunk.</summary>
    public float TermZ(int k) => Term(_z, k - 16);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private float Term(double middle, int voxels) => (float)((2 * middle * voxels + voxels * voxels) * _perTwoMiddle * ChunkId.VoxelMetres);
}
