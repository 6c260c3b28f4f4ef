using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Simulation.Entities;

/// <summary>An entity's component bytes, inline, so that records are values and changing one allocates nothing.</summary>
internal readonly struct EntityComponents : IEquatable<EntityComponents>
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

    public override bool Equals(object? obj) => obj is EntityComponents other && Equals(other);

    public override int GetHashCode() => _length;

    [InlineArray(ComponentBlock.EntityBytesMax)]
    private struct Buffer
    {
        private byte _first;
    }
}
