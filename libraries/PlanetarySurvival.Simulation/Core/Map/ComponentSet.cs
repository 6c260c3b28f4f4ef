using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace PlanetarySurvival.Simulation.Core;

/// <summary>A set of component numbers.</summary>
internal readonly record struct ComponentSet(Vector256<byte> Bits)
{
    private const int Size = 32;

    public IEnumerable<byte> Numbers => Enumerable.Range(0, Size * 8).Select(number => (byte)number).Where(Contains);

    public static ComponentSet operator |(ComponentSet left, ComponentSet right) => new(left.Bits | right.Bits);

    public static ComponentSet Of(params IEnumerable<byte> numbers)
    {
        Span<byte> bits = stackalloc byte[Size];
        foreach (var number in numbers)
            bits[number / 8] |= (byte)(1 << (number % 8));
        return Read(bits);
    }

    /// <summary>Empty unless there is a bit for each number.</summary>
    public static ComponentSet Read(ReadOnlySpan<byte> bits) => bits.Length == Size ? new(Vector256.Create(bits)) : default;

    public bool Contains(byte number) => (Bits[number / 8] >> (number % 8) & 1) != 0;

    public byte[] ToBytes() => MemoryMarshal.AsBytes([Bits]).ToArray();
}
