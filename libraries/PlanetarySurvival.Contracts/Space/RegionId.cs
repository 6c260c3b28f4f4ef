using System.Diagnostics.CodeAnalysis;
using System.Globalization;

namespace PlanetarySurvival.Contracts.Space;

/// <summary>
/// Identifies a region: a cubic octree cell with 2000 m edges at level 0, 1000 m at level 1 and 500 m at level 2. Formatted as <c>level:x,y,z</c>, for example
/// <c>0:12,-3,4</c>. Cell (0,0,0) has its minimum corner at the planet's centre.
/// </summary>
/// <remarks>
/// Packed into 64 bits: level (2 bits, from bit 60), then x, y, z (20 bits each, offset by 2^19), so that ids sort by level, x, y, z. Bit 62 marks a valid id;
/// the default value means no region.
/// </remarks>
public readonly record struct RegionId : IComparable<RegionId>
{
    /// <summary>The deepest level, with 500 m edges.</summary>
    public const int LevelMax = 2;

    /// <summary>The edge length of a level 0 region in metres.</summary>
    public const int EdgeMetresMax = 2000;

    /// <summary>The width in metres of the zone on each side of a region boundary in which entities are replicated to the neighbour.</summary>
    public const int BorderZoneMetres = 100;

    /// <summary>
    /// Level 2 coordinates lie in [-<see cref="CoordinateLimit"/>, <see cref="CoordinateLimit"/>), level 1 coordinates in half that range and level 0
    /// coordinates in a quarter. All levels therefore cover the same cube, and a region's eight children are always in range.
    /// </summary>
    public const int CoordinateLimit = 1 << 19;

    private const int LevelShift = 60;
    private const int CoordinateBits = 20;
    private const ulong CoordinateMask = (1UL << CoordinateBits) - 1;

    // Bit 62 marks a real region, so that the default value is none of them.
    private const ulong Present = 1UL << 62;

    private RegionId(ulong packed) => Packed = packed;

    /// <summary>Creates a region id. Throws <see cref="ArgumentOutOfRangeException"/> if the level or a coordinate is out of range.</summary>
    public RegionId(int level, int x, int y, int z)
    {
        if (!IsValid(level, x, y, z))
        {
            throw new ArgumentOutOfRangeException(
                nameof(level), $"Region {level}:{x},{y},{z} is out of range: levels are 0 to {LevelMax}, coordinates lie in [-2^(17+level), 2^(17+level)).");
        }

        Packed = Present | ((ulong)level << LevelShift) | (Pack(x) << (2 * CoordinateBits)) | (Pack(y) << CoordinateBits) | Pack(z);
    }

    /// <summary>The 64-bit form that is sent and stored; 0 means no region.</summary>
    public ulong Packed { get; }

    /// <summary>Whether this is the default value, which means no region.</summary>
    public bool IsNone => Packed == 0;

    /// <summary>0, 1 or 2: edges of 2000, 1000 or 500 m.</summary>
    public int Level => (int)((Packed >> LevelShift) & 3);

    /// <summary>The x coordinate in edge lengths of this level.</summary>
    public int X => Unpack(Packed >> (2 * CoordinateBits));

    /// <summary>The y coordinate in edge lengths of this level.</summary>
    public int Y => Unpack(Packed >> CoordinateBits);

    /// <summary>The z coordinate in edge lengths of this level.</summary>
    public int Z => Unpack(Packed);

    /// <summary>The edge length in metres.</summary>
    public int EdgeMetres => EdgeMetresMax >> Level;

    /// <summary>The minimum corner. Positions inside a region are floats relative to it.</summary>
    public WorldPosition Origin => new(X * EdgeUnits, Y * EdgeUnits, Z * EdgeUnits);

    /// <summary>The centre of the cube.</summary>
    public WorldPosition Centre => Origin.Offset(EdgeUnits / 2, EdgeUnits / 2, EdgeUnits / 2);

    private long EdgeUnits => (long)EdgeMetres * WorldPosition.UnitsPerMetre;

    /// <summary>Returns the region of a level that contains a position; <c>default</c> outside the octree. Throws for a level other than 0 to 2.</summary>
    public static RegionId At(WorldPosition position, int level = 0)
    {
        if ((uint)level > LevelMax)
            throw new ArgumentOutOfRangeException(nameof(level), $"Level {level} is out of range: levels are 0 to {LevelMax}.");

        var edge = (long)(EdgeMetresMax >> level) * WorldPosition.UnitsPerMetre;
        var (x, y, z) = (FloorDivide(position.X, edge), FloorDivide(position.Y, edge), FloorDivide(position.Z, edge));
        return IsValid(level, x, y, z) ? new RegionId(level, (int)x, (int)y, (int)z) : default;
    }

    /// <summary>Unpacks the 64-bit form. Returns false if it is not a valid region id.</summary>
    public static bool TryUnpack(ulong packed, out RegionId region)
    {
        region = new RegionId(packed);
        if ((packed & ~(((1UL << LevelShift) - 1) | (3UL << LevelShift))) == Present && IsValid(region.Level, region.X, region.Y, region.Z))
            return true;

        region = default;
        return false;
    }

    /// <summary>The parent in the octree; <c>default</c> at level 0.</summary>
    public RegionId Parent => Level == 0 ? default : new RegionId(Level - 1, X >> 1, Y >> 1, Z >> 1);

    /// <summary>Returns one of the eight children; bit 0 of the index selects x, bit 1 y and bit 2 z. Throws at the deepest level.</summary>
    public RegionId Child(int index)
    {
        if (Level == LevelMax || (uint)index > 7)
            throw new ArgumentOutOfRangeException(nameof(index), $"Region {this} has no child {index}: only levels 0 and 1 have children, numbered 0 to 7.");

        return new RegionId(Level + 1, (X << 1) | (index & 1), (Y << 1) | ((index >> 1) & 1), (Z << 1) | ((index >> 2) & 1));
    }

    /// <summary>Returns the ancestor at a coarser level, or this region at its own level. Throws for a finer level.</summary>
    public RegionId Around(int level)
    {
        if ((uint)level > (uint)Level)
            throw new ArgumentOutOfRangeException(nameof(level), $"Region {this} has no ancestor at level {level}: the level must be 0 to {Level}.");

        var shift = Level - level;
        return new RegionId(level, X >> shift, Y >> shift, Z >> shift);
    }

    /// <summary>
    /// Returns the descendant at a level that contains a position or is nearest to it; this region at its own level. Throws for a coarser level.
    /// </summary>
    public RegionId PartAt(WorldPosition position, int level)
    {
        if (level < Level)
            throw new ArgumentOutOfRangeException(nameof(level), $"Region {this} has no descendant at level {level}: the level must be {Level} to {LevelMax}.");

        var (low, last) = (Origin, EdgeUnits - 1);
        return At(
            new WorldPosition(
                Math.Clamp(position.X, low.X, low.X + last), Math.Clamp(position.Y, low.Y, low.Y + last), Math.Clamp(position.Z, low.Z, low.Z + last)),
            level);
    }

    /// <summary>Returns the region of the same level at an offset in cells; <c>default</c> outside the octree.</summary>
    public RegionId Neighbour(int dx, int dy, int dz) =>
        IsValid(Level, (long)X + dx, (long)Y + dy, (long)Z + dz) ? new RegionId(Level, X + dx, Y + dy, Z + dz) : default;

    /// <summary>Whether the region contains the position (lower faces inclusive, upper faces exclusive).</summary>
    public bool Contains(WorldPosition position) => !IsNone && Origin is var origin &&
        (ulong)(position.X - origin.X) < (ulong)EdgeUnits &&
        (ulong)(position.Y - origin.Y) < (ulong)EdgeUnits &&
        (ulong)(position.Z - origin.Z) < (ulong)EdgeUnits;

    /// <summary>Whether the two regions overlap: they are equal, or one contains the other.</summary>
    public bool Overlaps(RegionId other)
    {
        var (coarse, fine) = Level <= other.Level ? (this, other) : (other, this);
        var shift = fine.Level - coarse.Level;
        return fine.X >> shift == coarse.X && fine.Y >> shift == coarse.Y && fine.Z >> shift == coarse.Z;
    }

    /// <summary>Whether the two regions touch at a face, an edge or a corner without overlapping.</summary>
    public bool Touches(RegionId other) => !Overlaps(other) && GapUnits(other) == 0;

    /// <summary>Returns the distance in metres from a position to the nearest point of the region; 0 inside.</summary>
    public double DistanceMetres(WorldPosition position)
    {
        var origin = Origin;
        var x = Outside(position.X - origin.X);
        var y = Outside(position.Y - origin.Y);
        var z = Outside(position.Z - origin.Z);
        return Math.Sqrt(x * x + y * y + z * z) / WorldPosition.UnitsPerMetre;
    }

    /// <summary>Orders by level, then x, y, z.</summary>
    public int CompareTo(RegionId other) => Packed.CompareTo(other.Packed);

    /// <summary>Formats the id as <c>level:x,y,z</c>, or <c>none</c>.</summary>
    public override string ToString() =>
        IsNone ? "none" : string.Create(CultureInfo.InvariantCulture, $"{Level}:{X},{Y},{Z}");

    /// <summary>Parses <c>level:x,y,z</c>. Returns false for any other text and for values out of range.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, out RegionId region)
    {
        region = default;
        if (text is null || text.Length > 64 || text.IndexOf(':') is not (> 0 and var colon))
            return false;

        var parts = text[(colon + 1)..].Split(',');
        if (parts.Length != 3 || !Read(text[..colon], out var level) ||
            !Read(parts[0], out var x) || !Read(parts[1], out var y) || !Read(parts[2], out var z) || !IsValid(level, x, y, z))
            return false;

        region = new RegionId(level, x, y, z);
        return true;

        static bool Read(string part, out int value) =>
            int.TryParse(part, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out value);
    }

    private long GapUnits(RegionId other)
    {
        var (a, b) = (Origin, other.Origin);
        var (edge, otherEdge) = (EdgeUnits, other.EdgeUnits);
        return Math.Max(Gap(a.X, b.X), Math.Max(Gap(a.Y, b.Y), Gap(a.Z, b.Z)));

        long Gap(long low, long otherLow) => Math.Max(0, Math.Max(otherLow - (low + edge), low - (otherLow + otherEdge)));
    }

    private double Outside(long relative) => relative < 0 ? -relative : Math.Max(0, relative - EdgeUnits);

    private static bool IsValid(int level, long x, long y, long z) =>
        (uint)level <= LevelMax && InRange(level, x) && InRange(level, y) && InRange(level, z);

    private static bool InRange(int level, long coordinate)
    {
        var limit = CoordinateLimit >> (LevelMax - level);
        return coordinate >= -limit && coordinate < limit;
    }

    private static ulong Pack(int coordinate) => (ulong)(coordinate + CoordinateLimit);

    private static int Unpack(ulong bits) => (int)(bits & CoordinateMask) - CoordinateLimit;

    private static long FloorDivide(long value, long divisor)
    {
        var quotient = value / divisor;
        return value % divisor < 0 ? quotient - 1 : quotient;
    }
}
