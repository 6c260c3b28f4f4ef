namespace PlanetarySurvival.World.Terrain;

/// <summary>
/// Voxels that are evaluated together, as coordinates relative to an origin. Each has a tag, which tells its caller where the result
/// belongs. Neighbours in space should be neighbours in the list, because those in one cell of a noise layer share its gradients.
/// </summary>
internal sealed class VoxelList
{
    public const int Capacity = 512;

    /// <summary>The length of an array with a float for each voxel: the last vectors may reach beyond the last voxel.</summary>
    public const int PaddedCapacity = Capacity + 16;

    private const int AxisBits = 21;

    public int Count { get; private set; }

    public (int X, int Y, int Z) Origin { get; private set; }

    /// <summary>The relative coordinates, which floats hold exactly.</summary>
    public float[] X { get; } = new float[PaddedCapacity];

    public float[] Y { get; } = new float[PaddedCapacity];

    public float[] Z { get; } = new float[PaddedCapacity];

    /// <summary>The same coordinates by <see cref="Pack"/>.</summary>
    public ulong[] Packed { get; } = new ulong[Capacity];

    /// <summary>Scratch for <see cref="ChunkFrame.Outward"/>.</summary>
    public float[] Terms { get; } = new float[PaddedCapacity];

    public float[] PerMiddleMetres { get; } = new float[PaddedCapacity];

    public int[] Tags { get; } = new int[Capacity];

    /// <summary>Three numbers below 2²⁰ in one, so that a single addition adds along all axes.</summary>
    public static ulong Pack(int x, int y, int z) => (uint)x | (ulong)(uint)y << AxisBits | (ulong)(uint)z << 2 * AxisBits;

    public static (int X, int Y, int Z) Unpack(ulong packed)
    {
        const int mask = (1 << AxisBits) - 1;
        return ((int)packed & mask, (int)(packed >> AxisBits) & mask, (int)(packed >> 2 * AxisBits));
    }

    /// <summary>Empties the list.</summary>
    public void Begin((int X, int Y, int Z) origin)
    {
        Origin = origin;
        Count = 0;
    }

    /// <summary>Adds a voxel that is 0 to 2²⁰ - 1 voxels from the origin along each axis.</summary>
    public void Add(int x, int y, int z, int tag)
    {
        var i = Count++;
        Packed[i] = Pack(x, y, z);
        X[i] = x;
        Y[i] = y;
        Z[i] = z;
        Tags[i] = tag;
    }
}
