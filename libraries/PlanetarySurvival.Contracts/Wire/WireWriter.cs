using System.Buffers.Binary;
using System.Numerics;
using System.Text;

namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>Writes little-endian fields into a caller-supplied buffer. A buffer that is too small is a programming error and causes an exception.</summary>
public ref struct WireWriter(Span<byte> buffer)
{
    private readonly Span<byte> _buffer = buffer;

    /// <summary>The number of bytes written so far.</summary>
    public int Length { get; private set; }

    /// <summary>The number of bytes left in the buffer.</summary>
    public readonly int Room => _buffer.Length - Length;

    /// <summary>Writes a byte.</summary>
    public void Byte(byte value) => Take(1)[0] = value;

    /// <summary>Writes a signed byte.</summary>
    public void SByte(sbyte value) => Byte((byte)value);

    /// <summary>Writes an unsigned 16-bit integer.</summary>
    public void UInt16(ushort value) => BinaryPrimitives.WriteUInt16LittleEndian(Take(2), value);

    /// <summary>Writes a signed 16-bit integer.</summary>
    public void Int16(short value) => UInt16((ushort)value);

    /// <summary>Writes an unsigned 32-bit integer.</summary>
    public void UInt32(uint value) => BinaryPrimitives.WriteUInt32LittleEndian(Take(4), value);

    /// <summary>Writes a signed 32-bit integer.</summary>
    public void Int32(int value) => UInt32((uint)value);

    /// <summary>Writes an unsigned 64-bit integer.</summary>
    public void UInt64(ulong value) => BinaryPrimitives.WriteUInt64LittleEndian(Take(8), value);

    /// <summary>Writes a signed 64-bit integer.</summary>
    public void Int64(long value) => UInt64((ulong)value);

    /// <summary>Writes a 32-bit float.</summary>
    public void Single(float value) => UInt32(BitConverter.SingleToUInt32Bits(value));

    /// <summary>Writes three floats.</summary>
    public void Vector3(Vector3 value)
    {
        Single(value.X);
        Single(value.Y);
        Single(value.Z);
    }

    /// <summary>Writes bytes without a length prefix.</summary>
    public void Bytes(scoped ReadOnlySpan<byte> bytes) => bytes.CopyTo(Take(bytes.Length));

    /// <summary>Writes a 16-byte GUID.</summary>
    public void Guid(Guid value) => value.TryWriteBytes(Take(16));

    /// <summary>Writes a length byte and the text as UTF-8. Throws <see cref="OverflowException"/> above 255 bytes.</summary>
    public void Text(string text)
    {
        var length = Encoding.UTF8.GetByteCount(text);
        Byte(checked((byte)length));
        Encoding.UTF8.GetBytes(text, Take(length));
    }

    private Span<byte> Take(int count)
    {
        var taken = _buffer.Slice(Length, count);
        Length += count;
        return taken;
    }
}
