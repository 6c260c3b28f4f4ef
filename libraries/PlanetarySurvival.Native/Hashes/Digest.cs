using System.Buffers;
using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.Native.Hashes;

/// <summary>The SHA-256 of the memory of values, whose types must have no padding.</summary>
internal sealed class Digest
{
    private readonly ArrayBufferWriter<byte> _bytes = new();

    public void Add<T>(T value)
        where T : unmanaged => AddAll(new ReadOnlySpan<T>(ref value));

    public void AddAll<T>(ReadOnlySpan<T> values)
        where T : unmanaged => _bytes.Write(MemoryMarshal.AsBytes(values));

    public override string ToString()
    {
        Span<byte> hash = stackalloc byte[ClientCryptography.HashSize];
        ClientCryptography.Current.Hash(_bytes.WrittenSpan, hash);
        return Convert.ToHexString(hash).ToLowerInvariant();
    }
}
