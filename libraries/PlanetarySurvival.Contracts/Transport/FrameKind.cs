namespace PlanetarySurvival.Contracts.Transport;

/// <summary>The type of a frame. An encrypted datagram holds a sequence of frames. New values are only appended.</summary>
public enum FrameKind : byte
{
    /// <summary>An unreliable message: the rest of the datagram.</summary>
    Message = 1,

    /// <summary>A fragment of the reliable stream.</summary>
    Reliable = 2,

    /// <summary>A fragment of the bulk stream; only a server sends it.</summary>
    Bulk = 3,

    /// <summary>Requests an acknowledgement and has no payload.</summary>
    Ping = 4,

    /// <summary>16 bytes that the client must echo, to prove that it receives datagrams at its new address.</summary>
    PathChallenge = 5,

    /// <summary>The echo of those 16 bytes.</summary>
    PathAnswer = 6,

    /// <summary>One byte, a <see cref="Protocol.DenyReason"/>: the connection is closed.</summary>
    Closed = 7,

    /// <summary>
    /// Two bytes: the sender's clock in ms. Only with <see cref="Protocol.ProtocolExtensions.Clocks"/>, and only as the first frame.
    /// </summary>
    Clock = 8,
}
