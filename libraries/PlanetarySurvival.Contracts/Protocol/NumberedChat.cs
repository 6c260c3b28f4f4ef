using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>
/// Switches a connection to numbered chat, and asks for the lines that the client may have missed. From then on the server ignores <see cref="Say"/>.
/// </summary>
/// <param name="ReplayMilliseconds">How far back the server should replay its chat history.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind                5
///      1     2  ReplayMilliseconds  how far back to replay
/// </code></remarks>
public readonly record struct ChatResume(ushort ReplayMilliseconds)
{
    /// <summary>The encoded size in bytes.</summary>
    public const int Size = 3;

    /// <summary>Writes the message and returns its length.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)MessageKind.ChatResume);
        writer.UInt16(ReplayMilliseconds);
        return writer.Length;
    }

    /// <summary>Reads the message. Returns false if it is malformed or of another kind.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out ChatResume resume)
    {
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        resume = new ChatResume(reader.UInt16());
        return reader.Complete && kind == MessageKind.ChatResume;
    }
}

/// <summary>A <see cref="Say"/> with an id, so that the client can send it again to another server.</summary>
/// <param name="Stream">A random number that the client keeps for all its lines.</param>
/// <param name="Number">The line's position in the stream, from 1.</param>
/// <param name="Text">The text, with the same limits as in <see cref="Say"/>.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind    6
///      1     4  Stream  random, the same for all lines of a client
///      5     4  Number  position in the stream, from 1
///      9   1+n  Text    1 to 200 bytes, no control characters
/// </code></remarks>
public readonly record struct NumberedSay(uint Stream, uint Number, string Text)
{
    /// <summary>The maximum message size in bytes.</summary>
    public const int SizeMax = 8 + Say.SizeMax;

    /// <summary>Writes the message and returns its length.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)MessageKind.NumberedSay);
        writer.UInt32(Stream);
        writer.UInt32(Number);
        writer.Text(Text);
        return writer.Length;
    }

    /// <summary>Reads the message. Returns false if it is malformed or of another kind.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out NumberedSay say)
    {
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        say = new NumberedSay(reader.UInt32(), reader.UInt32(), reader.Text(ProtocolLimits.ChatBytesMax));
        return reader.Complete && kind == MessageKind.NumberedSay && say.Number != 0 && Say.IsSayable(say.Text);
    }
}

/// <summary>A <see cref="ChatLine"/> with an id. It is a duplicate unless its number is the highest so far for its player and stream.</summary>
/// <param name="Stream">As in <see cref="NumberedSay"/>.</param>
/// <param name="Number">As in <see cref="NumberedSay"/>.</param>
/// <param name="Line">The sender and the text.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind    24
///      1     4  Stream  as in NumberedSay
///      5     4  Number  as in NumberedSay
///      9     8  Player  the sender; 0 for a notice from the server
///     17   1+n  Name    at most 32 bytes
///      .   1+n  Text    1 to 200 bytes, no control characters
/// </code></remarks>
public readonly record struct NumberedLine(uint Stream, uint Number, ChatLine Line)
{
    /// <summary>The maximum message size in bytes.</summary>
    public const int SizeMax = 8 + ChatLine.SizeMax;

    /// <summary>Writes the message and returns its length.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)MessageKind.NumberedLine);
        writer.UInt32(Stream);
        writer.UInt32(Number);
        writer.UInt64(Line.Player.Value);
        writer.Text(Line.Name);
        writer.Text(Line.Text);
        return writer.Length;
    }

    /// <summary>Reads the message. Returns false if it is malformed or of another kind.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out NumberedLine line)
    {
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        line = new NumberedLine(
            reader.UInt32(), reader.UInt32(),
            new ChatLine(new PlayerId(reader.UInt64()), reader.Text(ProtocolLimits.NameBytesMax), reader.Text(ProtocolLimits.ChatBytesMax)));
        return reader.Complete && kind == MessageKind.NumberedLine && line.Number != 0 && Say.IsSayable(line.Line.Text);
    }
}
