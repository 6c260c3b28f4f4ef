namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>
/// The datagrams that a server has received from a LiteNetLib client, by the sequence numbers of <see cref="Transport.PacketCipher"/>.
/// It follows each snapshot once the client has sent an input run, and serves the client's congestion control.
/// </summary>
/// <param name="Newest">The newest sequence that was received.</param>
/// <param name="Mask">Bit i is set if <paramref name="Newest"/> - 1 - i was received.</param>
/// <param name="Clock">The low 16 bits of the server's clock in ms when <paramref name="Newest"/> was received.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind    28
///      1     4  Newest
///      5     4  Mask    bit i: Newest - 1 - i was received
///      9     2  Clock   ms on the server's clock when Newest was received; it wraps
/// </code></remarks>
public readonly record struct DatagramReceipt(uint Newest, uint Mask, ushort Clock)
{
    /// <summary>The message size in bytes.</summary>
    public const int Size = 11;

    /// <summary>Writes the message and returns its length.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)MessageKind.DatagramReceipt);
        writer.UInt32(Newest);
        writer.UInt32(Mask);
        writer.UInt16(Clock);
        return writer.Length;
    }

    /// <summary>Reads the message. Returns false if it is malformed or of another kind.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out DatagramReceipt receipt)
    {
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        receipt = new DatagramReceipt(reader.UInt32(), reader.UInt32(), reader.UInt16());
        return reader.Complete && kind == MessageKind.DatagramReceipt;
    }
}
