using System.Security.Cryptography;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Contracts.Tickets;

/// <summary>
/// Thirty-two random bytes that lie in a sealed ticket and are given to its client beside it: the keys of the connection come from them. Shows
/// nothing of itself in logs.
/// </summary>
/// <param name="First">The first half.</param>
/// <param name="Second">The second half.</param>
public readonly record struct TicketSecret(Guid First, Guid Second)
{
    /// <summary>Bytes.</summary>
    public const int Size = 32;

    /// <summary>A new one.</summary>
    public static TicketSecret Create()
    {
        Span<byte> bytes = stackalloc byte[Size];
#pragma warning disable RS0030 // A key must be unpredictable.
        RandomNumberGenerator.Fill(bytes);
#pragma warning restore RS0030
        return From(bytes);
    }

    /// <summary>From thirty-two bytes.</summary>
    public static TicketSecret From(ReadOnlySpan<byte> bytes) => new(new Guid(bytes[..16]), new Guid(bytes[16..Size]));

    /// <summary>Writes the thirty-two bytes.</summary>
    public void CopyTo(Span<byte> bytes)
    {
        First.TryWriteBytes(bytes);
        Second.TryWriteBytes(bytes[16..]);
    }

    /// <summary>The thirty-two bytes.</summary>
    public byte[] ToArray()
    {
        var bytes = new byte[Size];
        CopyTo(bytes);
        return bytes;
    }

    /// <summary>Says that it is one, not which.</summary>
    public override string ToString() => "(secret)";

    internal static TicketSecret Read(ref WireReader reader) => new(reader.Guid(), reader.Guid());

    internal void Write(ref WireWriter writer)
    {
        writer.Guid(First);
        writer.Guid(Second);
    }
}
