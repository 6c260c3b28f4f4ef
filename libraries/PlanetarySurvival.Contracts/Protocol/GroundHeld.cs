using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>
/// Lists the edited chunks that the client already has, so that a new primary server does not resend them. The server sends no terrain edits until it receives
/// this message; after an empty list it sends all nearby edits.
/// </summary>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind    4
///      1     1  Count   at most 250
///      2  16*n  Chunks  ChunkId, packed (8), and the Stamp of the last GroundDelta for it (8)
/// </code></remarks>
public static class GroundHeld
{
    /// <summary>The maximum message size in bytes.</summary>
    public const int SizeMax = 2 + 16 * ProtocolLimits.GroundChunksMax;

    /// <summary>Writes the message and returns its length.</summary>
    /// <param name="buffer">The destination; <see cref="SizeMax"/> bytes are always enough.</param>
    /// <param name="chunks">At most <see cref="ProtocolLimits.GroundChunksMax"/> chunks. The client must discard the edits of all others.</param>
    public static int Write(Span<byte> buffer, ReadOnlySpan<GroundStamp> chunks)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)MessageKind.GroundHeld);
        writer.Byte(checked((byte)chunks.Length));
        foreach (var held in chunks)
        {
            writer.UInt64(held.Chunk.Packed);
            writer.UInt64(held.Stamp);
        }

        return writer.Length;
    }

    /// <summary>
    /// Reads the message into a span with room for <see cref="ProtocolLimits.GroundChunksMax"/> chunks. Returns false if it is malformed or of another kind.
    /// </summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, Span<GroundStamp> chunks, out int count)
    {
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        count = reader.Byte();
        if (kind != MessageKind.GroundHeld || count > ProtocolLimits.GroundChunksMax || reader.Remaining != 16 * count)
            return false;

        for (var i = 0; i < count; i++)
        {
            if (!ChunkId.TryUnpack(reader.UInt64(), out var chunk))
                return false;
            chunks[i] = new GroundStamp(chunk, reader.UInt64());
        }

        return reader.Complete;
    }
}

/// <summary>A chunk version. Two copies of a chunk's edits are identical exactly if their stamps are equal.</summary>
/// <param name="Chunk">The chunk.</param>
/// <param name="Stamp">The version; never 0 for a chunk with edits.</param>
public readonly record struct GroundStamp(ChunkId Chunk, ulong Stamp)
{
    /// <summary>No state of a chunk has this stamp, so a server sends such a chunk again.</summary>
    internal const ulong InDoubt = ulong.MaxValue;
}
