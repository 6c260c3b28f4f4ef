using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace PlanetarySurvival.World.Terrain;

/// <summary>Floats that begin at a line of the cache, so that no vector straddles two.</summary>
internal sealed class AlignedFloats
{
    private const int LineFloats = 16;

    private readonly float[] _floats;
    private readonly int _first;
    private readonly int _length;

    public AlignedFloats(int length)
    {
        // Pinned, or the collector would move it off the line.
        _floats = GC.AllocateArray<float>(length + LineFloats, pinned: true);
        _first = (int)((64 - (Marshal.UnsafeAddrOfPinnedArrayElement(_floats, 0) & 63)) & 63) / sizeof(float);
        _length = length;
    }

    public ref float First => ref Unsafe.Add(ref MemoryMarshal.GetArrayDataReference(_floats), _first);

    public Span<float> Span => _floats.AsSpan(_first, _length);
}
