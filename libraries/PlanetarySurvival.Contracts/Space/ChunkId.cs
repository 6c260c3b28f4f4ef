using System.Globalization;

namespace PlanetarySurvival.Contracts.Space;

/// <summary>
/// Identifies a chunk: a 25 m cube of 32³ voxels, spaced 0.78125 m (800 <see cref="WorldPosition"/> units) apart. Chunk (0,0,0) has its minimum corner at the
/// planet's centre, and every region edge is a whole number of chunks. Formatted as <c>x,y,z</c>.
/// </summary>
/// <remarks>
/// A <em>voxel</em> is a lattice point: voxel (i, j, k) lies at (800 i, 800 j, 800 k) units from the planet's centre and belongs to chunk (i >> 5, j >> 5, k >>
/// 5). A <em>cell</em> is the cube between eight voxels, identified by its minimum voxel. The id packs x, y, z into 64 bits (21 bits each, offset by 2^20), so
/// that ids sort by x, y, z. Bit 63 marks a valid id; the default value means no chunk.
/// </remarks>
public readonly record struct ChunkId : IComparable<ChunkId>
{
    /// <summary>The number of voxels along an edge.</summary>
    public const int EdgeVoxels = 32;

    /// <summary>The number of voxels in a chunk.</summary>
    public const int Voxels = EdgeVoxels * EdgeVoxels * EdgeVoxels;

    /// <summary>The right shift that converts a voxel coordinate to a chunk coordinate.</summary>
    public const int EdgeShift = 5;

    /// <summary>The edge length in metres.</summary>
    public const int EdgeMetres = 25;

    /// <summary>The distance between adjacent voxels in <see cref="WorldPosition"/> units.</summary>
    public const int VoxelUnits = EdgeMetres * WorldPosition.UnitsPerMetre / EdgeVoxels;

    /// <summary>The distance between adjacent voxels in metres.</summary>
    public const double VoxelMetres = EdgeMetres / (double)EdgeVoxels;

    /// <summary>Coordinates lie in [-<see cref="CoordinateLimit"/>, <see cref="CoordinateLimit"/>).</summary>
    public const int CoordinateLimit = 1 << 20;

    private const int CoordinateBits = 21;
    private const ulong CoordinateMask = (1UL << CoordinateBits) - 1;
    private const ulong Present = 1UL << 63;

    private ChunkId(ulong packed) => Packed = packed;

    /// <summary>Creates a chunk id. Throws <see cref="ArgumentOutOfRangeException"/> if a coordinate is out of range.</summary>
    public ChunkId(int x, int y, int z)
    {
        if (!InRange(x) || !InRange(y) || !InRange(z))
            throw new ArgumentOutOfRangeException(nameof(x), $"Chunk {x},{y},{z} is out of range: coordinates must lie in [-2^20, 2^20).");

        Packed = Present | (Pack(x) << (2 * CoordinateBits)) | (Pack(y) << CoordinateBits) | Pack(z);
    }

    /// <summary>The 64-bit form that is sent and stored; 0 means no chunk.</summary>
    public ulong Packed { get; }

    /// <summary>Whether this is the default value, which means no chunk.</summary>
    public bool IsNone => Packed == 0;

    /// <summary>The x coordinate in chunks.</summary>
    public int X => Unpack(Packed >> (2 * CoordinateBits));

    /// <summary>The y coordinate in chunks.</summary>
    public int Y => Unpack(Packed >> CoordinateBits);

    /// <summary>The z coordinate in chunks.</summary>
    public int Z => Unpack(Packed);

    /// <summary>The position of the chunk's minimum voxel.</summary>
    public WorldPosition Origin => new(X * EdgeUnits, Y * EdgeUnits, Z * EdgeUnits);

    private static long EdgeUnits => (long)EdgeVoxels * VoxelUnits;

    /// <summary>Returns the chunk that contains a voxel; <c>default</c> if it is out of range.</summary>
    public static ChunkId OfVoxel(int x, int y, int z)
    {
        (x, y, z) = (x >> EdgeShift, y >> EdgeShift, z >> EdgeShift);
        return InRange(x) && InRange(y) && InRange(z)
            ? new ChunkId(Present | (Pack(x) << (2 * CoordinateBits)) | (Pack(y) << CoordinateBits) | Pack(z))
            : default;
    }

    /// <summary>Returns the chunk that contains a position (lower faces inclusive); <c>default</c> if it is out of range.</summary>
    public static ChunkId At(WorldPosition place)
    {
        var (x, y, z) = (Floor(place.X), Floor(place.Y), Floor(place.Z));
        return InRange(x) && InRange(y) && InRange(z) ? new ChunkId((int)x, (int)y, (int)z) : default;

        static long Floor(long units) => units >= 0 ? units / EdgeUnits : (units - EdgeUnits + 1) / EdgeUnits;
    }

    /// <summary>Unpacks the 64-bit form. Returns false if it is not a valid chunk id.</summary>
    public static bool TryUnpack(ulong packed, out ChunkId chunk)
    {
        var isReal = (packed & Present) != 0;
        chunk = isReal ? new ChunkId(packed) : default;
        return isReal;
    }

    /// <summary>Returns the chunk at an offset in chunks; <c>default</c> if it is out of range.</summary>
    public ChunkId Neighbour(int dx, int dy, int dz)
    {
        var (x, y, z) = ((long)X + dx, (long)Y + dy, (long)Z + dz);
        return InRange(x) && InRange(y) && InRange(z) ? new ChunkId((int)x, (int)y, (int)z) : default;
    }

    /// <summary>Returns the region of the given level that contains the chunk.</summary>
    public RegionId Region(int level = 0) => RegionId.At(Origin, level);

    /// <summary>Orders by x, then y, then z.</summary>
    public int CompareTo(ChunkId other) => Packed.CompareTo(other.Packed);

    /// <summary>Formats the id as <c>x,y,z</c>, or <c>none</c>.</summary>
    public override string ToString() => IsNone ? "none" : string.Create(CultureInfo.InvariantCulture, $"{X},{Y},{Z}");

    private static bool InRange(long coordinate) => coordinate is >= -CoordinateLimit and < CoordinateLimit;

    private static ulong Pack(int coordinate) => (ulong)(coordinate + CoordinateLimit);

    private static int Unpack(ulong bits) => (int)(bits & CoordinateMask) - CoordinateLimit;
}
