using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;

namespace PlanetarySurvival.Contracts.Transport;

/// <summary>
/// SipHash-2-4 (Aumasson and Bernstein, 2012): a tag of 64 bits for a short text, for who shares the key. It costs a few nanoseconds where an HMAC costs half
/// a microsecond; DNS servers know their clients by it (RFC 9018).
/// </summary>
/// <param name="key">Sixteen bytes that nobody else knows.</param>
internal sealed class SipHash(ReadOnlySpan<byte> key)
{
    private readonly ulong _first = BinaryPrimitives.ReadUInt64LittleEndian(key);
    private readonly ulong _second = BinaryPrimitives.ReadUInt64LittleEndian(key[8..]);

    /// <summary>The tag of a text.</summary>
    public ulong Tag(ReadOnlySpan<byte> text)
    {
        var (a, b) = (_first ^ 0x736f_6d65_7073_6575, _second ^ 0x646f_7261_6e64_6f6d);
        var (c, d) = (_first ^ 0x6c79_6765_6e65_7261, _second ^ 0x7465_6462_7974_6573);

        // The last word has what is left of the text, and its length.
        var last = (ulong)text.Length << 56;
        for (; text.Length >= 8; text = text[8..])
            Absorb(BinaryPrimitives.ReadUInt64LittleEndian(text), ref a, ref b, ref c, ref d);
        for (var i = 0; i < text.Length; i++)
            last |= (ulong)text[i] << (8 * i);
        Absorb(last, ref a, ref b, ref c, ref d);

        c ^= 0xff;
        for (var i = 0; i < 4; i++)
            Round(ref a, ref b, ref c, ref d);
        return a ^ b ^ c ^ d;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Absorb(ulong word, ref ulong a, ref ulong b, ref ulong c, ref ulong d)
    {
        d ^= word;
        Round(ref a, ref b, ref c, ref d);
        Round(ref a, ref b, ref c, ref d);
        a ^= word;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Round(ref ulong a, ref ulong b, ref ulong c, ref ulong d)
    {
        a += b;
        c += d;
        b = BitOperations.RotateLeft(b, 13) ^ a;
        d = BitOperations.RotateLeft(d, 16) ^ c;
        a = BitOperations.RotateLeft(a, 32) + d;
        c += b;
        b = BitOperations.RotateLeft(b, 17) ^ c;
        d = BitOperations.RotateLeft(d, 21) ^ a;
        c = BitOperations.RotateLeft(c, 32);
    }
}
