using PlanetarySurvival.Simulation.Terrain;

namespace PlanetarySurvival.Simulation.Streaming;

/// <summary>
/// A region's edited chunks near the receiver, which forgets the edits of all others. The body has so many chunks (8 each), and then the
/// paged-out ones as <see cref="ChunkGroup"/>s.
/// </summary>
internal readonly record struct ChunkList(RegionId Region, ulong Epoch, uint Count) : IPeerFrame<ChunkList>
{
    public static byte Kind => 8;

    public static ChunkList Read(ref WireReader reader) => new(reader.Region(), reader.UInt64(), reader.UInt32());

    public void Write(ref WireWriter writer) => writer.Put(Region).Put(Epoch).Put(Count);
}

/// <summary>The body has all edits of a chunk, or a change to the state with the stamp <paramref name="Before"/>.</summary>
internal readonly record struct ChunkCopy(RegionId Region, ulong Epoch, ChunkId Chunk, ulong Stamp, bool IsChange, ulong Before)
    : IPeerFrame<ChunkCopy>
{
    public static byte Kind => 9;

    public static ChunkCopy Read(ref WireReader reader) =>
        new(reader.Region(), reader.UInt64(), reader.Chunk(), reader.UInt64(), reader.Bool(), reader.UInt64());

    public void Write(ref WireWriter writer) => writer.Put(Region).Put(Epoch).Put(Chunk).Put(Stamp).Put(IsChange).Put(Before);
}

/// <summary>The sender could not take a region's <see cref="ChunkList"/> or chunks, and asks for all of them again.</summary>
internal readonly record struct ChunkListWanted(RegionId Region) : IPeerFrame<ChunkListWanted>
{
    public static byte Kind => 41;

    public static ChunkListWanted Read(ref WireReader reader) => new(reader.Region());

    public void Write(ref WireWriter writer) => writer.Put(Region);
}

/// <summary>The sender asks a region's owner for the edits of a chunk.</summary>
internal readonly record struct ChunkWanted(RegionId Region, ulong Epoch, ChunkId Chunk) : IPeerFrame<ChunkWanted>
{
    public static byte Kind => 15;

    public static ChunkWanted Read(ref WireReader reader) => new(reader.Region(), reader.UInt64(), reader.Chunk());

    public void Write(ref WireWriter writer) => writer.Put(Region).Put(Epoch).Put(Chunk);
}

/// <summary>The same for several chunks.</summary>
internal readonly record struct ChunkGroupWanted(RegionId Region, ulong Epoch, ChunkGroup Group) : IPeerFrame<ChunkGroupWanted>
{
    public static byte Kind => 18;

    public static ChunkGroupWanted Read(ref WireReader reader) => new(reader.Region(), reader.UInt64(), ChunkGroup.Read(ref reader));

    public void Write(ref WireWriter writer) => writer.Put(Region).Put(Epoch).Put(Group);
}
