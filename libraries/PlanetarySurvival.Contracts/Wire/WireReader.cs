using System.Buffers.Binary;
using System.Numerics;
using System.Text;

namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>
/// Reads little-endian fields from untrusted bytes. Reading past the end or an out-of-range value sets <see cref="Failed"/> and returns zeros. It never throws,
/// and only <see cref="Text"/> allocates.
/// </summary>
public ref struct WireReader(ReadOnlySpan<byte> bytes)
{
    private ReadOnlySpan<byte> _rest = bytes;

    /// <summary>Whether a read has failed or <see cref="Fail"/> was called.</summary>
    public bool Failed { get; private set; }

    /// <summary>Whether all bytes were consumed without a failure. This is a decoder's final check.</summary>
    public readonly bool Complete => !Failed && _rest.IsEmpty;

    /// <summary>The number of unread bytes.</summary>
    public readonly int Remaining => _rest.Length;

    /// <summary>Marks the message as malformed.</summary>
    public void Fail() => Failed = true;

    /// <summary>Reads a byte.</summary>
    public byte Byte() => Take(1) is { Length: 1 } b ? b[0] : (byte)0;

    /// <summary>Reads a signed byte.</summary>
    public sbyte SByte() => (sbyte)Byte();

    /// <summary>Reads an unsigned 16-bit integer.</summary>
    public ushort UInt16() => Take(2) is { Length: 2 } b ? BinaryPrimitives.ReadUInt16LittleEndian(b) : (ushort)0;

    /// <summary>Reads a signed 16-bit integer.</summary>
    public short Int16() => (short)UInt16();

    /// <summary>Reads an unsigned 32-bit integer.</summary>
    public uint UInt32() => Take(4) is { Length: 4 } b ? BinaryPrimitives.ReadUInt32LittleEndian(b) : 0;

    /// <summary>Reads a signed 32-bit integer.</summary>
    public int Int32() => (int)UInt32();

    /// <summary>Reads an unsigned 64-bit integer.</summary>
    public ulong UInt64() => Take(8) is { Length: 8 } b ? BinaryPrimitives.ReadUInt64LittleEndian(b) : 0;

    /// <summary>Reads a signed 64-bit integer.</summary>
    public long Int64() => (long)UInt64();

    /// <summary>Reads a 32-bit float. Infinity and NaN set <see cref="Failed"/>.</summary>
    public float Single()
    {
        var value = BitConverter.UInt32BitsToSingle(UInt32());
        if (float.IsFinite(value))
            return value;

        Failed = true;
        return 0;
    }

    /// <summary>Reads three floats.</summary>
    public Vector3 Vector3() => new(Single(), Single(), Single());

    /// <summary>Reads a 16-byte GUID.</summary>
    public Guid Guid() => Take(16) is { Length: 16 } b ? new Guid(b) : default;

    /// <summary>Returns the next <paramref name="count"/> bytes without copying them.</summary>
    public ReadOnlySpan<byte> Bytes(int count) => Take(count);

    /// <summary>Reads a length byte of at most <paramref name="bytesMax"/>, followed by that many bytes of valid UTF-8.</summary>
    public string Text(int bytesMax)
    {
        int length = Byte();
        if (length > bytesMax)
            Failed = true;

        var utf8 = Take(Failed ? 0 : length);
        if (System.Text.Unicode.Utf8.IsValid(utf8))
            return Encoding.UTF8.GetString(utf8);

        Failed = true;
        return "";
    }

    private ReadOnlySpan<byte> Take(int count)
    {
        if (Failed || count < 0 || count > _rest.Length)
        {
            Failed = true;
            return default;
        }

        var taken = _rest[..count];
        _rest = _rest[count..];
        return taken;
    }
}
