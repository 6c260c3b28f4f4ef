using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace PlanetarySurvival.World.Terrain;

/// <summary>
/// One layer of Perlin's gradient noise (quintic fade, twelve edge gradients; Ken Perlin, "Improving Noise", 2002), laid on the lattice of the
/// voxels: the edge of a cell is a power of two of them, so that a voxel's cell is an exact integer and its place in the cell an exact float, 1000
/// km from the centre as at it.
/// </summary>
internal sealed class NoiseLayer
{
    /// <summary>
    /// No value is further from 0 (times the amplitude): the largest sum over the eight corners of weight times slope, each corner's
    /// gradient at its worst, is 1.0362.
    /// </summary>
    public const float ValueMax = 1.0375f;

    /// <summary>No second derivative along an axis is larger, a square of a cell; found like <see cref="ValueMax"/>: 12.015.</summary>
    public const float CurvatureMax = 12.1f;

    /// <summary>The least and the greatest <see cref="CellShift"/>.</summary>
    public const int ShiftMin = 3, ShiftMax = 20;

    private const ulong FactorX = 0x9E3779B97F4A7C15;
    private const ulong FactorY = 0xC2B2AE3D27D4EB4F;
    private const ulong FactorZ = 0x165667B19E3779F9;
    private const ulong FactorMix = 0xD6E8FEB86659FD93;

    // The twelve edges of a cube, four of them twice, so that four bits of a hash choose one. Each has its x, y and z.
    private readonly float[] _gradients = new float[16 * 4];
    private readonly ulong _seed;

    /// <summary>A layer. Its lattice is moved by a number of voxels, lest all layers be 0 at the same places.</summary>
    /// <param name="seed">Of this layer alone.</param>
    /// <param name="cellShift">The edge of a cell is 2 to this power, in voxels.</param>
    /// <param name="amplitude">The factor of the values.</param>
    public NoiseLayer(ulong seed, int cellShift, float amplitude)
    {
        _seed = Mix(seed);
        CellShift = cellShift;
        Magnitude = Math.Abs(amplitude) * ValueMax;
        InverseEdge = 1.0f / (1 << cellShift);
        SetGradients(axis: 0, [1, -1, 1, -1, 1, -1, 1, -1, 0, 0, 0, 0, 1, 0, -1, 0]);
        SetGradients(axis: 1, [1, 1, -1, -1, 0, 0, 0, 0, 1, -1, 1, -1, 1, -1, 1, -1]);
        SetGradients(axis: 2, [0, 0, 0, 0, 1, 1, -1, -1, 1, 1, -1, -1, 0, 1, 0, -1]);

        // Whole chunks for a cell that is larger than one, so that a chunk lies in one cell; half a cell for the others.
        var bits = Mix(_seed);
        Offset = (Shift((int)bits), Shift((int)(bits >> 20)), Shift((int)(bits >> 40)));

        void SetGradients(int axis, float[] edges)
        {
            for (var i = 0; i < edges.Length; i++)
                _gradients[4 * i + axis] = edges[i] * amplitude;
        }

        int Shift(int random) => cellShift > 5 ? (random & ((1 << (cellShift - 5)) - 1)) << 5 : 1 << (cellShift - 1);
    }

    /// <summary>The edge of a cell is 2 to this power, in voxels.</summary>
    public int CellShift { get; }

    /// <summary>No value is further from 0.</summary>
    public float Magnitude { get; }

    /// <summary>Cells in a voxel: a power of two.</summary>
    public float InverseEdge { get; }

    /// <summary>Voxels that the lattice is moved by.</summary>
    public (int X, int Y, int Z) Offset { get; }

    /// <summary>The gradient at a corner of the lattice, times the amplitude.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public (float X, float Y, float Z) Gradient(int cellX, int cellY, int cellZ)
    {
        ref var gradient = ref GradientOf(ref _gradients[0], Hash(cellX, cellY, cellZ));
        return (gradient, Unsafe.Add(ref gradient, 1), Unsafe.Add(ref gradient, 2));
    }

    /// <summary>In a box with an edge of so many voxels, no value is further from the trilinear interpolation of the corners.</summary>
    public float InterpolationError(int edgeVoxels)
    {
        var edge = edgeVoxels * InverseEdge;
        const float rounding = 1e-5f;
        return (3 * CurvatureMax / 8 * edge * edge + rounding) * (Magnitude / ValueMax);
    }

    /// <summary>The value at each voxel of a list, by the operations of <see cref="NoiseBlock"/> in their order.</summary>
    /// <param name="voxels">Where.</param>
    /// <param name="values">Has room for <see cref="VoxelList.PaddedCapacity"/> floats.</param>
    public void At<T>(VoxelList voxels, ref float values)
        where T : struct, ILanes<T>
    {
        var shift = CellShift;
        var mask = (1 << shift) - 1;
        var (x, y, z) = voxels.Origin;
        x += Offset.X;
        y += Offset.Y;
        z += Offset.Z;
        var firstHash = Hash(x >> shift, y >> shift, z >> shift);
        var inFirstCell = VoxelList.Pack(x & mask, y & mask, z & mask);
        var cellBits = ~VoxelList.Pack(mask, mask, mask);
        var packed = voxels.Packed.AsSpan(0, voxels.Count);
        for (int start = 0, end; start < packed.Length; start = end)
        {
            var cell = packed[start] + inFirstCell & cellBits;
            end = start + 1;
            while (end < packed.Length && (packed[end] + inFirstCell & cellBits) == cell)
                end++;

            var (cellX, cellY, cellZ) = VoxelList.Unpack(cell);
            var hash = firstHash + FactorX * (uint)(cellX >> shift) + FactorY * (uint)(cellY >> shift) + FactorZ * (uint)(cellZ >> shift);
            var origin = ((x & mask) - cellX, (y & mask) - cellY, (z & mask) - cellZ);

            // Few voxels share a cell of a fine layer, and wider vectors would stay empty.
            if (T.Count > 1 && end - start > Lanes4.Count)
                InCell<T>(voxels, start, end, hash, origin, ref values);
            else if (T.Count > 1 && end - start > 1)
                InCell<Lanes4>(voxels, start, end, hash, origin, ref values);
            else
                InCell<Lanes1>(voxels, start, end, hash, origin, ref values);
        }
    }

    /// <summary>Spreads the bits of a number (the finisher of SplitMix64).</summary>
    public static ulong Mix(ulong value)
    {
        value += FactorX;
        value = (value ^ (value >> 30)) * 0xBF58476D1CE4E5B9;
        value = (value ^ (value >> 27)) * 0x94D049BB133111EB;
        return value ^ (value >> 31);
    }

    // The list's origin is given relative to the cell. What the last vector writes beyond the end, the next cell's first overwrites.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private void InCell<T>(VoxelList voxels, int start, int end, ulong hash, (int X, int Y, int Z) origin, ref float values)
        where T : struct, ILanes<T>
    {
        ref var gradients = ref _gradients[0];
        ref var g000 = ref GradientOf(ref gradients, hash);
        ref var g100 = ref GradientOf(ref gradients, hash + FactorX);
        ref var g001 = ref GradientOf(ref gradients, hash + FactorZ);
        ref var g101 = ref GradientOf(ref gradients, hash + FactorZ + FactorX);
        ref var g010 = ref GradientOf(ref gradients, hash + FactorY);
        ref var g110 = ref GradientOf(ref gradients, hash + FactorY + FactorX);
        ref var g011 = ref GradientOf(ref gradients, hash + FactorY + FactorZ);
        ref var g111 = ref GradientOf(ref gradients, hash + FactorY + FactorZ + FactorX);
        var inverse = T.Of(InverseEdge);
        for (var i = start; i < end; i += T.Count)
        {
            var fx = (T.Load(ref MemoryMarshal.GetArrayDataReference(voxels.X), i) + T.Of(origin.X)) * inverse;
            var fz = (T.Load(ref MemoryMarshal.GetArrayDataReference(voxels.Z), i) + T.Of(origin.Z)) * inverse;
            var sx = NoiseText.Fade(fx);
            var sz = NoiseText.Fade(fz);
            var low = NoiseText.AlongZ(AlongX(ref g000, ref g100, fx, sx), AlongX(ref g001, ref g101, fx, sx), fz, sz);
            var high = NoiseText.AlongZ(AlongX(ref g010, ref g110, fx, sx), AlongX(ref g011, ref g111, fx, sx), fz, sz);
            var fy = (T.Load(ref MemoryMarshal.GetArrayDataReference(voxels.Y), i) + T.Of(origin.Y)) * inverse;
            T.Store(NoiseText.AlongY(low.Value, low.SlopeY, high.Value, high.SlopeY, fy, NoiseText.Fade(fy)), ref values, i);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static NoiseText.Three<T> AlongX<T>(ref float left, ref float right, T f, T s)
        where T : struct, ILanes<T> => NoiseText.AlongX<T>(
            new(T.Of(left), T.Of(Unsafe.Add(ref left, 1)), T.Of(Unsafe.Add(ref left, 2))),
            new(T.Of(right), T.Of(Unsafe.Add(ref right, 1)), T.Of(Unsafe.Add(ref right, 2))), f, s);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ulong Hash(int cellX, int cellY, int cellZ) => _seed + FactorX * (ulong)cellX + FactorY * (ulong)cellY + FactorZ * (ulong)cellZ;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ref float GradientOf(ref float gradients, ulong hash) =>
        ref Unsafe.Add(ref gradients, (nuint)((hash ^ (hash >> 32)) * FactorMix >> 60) * 4);
}
