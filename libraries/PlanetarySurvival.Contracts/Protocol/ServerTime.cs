namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>The time that a game's handlers read. A client's primary sends it after the welcome, and then every ten seconds.</summary>
/// <param name="Milliseconds">Since 1970.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind          30
///      1     8  Milliseconds  since 1970
/// </code></remarks>
public readonly record struct ServerTime(long Milliseconds)
{
    /// <summary>The message size in bytes.</summary>
    public const int Size = 9;

    /// <summary>Writes the message and returns its length.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)MessageKind.ServerTime);
        writer.Int64(Milliseconds);
        return writer.Length;
    }

    /// <summary>Reads the message. Returns false if it is malformed or of another kind.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out ServerTime time)
    {
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        time = new ServerTime(reader.Int64());
        return reader.Complete && kind == MessageKind.ServerTime;
    }
}
