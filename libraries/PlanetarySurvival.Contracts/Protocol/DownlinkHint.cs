namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>
/// What a client receives from a primary that reports <see cref="ServerStatus.IsLinkLimited"/>. The client sends it once a second on its
/// standby connections, so that a server which takes over does not fill the link's queue before it has found the rate itself.
/// </summary>
/// <param name="BytesPerSecond">With IP and UDP headers.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind            11
///      1     4  BytesPerSecond  with 28 bytes of headers for each datagram
/// </code></remarks>
public readonly record struct DownlinkHint(uint BytesPerSecond)
{
    /// <summary>The message size in bytes.</summary>
    public const int Size = 5;

    /// <summary>Writes the message and returns its length.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)MessageKind.DownlinkHint);
        writer.UInt32(BytesPerSecond);
        return writer.Length;
    }

    /// <summary>Reads the message. Returns false if it is malformed or of another kind.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out DownlinkHint hint)
    {
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        hint = new DownlinkHint(reader.UInt32());
        return reader.Complete && kind == MessageKind.DownlinkHint;
    }
}
