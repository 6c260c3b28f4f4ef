using System.Runtime.InteropServices;
using System.Text;
using PlanetarySurvival.Engine;

namespace PlanetarySurvival.Native;

/// <summary>A pointer from the host, which is checked before it is used. Each <c>name</c> is the argument's in planetary.h.</summary>
internal readonly unsafe struct Pointer<T>(nint address)
    where T : unmanaged
{
    public bool IsNull => address == 0;

    public ref T Value(string name) => ref Elements(1, name)[0];

    public Span<T> Elements(uint count, string name) => IsNull && count > 0
        ? throw new ArgumentException($"{name} is NULL.")
        : new Span<T>((void*)address, (int)Math.Min(count, int.MaxValue / sizeof(T)));

    /// <summary>Reads UTF-8 up to its zero.</summary>
    public string Text(string name, int bytesMax = 16 * 1024)
    {
        if (IsNull)
            throw new ArgumentException($"{name} is NULL.");

        var bytes = MemoryMarshal.CreateReadOnlySpanFromNullTerminated((byte*)address);
        return bytes.Length > bytesMax ? throw new ArgumentException($"{name} has {bytes.Length} bytes: the limit is {bytesMax}.")
            : System.Text.Unicode.Utf8.IsValid(bytes) ? Encoding.UTF8.GetString(bytes)
            : throw new ArgumentException($"{name} is not valid UTF-8.");
    }
}

/// <summary>The host's array for a result, and where its length goes.</summary>
internal readonly record struct Output<T>(Pointer<T> Array, uint Capacity, Pointer<uint> Count)
    where T : unmanaged
{
    /// <summary>Sets the count. Unless the status is <see cref="Status.Ok"/>, the room is empty.</summary>
    public Status Reserve(int count, out Span<T> room)
    {
        var all = Array.Elements(Capacity, "The array");
        Count.Value("count") = (uint)count;
        room = count <= all.Length ? all[..count] : default;
        return count <= all.Length ? Status.Ok : LastError.ShortBuffer(Capacity, count);
    }
}
