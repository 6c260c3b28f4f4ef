using System.Text;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>A chat message from a client to nearby players.</summary>
/// <param name="Text">1 to <see cref="ProtocolLimits.ChatBytesMax"/> bytes of UTF-8 without control characters.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind  3
///      1   1+n  Text  1 to 200 bytes, no control characters
/// </code></remarks>
public readonly record struct Say(string Text)
{
    /// <summary>The maximum message size in bytes.</summary>
    public const int SizeMax = 2 + ProtocolLimits.ChatBytesMax;

    /// <summary>Writes the message and returns its length.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)MessageKind.Say);
        writer.Text(Text);
        return writer.Length;
    }

    /// <summary>Reads the message. Returns false if it is malformed or of another kind.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out Say say)
    {
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        say = new Say(reader.Text(ProtocolLimits.ChatBytesMax));
        return reader.Complete && kind == MessageKind.Say && IsSayable(say.Text);
    }

    /// <summary>
    /// Whether a text is a valid chat message: 1 to <see cref="ProtocolLimits.ChatBytesMax"/> bytes of UTF-8 without control characters.
    /// Other characters that <see cref="PlayerText"/> forbids may be sent, and reach listeners as spaces.
    /// </summary>
    public static bool IsSayable(string text)
    {
        foreach (var character in text)
        {
            if (char.IsControl(character))
                return false;
        }

        return text.Length > 0 && Encoding.UTF8.GetByteCount(text) <= ProtocolLimits.ChatBytesMax;
    }
}

/// <summary>A chat message from a player within <see cref="ProtocolLimits.EarshotMetres"/>, or an operator's announcement to all players.</summary>
/// <param name="Player">The sender; 0 for an operator.</param>
/// <param name="Name">The sender's name; empty for an operator.</param>
/// <param name="Text">The text, with the same limits as in <see cref="Say"/>.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind    22
///      1     8  Player  the sender; 0 for an operator
///      9   1+n  Name    at most 32 bytes; empty for an operator
///      .   1+n  Text    1 to 200 bytes, no control characters
/// </code></remarks>
public readonly record struct ChatLine(PlayerId Player, string Name, string Text)
{
    /// <summary>The maximum message size in bytes.</summary>
    public const int SizeMax = 11 + ProtocolLimits.NameBytesMax + ProtocolLimits.ChatBytesMax;

    /// <summary>Writes the message and returns its length.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)MessageKind.ChatLine);
        writer.UInt64(Player.Value);
        writer.Text(Name);
        writer.Text(Text);
        return writer.Length;
    }

    /// <summary>Reads the message. Returns false if it is malformed or of another kind.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out ChatLine line)
    {
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        line = new ChatLine(new PlayerId(reader.UInt64()), reader.Text(ProtocolLimits.NameBytesMax), reader.Text(ProtocolLimits.ChatBytesMax));
        return reader.Complete && kind == MessageKind.ChatLine && Say.IsSayable(line.Text);
    }
}
