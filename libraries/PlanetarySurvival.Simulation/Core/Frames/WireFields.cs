namespace PlanetarySurvival.Simulation.Core;

/// <summary>Reads and writes the fields of frames and log entries. Writes can be chained. An invalid id fails the reader.</summary>
internal static class WireFields
{
    public static bool Bool(this ref WireReader reader) => reader.Byte() != 0;

    public static PlayerId Player(this ref WireReader reader) => new(reader.UInt64());

    public static WorldPosition Place(this ref WireReader reader) => new(reader.Int64(), reader.Int64(), reader.Int64());

    public static RegionId Region(this ref WireReader reader)
    {
        if (!RegionId.TryUnpack(reader.UInt64(), out var region))
            reader.Fail();
        return region;
    }

    public static ChunkId Chunk(this ref WireReader reader)
    {
        if (!ChunkId.TryUnpack(reader.UInt64(), out var chunk))
            reader.Fail();
        return chunk;
    }

    public static ref WireWriter Put(this ref WireWriter writer, byte value)
    {
        writer.Byte(value);
        return ref writer;
    }

    public static ref WireWriter Put(this ref WireWriter writer, ushort value)
    {
        writer.UInt16(value);
        return ref writer;
    }

    public static ref WireWriter Put(this ref WireWriter writer, uint value)
    {
        writer.UInt32(value);
        return ref writer;
    }

    public static ref WireWriter Put(this ref WireWriter writer, ulong value)
    {
        writer.UInt64(value);
        return ref writer;
    }

    public static ref WireWriter Put<T>(this ref WireWriter writer, T value)
        where T : struct, IWritable
    {
        value.Write(ref writer);
        return ref writer;
    }

    public static ref WireWriter Put(this ref WireWriter writer, bool value) => ref writer.Put(value ? (byte)1 : (byte)0);

    public static ref WireWriter Put(this ref WireWriter writer, PlayerId player) => ref writer.Put(player.Value);

    public static ref WireWriter Put(this ref WireWriter writer, RegionId region) => ref writer.Put(region.Packed);

    public static ref WireWriter Put(this ref WireWriter writer, ChunkId chunk) => ref writer.Put(chunk.Packed);

    public static ref WireWriter Put(this ref WireWriter writer, WorldPosition place) =>
        ref writer.Put((ulong)place.X).Put((ulong)place.Y).Put((ulong)place.Z);
}
