using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace PlanetarySurvival.Simulation.Entities;

/// <summary>An entity's component bytes, inline, so that records are values and changing one allocates nothing.</summary>
internal readonly record struct EntityComponents
{
    private readonly Buffer _buffer;
    private readonly int _length;

    public EntityComponents(ReadOnlySpan<byte> bytes)
    {
        bytes.CopyTo(_buffer);
        _length = bytes.Length;
    }

    [UnscopedRef]
    public ReadOnlySpan<byte> Bytes => _buffer[.._length];

    public bool Equals(EntityComponents other) => Bytes.SequenceEqual(other.Bytes);

    public override int GetHashCode() => _length;

    [InlineArray(ComponentBlock.EntityBytesMax)]
    private struct Buffer
    {
        private byte _first;
    }
}
