using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Contracts.Snapshots;

/// <summary>A frame of a stream on its way to a listener. Such frames follow the padding of a snapshot.</summary>
/// <remarks><code>
/// offset  size  field
///      0     1  Head     bit 0: zero, which ends the far tier; bit 1: a speaker follows; bits 2 to 7: the channel
///      1   0/8  Speaker  who has the channel; left out once the client has acknowledged that
///      .     2  Number   as in SpokenFrame
///      .     1  Length   1 to 255
///      .     n  Bytes
/// </code></remarks>
internal readonly ref struct HeardFrame(int channel, PlayerId speaker, ushort number, ReadOnlySpan<byte> bytes)
{
    /// <summary>Each stream has <see cref="ProtocolLimits.SpeakersMax"/> consecutive channels.</summary>
    public const int Channels = ProtocolLimits.StreamsMax * ProtocolLimits.SpeakersMax;

    /// <summary>Without a speaker.</summary>
    public const int HeaderSize = 4;

    private const int HasSpeaker = 2;

    /// <summary>Stands for a speaker of a stream on one connection.</summary>
    public int Channel { get; } = channel;

    /// <summary>None if the client knows who has the channel.</summary>
    public PlayerId Speaker { get; } = speaker;

    public ushort Number { get; } = number;

    public ReadOnlySpan<byte> Bytes { get; } = bytes;

    public int Stream => Channel / ProtocolLimits.SpeakersMax + 1;

    public int Size => HeaderSize + (Speaker.IsNone ? 0 : sizeof(ulong)) + Bytes.Length;

    public static int FirstChannelOf(int stream) => (stream - 1) * ProtocolLimits.SpeakersMax;

    public void Write(scoped ref WireWriter writer)
    {
        writer.Byte((byte)(Channel << 2 | (Speaker.IsNone ? 0 : HasSpeaker)));
        if (!Speaker.IsNone)
            writer.UInt64(Speaker.Value);
        writer.UInt16(Number);
        writer.Byte((byte)Bytes.Length);
        writer.Bytes(Bytes);
    }

    /// <summary>False at the end, and after a failure.</summary>
    public static bool TryRead(scoped ref WireReader reader, out HeardFrame frame)
    {
        frame = default;
        if (reader.Remaining == 0)
            return false;

        var head = reader.Byte();
        var speaker = new PlayerId((head & HasSpeaker) > 0 ? reader.UInt64() : 0);
        frame = new HeardFrame(head >> 2, speaker, reader.UInt16(), reader.Bytes(reader.Byte()));
        if ((head & 1) > 0 || frame.Bytes.IsEmpty)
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
