namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>The version and limits of the protocol between a client and a game server; <c>docs/protocol.md</c> describes it in full.</summary>
public static class ProtocolLimits
{
    /// <summary>The protocol version that this build's client uses, and the newest that its server accepts. Every layout change increments it.</summary>
    public const ushort Version = 5;

    /// <summary>The oldest version that a server accepts.</summary>
    public const ushort VersionMin = 5;

    /// <summary>
    /// The maximum size of an unreliable message in bytes, in both directions. For the whole datagram see
    /// <see cref="Transport.TransportLimits.DatagramBytesMax"/>.
    /// </summary>
    public const int DatagramBytesMax = 1200;

    /// <summary>Ticks per second on server and client.</summary>
    public const int TickRate = 90;

    /// <summary>The maximum number of inputs in one packet. More are pending only after an interruption; they follow in further packets.</summary>
    public const int InputsPerPacketMax = 32;

    /// <summary>
    /// The maximum number of inputs that a client buffers until they are durable (5.7 s). At the limit it stops generating inputs and the player stands still.
    /// </summary>
    public const int InputsOutstandingMax = 512;

    /// <summary>The maximum length of a player name in UTF-8 bytes.</summary>
    public const int NameBytesMax = 32;

    /// <summary>The maximum length of a server name in UTF-8 bytes.</summary>
    public const int ServerNameBytesMax = 63;

    /// <summary>The maximum length of a host name or address in UTF-8 bytes.</summary>
    public const int HostBytesMax = 255;

    /// <summary>The maximum length of a chat message in UTF-8 bytes.</summary>
    public const int ChatBytesMax = 200;

    /// <summary>The range of chat in metres.</summary>
    public const int EarshotMetres = 150;

    /// <summary>A game's streams are numbered from 1 to this.</summary>
    public const int StreamsMax = 4;

    /// <summary>The most speakers of one stream that a client gets at a time.</summary>
    public const int SpeakersMax = 16;

    /// <summary>The maximum size of a stream's frame in bytes.</summary>
    public const int StreamFrameBytesMax = 255;

    /// <summary>A client is sent the pieces and harvested plants of the chunks that come within this many metres of its player.</summary>
    public const int SceneryMetres = 180;

    /// <summary>The maximum size in bytes of the edits in one <see cref="GroundDelta"/>. Larger chunk deltas are split across several messages.</summary>
    public const int GroundBytesMax = 60_000;

    /// <summary>The maximum number of edited chunks that a server replicates to a client at a time; the farthest are evicted.</summary>
    public const int GroundChunksMax = 250;
}
