using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>The terrain edits of one chunk near the player, sent by the server.</summary>
/// <param name="chunk">The edited chunk.</param>
/// <param name="stamp">The chunk version after this message; see <see cref="GroundHeld"/>.</param>
/// <param name="isChange">True to apply the delta on top of the client's edits of the chunk; false to replace them.</param>
/// <param name="delta">The encoded chunk delta, at most <see cref="ProtocolLimits.GroundBytesMax"/> bytes.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind    21
///      1     8  Chunk   ChunkId, packed
///      9     8  Stamp   the chunk version after this message
///     17     1  Change  0: replaces all edits of the chunk; 1: applies on top of them
///     18     2  Length  of the delta, at most 60000
///     20     n  Delta   see ChunkDelta
/// </code></remarks>
public readonly ref struct GroundDelta(ChunkId chunk, ulong stamp, bool isChange, ReadOnlySpan<byte> delta)
{
    /// <summary>The number of bytes before the delta.</summary>
    public const int HeaderSize = 20;

    /// <summary>The maximum message size in bytes.</summary>
    public const int SizeMax = HeaderSize + ProtocolLimits.GroundBytesMax;

    /// <summary>The edited chunk.</summary>
    public ChunkId Chunk { get; } = chunk;

    /// <summary>The chunk version after this message.</summary>
    public ulong Stamp { get; } = stamp;

    /// <summary>True to apply the delta on top of the client's edits of the chunk; false to replace them.</summary>
    public bool IsChange { get; } = isChange;

    /// <summary>The encoded chunk delta.</summary>
    public ReadOnlySpan<byte> Delta { get; } = delta;

    /// <summary>Writes the message and returns its length.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)MessageKind.GroundDelta);
        writer.UInt64(Chunk.Packed);
        writer.UInt64(Stamp);
        writer.Byte(IsChange ? (byte)1 : (byte)0);
        writer.UInt16((ushort)Delta.Length);
        writer.Bytes(Delta);
        return writer.Length;
    }

    /// <summary>Reads the message. Returns false if it is malformed or of another kind. The delta itself is validated only when it is applied.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out GroundDelta delta)
    {
        delta = default;
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        var isChunk = ChunkId.TryUnpack(reader.UInt64(), out var chunk);
        var (stamp, change, length) = (reader.UInt64(), reader.Byte(), reader.UInt16());
        if (kind != MessageKind.GroundDelta || !isChunk || change > 1 || length > ProtocolLimits.GroundBytesMax)
            return false;

        delta = new GroundDelta(chunk, stamp, change == 1, reader.Bytes(length));
        return reader.Complete;
    }
}
