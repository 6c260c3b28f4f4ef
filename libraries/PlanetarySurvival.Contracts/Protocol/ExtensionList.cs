namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>
/// Additions to protocol 5 that a client and a server agree on with <see cref="ExtensionList"/>. New values are only added.
/// </summary>
[Flags]
public enum ProtocolExtensions : uint
{
    /// <summary>Plain protocol 5.</summary>
    None = 0,

    /// <summary>The client may send <see cref="MessageKind.InputRun"/>. On LiteNetLib it then gets <see cref="DatagramReceipt"/>.</summary>
    InputRuns = 1,

    /// <summary>The server sends <see cref="Protocol.ServerStatus"/>.</summary>
    ServerStatus = 2,

    /// <summary>
    /// The client may send <see cref="Transport.FrameKind.Clock"/>, and the server then does too. Congestion control can then tell a queue
    /// in one direction from a queue in the other.
    /// </summary>
    Clocks = 4,

    /// <summary>Snapshots end with coarse states of the players who are in range and have no slot.</summary>
    FarTier = 8,

    /// <summary>Snapshots count teleports, in <see cref="Snapshots.Snapshot.TeleportCount"/> and for the avatars in slots.</summary>
    Teleports = 16,

    /// <summary>The server accepts the actions of two hands in consecutive inputs.</summary>
    TwoHands = 32,

    /// <summary>The server sends <see cref="Protocol.ServerTime"/>.</summary>
    ServerTime = 64,

    /// <summary>
    /// A client that names the game gets pieces and harvested plants in its terrain edits, and <see cref="PlantedKinds"/>. A game with
    /// pieces or plants requires it.
    /// </summary>
    Scenery = 128,

    /// <summary>Structures take no slots in snapshots. The server sends them in <see cref="MessageKind.StructureUpdates"/>.</summary>
    Structures = 256,

    /// <summary>Input runs and snapshots may end with frames of the game's streams, such as voice.</summary>
    Streams = 512,
}

/// <summary>
/// A client's offer of extensions, or the server's answer with those that it accepts. A client sends it once on each connection. A server
/// that knows no extensions does not answer.
/// </summary>
/// <param name="IsAnswer">Whether the server sends it.</param>
/// <param name="Extensions">May have bits that this build does not know.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind        9, or 26 for the answer
///      1     4  Extensions  bit 0: input runs; bit 1: server status; bit 2: clocks; bit 3: far tier;
///                           bit 4: teleports; bit 5: two hands; bit 6: server time; bit 7: scenery;
///                           bit 8: structures; bit 9: streams
/// </code></remarks>
public readonly record struct ExtensionList(bool IsAnswer, ProtocolExtensions Extensions)
{
    /// <summary>The message size in bytes.</summary>
    public const int Size = 5;

    /// <summary>All that this build knows.</summary>
    internal const ProtocolExtensions Known =
        ProtocolExtensions.InputRuns | ProtocolExtensions.ServerStatus | ProtocolExtensions.Clocks | ProtocolExtensions.FarTier |
        ProtocolExtensions.Teleports | ProtocolExtensions.TwoHands | ProtocolExtensions.ServerTime | ProtocolExtensions.Scenery |
        ProtocolExtensions.Structures | ProtocolExtensions.Streams;

    /// <summary>Writes the message and returns its length.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)(IsAnswer ? MessageKind.ExtensionsAccepted : MessageKind.ExtensionsOffered));
        writer.UInt32((uint)Extensions);
        return writer.Length;
    }

    /// <summary>Reads the message. Returns false if it is malformed or of another kind.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out ExtensionList list)
    {
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        list = new ExtensionList(kind == MessageKind.ExtensionsAccepted, (ProtocolExtensions)reader.UInt32());
        return reader.Complete && kind is MessageKind.ExtensionsOffered or MessageKind.ExtensionsAccepted;
    }
}
