using System.Buffers.Binary;

namespace PlanetarySurvival.Contracts.Snapshots;

/// <summary>
/// Reads the output of <see cref="BitWriter"/> from untrusted bytes. Reading past the end sets <see cref="Failed"/> and returns zeros; it never throws.
/// </summary>
internal ref struct BitReader(ReadOnlySpan<byte> bytes)
{
    private ReadOnlySpan<byte> _bytes = bytes;
    private int _bit;

    /// <summary>Whether a read has failed or <see cref="Fail"/> was called.</summary>
    public bool Failed { get; private set; }

    /// <summary>
    /// Whether all bits were consumed without a failure and the last byte is padded with zeros. This is a decoder's final check, and it consumes the padding.
    /// </summary>
    public bool Complete => !Failed && _bytes.Length * 8 - _bit is >= 0 and < 8 and var rest && Read(rest) == 0;

    /// <summary>Ends the bit stream at its padding, and returns the bytes that follow.</summary>
    public ReadOnlySpan<byte> TakeRest()
    {
        var rest = _bytes[Math.Min((_bit + 7) / 8, _bytes.Length)..];
        _bytes = _bytes[..^rest.Length];
        return rest;
    }

    /// <summary>Marks the message as malformed.</summary>
    public void Fail() => Failed = true;

    /// <summary>Reads 0 to 64 bits.</summary>
    public ulong Read(int bits)
    {
        if (Failed || bits > _bytes.Length * 8 - _bit)
        {
            Failed = true;
            return 0;
        }

        var (first, shift) = (_bit >> 3, _bit & 7);
        _bit += bits;
        var value = Word(first) >> shift;
        if (shift + bits > 64)
            value |= (ulong)_bytes[first + 8] << (64 - shift);
        return bits == 64 ? value : value & ((1UL << bits) - 1);
    }

    /// <summary>Returns the next bits, at most 31, without consuming them. Bits past the end are zero.</summary>
    public readonly uint Peek(int bits) => (uint)(Word(_bit >> 3) >> (_bit & 7)) & ((1u << bits) - 1);

    /// <summary>Consumes bits, usually after <see cref="Peek"/>.</summary>
    public void Skip(int bits)
    {
        _bit += bits;
        Failed |= _bit > _bytes.Length * 8;
    }

    /// <summary>Reads one bit.</summary>
    public bool Bit() => Read(1) != 0;

    /// <summary>Reads a number written by <see cref="BitWriter.Number"/>.</summary>
    public uint Number()
    {
        var more = 0;
        while (more <= 32 && Bit())
            more++;

        var value = (1UL << more) - 1 + Read(more);
        if (value > uint.MaxValue)
            Failed = true;
        return Failed ? 0 : (uint)value;
    }

    /// <summary>Reads a number written by <see cref="BitWriter.Signed"/>.</summary>
    public int Signed() => Unfolded(Number());

    /// <summary>Zigzag decoding: the inverse of <see cref="BitWriter.Folded"/>.</summary>
    public static int Unfolded(uint folded) => (int)(folded >> 1) ^ -(int)(folded & 1);

    private readonly ulong Word(int first)
    {
        if (first + 8 <= _bytes.Length)
            return BinaryPrimitives.ReadUInt64LittleEndian(_bytes[first..]);

        var word = 0UL;
        for (var i = _bytes.Length - 1; i >= first; i--)
            word = word << 8 | _bytes[i];
        return word;
    }
}
