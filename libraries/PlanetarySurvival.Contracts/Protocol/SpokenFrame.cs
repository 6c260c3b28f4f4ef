namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>A frame of a stream on its way from the speaker. Such frames follow the inputs of an <see cref="InputRun"/>.</summary>
/// <remarks><code>
/// offset  size  field
///      0     1  Stream  1 to 4
///      1     2  Number  rises by one with each frame period, also in a pause, and wraps
///      3     1  Length  1 to 255
///      4     n  Bytes
/// </code></remarks>
internal readonly ref struct SpokenFrame(byte stream, ushort number, ReadOnlySpan<byte> bytes)
{
    public const int HeaderSize = 4;

    public byte Stream { get; } = stream;

    public ushort Number { get; } = number;

    public ReadOnlySpan<byte> Bytes { get; } = bytes;

    public void Write(scoped ref WireWriter writer)
    {
        writer.Byte(Stream);
        writer.UInt16(Number);
        writer.Byte((byte)Bytes.Length);
        writer.Bytes(Bytes);
    }

    /// <summary>False at the end, and after a failure.</summary>
    public static bool TryRead(scoped ref WireReader reader, out SpokenFrame frame)
    {
        frame = default;
        if (reader.Remaining == 0)
            return false;

        frame = new SpokenFrame(reader.Byte(), reader.UInt16(), reader.Bytes(reader.Byte()));
        if (frame.Stream is 0 or > ProtocolLimits.StreamsMax || frame.Bytes.IsEmpty)
            reader.Fail();
        return !reader.Failed;
    }

    /// <summary>Whether the bytes are any number of whole frames.</summary>
    public static bool AreValid(ReadOnlySpan<byte> frames)
    {
        var reader = new WireReader(frames);
        while (TryRead(ref reader, out _))
        {
        }

        return reader.Complete;
    }
}
