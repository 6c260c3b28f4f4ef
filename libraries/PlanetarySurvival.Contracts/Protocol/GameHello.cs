namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>
/// Says that the client shows a game's entities and rules. A client sends it on every connection as soon as that is open, and again whenever the connection
/// becomes its primary: the server then sends all components anew.
/// </summary>
/// <param name="Game">The game's name.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind  7
///      1   1+n  Game  at most 64 bytes
/// </code></remarks>
public readonly record struct GameHello(string Game)
{
    /// <summary>The maximum length of a game's name in UTF-8 bytes.</summary>
    public const int NameBytesMax = 64;

    /// <summary>The maximum message size in bytes.</summary>
    public const int SizeMax = 2 + NameBytesMax;

    /// <summary>Writes the message and returns its length.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)MessageKind.GameHello);
        writer.Text(Game);
        return writer.Length;
    }

    /// <summary>Reads the message. Returns false if it is malformed or of another kind.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out GameHello hello)
    {
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        hello = new GameHello(reader.Text(NameBytesMax));
        return reader.Complete && kind == MessageKind.GameHello;
    }
}
