using System.Buffers.Binary;

namespace PlanetarySurvival.Contracts.Transport;

/// <summary>A relay token, which lets a player send through any relay to any server for a day. It is opaque to clients.</summary>
/// <param name="Expires">The expiry as Unix time in seconds.</param>
/// <param name="Holder">A pseudonym that does not reveal the player's id.</param>
/// <param name="Tag">Proves that a gateway issued the token.</param>
/// <remarks><code>
/// offset  size  field
///      0     4  Expires  Unix time in s, a whole hour
///      4     4  Holder   a pseudonym for the player, which changes every hour
///      8     8  Tag      SipHash-2-4 of the eight bytes before it
/// </code></remarks>
public readonly record struct RelayPass(uint Expires, uint Holder, ulong Tag)
{
    /// <summary>The encoded size in bytes.</summary>
    public const int Size = 16;

    /// <summary>Writes the 16 bytes.</summary>
    public void Write(Span<byte> buffer)
    {
        BinaryPrimitives.WriteUInt32LittleEndian(buffer, Expires);
        BinaryPrimitives.WriteUInt32LittleEndian(buffer[4..], Holder);
        BinaryPrimitives.WriteUInt64LittleEndian(buffer[8..], Tag);
    }

    /// <summary>Reads a token from at least 16 bytes, without verifying it.</summary>
    public static RelayPass Read(ReadOnlySpan<byte> bytes) => new(
        BinaryPrimitives.ReadUInt32LittleEndian(bytes), BinaryPrimitives.ReadUInt32LittleEndian(bytes[4..]),
        BinaryPrimitives.ReadUInt64LittleEndian(bytes[8..]));
}
