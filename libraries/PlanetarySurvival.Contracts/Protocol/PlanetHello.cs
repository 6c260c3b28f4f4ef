namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>
/// Says that the client has downloaded the planet that its ticket named. It sends this on every connection as soon as that is open. A
/// world with a planet of its own welcomes no client without it.
/// </summary>
/// <param name="Key">Follows from the planet's design and seed.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind  13
///      1     8  Key
/// </code></remarks>
public readonly record struct PlanetHello(ulong Key)
{
    /// <summary>The message size in bytes.</summary>
    public const int Size = 9;

    /// <summary>Writes the message and returns its length.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)MessageKind.PlanetHello);
        writer.UInt64(Key);
        return writer.Length;
    }

    /// <summary>Reads the message. Returns false if it is malformed or of another kind.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out PlanetHello hello)
    {
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        hello = new PlanetHello(reader.UInt64());
        return reader.Complete && kind == MessageKind.PlanetHello;
    }
}
