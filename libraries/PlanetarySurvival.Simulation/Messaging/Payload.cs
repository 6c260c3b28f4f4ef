using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace PlanetarySurvival.Simulation.Messaging;

/// <summary>A message's bytes, inline, so that one which is delivered at once allocates nothing.</summary>
internal readonly record struct Payload
{
    /// <summary>What a stored row has room for: an order and the largest reply.</summary>
    public const int BytesMax = 169;

    private readonly Buffer _buffer;
    private readonly byte _length;

    public Payload(ReadOnlySpan<byte> first, ReadOnlySpan<byte> second = default)
    {
        first.CopyTo(_buffer);
        second.CopyTo(_buffer[first.Length..]);
        _length = (byte)(first.Length + second.Length);
    }

    public int Length => _length;

    [UnscopedRef]
    public ReadOnlySpan<byte> Bytes => _buffer[.._length];

    public bool Equals(Payload other) => Bytes.SequenceEqual(other.Bytes);

    public override int GetHashCode() => _length;

    [InlineArray(BytesMax)]
    private struct Buffer
    {
        private byte _first;
    }
}
