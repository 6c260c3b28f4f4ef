using System.Security.Cryptography;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Contracts.Tickets;

/// <summary>
/// The 32 random bytes from which the connection keys are derived. They are inside the encrypted ticket, and the client receives them alongside it.
/// <see cref="ToString"/> redacts them, so they do not appear in logs.
/// </summary>
/// <param name="First">The first half.</param>
/// <param name="Second">The second half.</param>
public readonly record struct TicketSecret(Guid First, Guid Second)
{
    /// <summary>The size in bytes.</summary>
    public const int Size = 32;

    /// <summary>Generates a cryptographically random secret.</summary>
    public static TicketSecret Create()
    {
        Span<byte> bytes = stackalloc byte[Size];
#pragma warning disable RS0030 // A key must be unpredictable.
        RandomNumberGenerator.Fill(bytes);
#pragma warning restore RS0030
        return From(bytes);
    }

    /// <summary>Creates a secret from 32 bytes.</summary>
    public static TicketSecret From(ReadOnlySpan<byte> bytes) => new(new Guid(bytes[..16]), new Guid(bytes[16..Size]));

    /// <summary>Copies the 32 bytes to a span.</summary>
    public void CopyTo(Span<byte> bytes)
    {
        First.TryWriteBytes(bytes);
        Second.TryWriteBytes(bytes[16..]);
    }

    /// <summary>Returns the 32 bytes as a new array.</summary>
    public byte[] ToArray()
    {
        var bytes = new byte[Size];
        CopyTo(bytes);
        return bytes;
    }

    /// <summary>Returns a placeholder that does not reveal the secret.</summary>
    public override string ToString() => "(secret)";

    internal static TicketSecret Read(ref WireReader reader) => new(reader.Guid(), reader.Guid());

    internal void Write(ref WireWriter writer)
    {
        writer.Guid(First);
        writer.Guid(Second);
    }
}
