using System.Numerics;

namespace PlanetarySurvival.Simulation.Terrain;

/// <summary>Some of the chunks in an aligned cube of 4³ chunks (100 m). Such a cube never straddles a region boundary.</summary>
/// <param name="Corner">The cube's lowest chunk.</param>
/// <param name="Mask">Bit x + 4 y + 16 z is set for the member at that offset from the corner.</param>
internal readonly record struct ChunkGroup(ChunkId Corner, ulong Mask) : IWritable
{
    public const int Edge = 4;

    /// <summary>Bytes on the wire: corner (8), mask (8).</summary>
    public const int Size = 16;

    /// <summary>The smallest region around the group.</summary>
    public RegionId Cell => Corner.Region(RegionId.LevelMax);

    /// <summary>The group with this one member.</summary>
    public static ChunkGroup Of(ChunkId chunk) =>
        new(new ChunkId(chunk.X & -Edge, chunk.Y & -Edge, chunk.Z & -Edge), 1UL << ((chunk.X & 3) | ((chunk.Y & 3) << 2) | ((chunk.Z & 3) << 4)));

    /// <summary>The group with all 64 chunks of the cube around a chunk.</summary>
    public static ChunkGroup Around(ChunkId chunk) => Of(chunk) with { Mask = ulong.MaxValue };

    /// <summary>Reads a group, whose corner the caller checks with <see cref="IsIn"/>.</summary>
    public static ChunkGroup Read(ref WireReader reader) => new(reader.Chunk(), reader.UInt64());

    public bool IsIn(RegionId region) => Of(Corner).Corner == Corner && Corner.Region(region.Level) == region;

    public void Write(ref WireWriter writer) => writer.Put(Corner).Put(Mask);

    public Enumerator GetEnumerator() => new(this);

    /// <summary>Enumerates the members without allocating.</summary>
    public struct Enumerator(ChunkGroup group)
    {
        private ulong _left = group.Mask;

        public ChunkId Current { get; private set; }

        public bool MoveNext()
        {
            if (_left == 0)
                return false;

            var bit = BitOperations.TrailingZeroCount(_left);
            _left &= _left - 1;
            Current = group.Corner.Neighbour(bit & 3, (bit >> 2) & 3, bit >> 4);
            return true;
        }
    }
}
