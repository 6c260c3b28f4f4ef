using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Contracts.Transport;

/// <summary>A part of a reliable or bulk message, or a whole small one. Each of the two streams numbers its pieces from 0 on.</summary>
/// <param name="number">The low 16 bits of its number.</param>
/// <param name="more">Whether the message goes on in the next piece.</param>
/// <param name="content">Its bytes: at least 1, and 592 where the message goes on.</param>
/// <remarks><code>
/// offset  size  field
///      0     2  Number   the low 16 bits; each stream numbers its fragments from 0
///      2     2  Length   1 to 592; bit 15: the message continues in the next fragment
///      4     n  Content
/// </code></remarks>
internal readonly ref struct Piece(ushort number, bool more, ReadOnlySpan<byte> content)
{
    /// <summary>Bytes before the content, the frame's kind included.</summary>
    public const int HeaderSize = 5;

    private const ushort MoreBit = 0x8000;

    public ushort Number { get; } = number;

    public bool More { get; } = more;

    public ReadOnlySpan<byte> Content { get; } = content;

    public void Write(ref WireWriter writer)
    {
        writer.UInt16(Number);
        writer.UInt16((ushort)(Content.Length | (More ? MoreBit : 0)));
        writer.Bytes(Content);
    }

    /// <summary>Fails the reader if the piece cannot be.</summary>
    public static Piece Read(ref WireReader reader)
    {
        var number = reader.UInt16();
        var length = reader.UInt16();
        var (more, size) = ((length & MoreBit) != 0, length & ~MoreBit);
        if (size is 0 or > TransportLimits.PieceBytesMax || (more && size != TransportLimits.PieceBytesMax))
            reader.Fail();
        return new Piece(number, more, reader.Bytes(size));
    }
}
