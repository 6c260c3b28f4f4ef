namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>Which of the game's plants grow in this world. Until a client is told, none does.</summary>
/// <param name="Kinds">Bit i is set for the plant with the number i.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind   31
///      1     8  Kinds
/// </code></remarks>
public readonly record struct PlantedKinds(ulong Kinds)
{
    /// <summary>The message size in bytes.</summary>
    public const int Size = 9;

    /// <summary>Writes the message and returns its length.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)MessageKind.PlantedKinds);
        writer.UInt64(Kinds);
        return writer.Length;
    }

    /// <summary>Reads the message. Returns false if it is malformed or of another kind.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out PlantedKinds planted)
    {
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        planted = new PlantedKinds(reader.UInt64());
        return reader.Complete && kind == MessageKind.PlantedKinds;
    }
}
