namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>
/// Why a client gets less than usual: the server's load, or its own link. Its primary sends it at most once a second, if it changes.
/// </summary>
/// <param name="TicksPerSecond">The ticks that the server has run in the last second; 90 unless it is overloaded.</param>
/// <param name="SnapshotsPerSecond">The snapshots that the server's load allows each client; 90 unless it is busy.</param>
/// <param name="IsLinkLimited">
/// Whether the server has held back snapshots or updates because the client's downlink does not bear them.
/// </param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind                27
///      1     1  TicksPerSecond
///      2     1  SnapshotsPerSecond
///      3     1  Flags               bit 0: IsLinkLimited; ignore the others
/// </code></remarks>
public readonly record struct ServerStatus(byte TicksPerSecond, byte SnapshotsPerSecond, bool IsLinkLimited)
{
    /// <summary>The message size in bytes.</summary>
    public const int Size = 4;

    /// <summary>What holds on a connection until the server says otherwise.</summary>
    public static ServerStatus Normal { get; } = new(ProtocolLimits.TickRate, ProtocolLimits.TickRate, IsLinkLimited: false);

    /// <summary>Writes the message and returns its length.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)MessageKind.ServerStatus);
        writer.Byte(TicksPerSecond);
        writer.Byte(SnapshotsPerSecond);
        writer.Byte(IsLinkLimited ? (byte)1 : (byte)0);
        return writer.Length;
    }

    /// <summary>Reads the message. Returns false if it is malformed or of another kind.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out ServerStatus status)
    {
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        status = new ServerStatus(reader.Byte(), reader.Byte(), (reader.Byte() & 1) != 0);
        return reader.Complete && kind == MessageKind.ServerStatus;
    }
}
